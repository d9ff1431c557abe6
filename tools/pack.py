#!/usr/bin/env python3
"""Packs a file with LZMA, for the page to unpack (web/unpack.cpp).

    pack.py IN OUT

OUT is in the format "LZMA alone", its header with the unpacked size.
"""

import lzma
import pathlib
import struct
import sys

MIB = 1 << 20
# WebAssembly has no alignment that position bits could tell.
FILTERS = [{"id": lzma.FILTER_LZMA1, "preset": 9 | lzma.PRESET_EXTREME, "dict_size": 16 * MIB,
            "lc": 4, "lp": 0, "pb": 0}]
PROPERTIES = 5


def main() -> None:
    source, target = (pathlib.Path(path) for path in sys.argv[1:])
    content = source.read_bytes()
    packed = lzma.compress(content, lzma.FORMAT_ALONE, filters=FILTERS)
    # Python leaves the size open.
    size = struct.pack("<Q", len(content))
    target.write_bytes(packed[:PROPERTIES] + size + packed[PROPERTIES + len(size):])


if __name__ == "__main__":
    main()
