// web/unpack.cpp: makes the page's program whole again while it arrives. A WebAssembly module of
// its own, a few KB; unpack.mjs feeds it what tools/pack.py wrote.

#include <LzmaDec.h>

#include <algorithm>
#include <cstdint>

// Where the linker lets free memory begin.
extern "C" uint8_t __heap_base;

namespace {

constexpr uintptr_t kPageBytes = 65'536;
constexpr SizeT kInputBytes = 65'536;
// Source: the "LZMA alone" format: five bytes of properties, eight of the unpacked size.
constexpr SizeT kHeaderBytes = LZMA_PROPS_SIZE + 8;

uint8_t input[kInputBytes];
uint8_t header[kHeaderBytes];
SizeT header_size = 0;
CLzmaDec decoder;
// For the literal coding that tools/pack.py asks for.
CLzmaProb probabilities[1984 + (0x300 << 4)];

void* allocate(ISzAllocPtr, size_t bytes) {
  return bytes <= sizeof probabilities ? probabilities : nullptr;
}

void release(ISzAllocPtr, void*) {}

/// Makes room for everything at once, so that the output is also the decoder's dictionary.
bool begin() {
  const ISzAlloc memory{allocate, release};
  uint32_t size = 0;
  for (int i = 3; i >= 0; i--) {
    size = size << 8 | header[LZMA_PROPS_SIZE + i];
  }
  const uintptr_t end = reinterpret_cast<uintptr_t>(&__heap_base) + size;
  const uintptr_t pages = (end + kPageBytes - 1) / kPageBytes;
  const uintptr_t there = __builtin_wasm_memory_size(0);
  if (pages > there && __builtin_wasm_memory_grow(0, pages - there) == static_cast<uintptr_t>(-1)) {
    return false;
  }
  LzmaDec_CONSTRUCT(&decoder);
  if (LzmaDec_AllocateProbs(&decoder, header, LZMA_PROPS_SIZE, &memory) != SZ_OK) {
    return false;
  }
  decoder.dic = &__heap_base;
  decoder.dicBufSize = size;
  LzmaDec_Init(&decoder);
  return true;
}

}  // namespace

extern "C" {

/// Where up to 64 KiB of what arrived are to be put before `unpack`.
uint8_t* unpack_input() {
  return input;
}

/// Where the unpacked bytes begin.
uint8_t* unpack_output() {
  return &__heap_base;
}

/// How many there will be; 0 until the first bytes have been taken.
uint32_t unpack_total() {
  return static_cast<uint32_t>(decoder.dicBufSize);
}

/// Takes `size` bytes of the input; how many bytes are unpacked since the beginning, or -1 when the
/// input is not what pack.py writes.
int32_t unpack(uint32_t size) {
  const SizeT of_header = std::min<SizeT>(size, kHeaderBytes - header_size);
  std::copy_n(input, of_header, header + header_size);
  header_size += of_header;
  if (header_size < kHeaderBytes) {
    return 0;
  }
  if (decoder.dic == nullptr && !begin()) {
    return -1;
  }
  SizeT taken = size - of_header;
  ELzmaStatus status;
  const SRes result = LzmaDec_DecodeToDic(&decoder, decoder.dicBufSize, input + of_header, &taken,
                                          LZMA_FINISH_ANY, &status);
  return result == SZ_OK ? static_cast<int32_t>(decoder.dicPos) : -1;
}
}
