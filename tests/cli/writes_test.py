"""Each write of the command line fails once, and the process is killed at each.

A command runs once under strace, which lists its calls that write or name a file. Then it runs
again for each of them, with an error or SIGKILL in that call's place. A failure is told and is in
the exit code; a file is whole, or as it was. Permissions, pipes and limits are tried for real.
"""

from __future__ import annotations

import collections
import os
import pathlib
import re
import shutil
import signal
import subprocess
import tempfile
import unittest
from collections.abc import Iterator
from typing import Any

REPO = pathlib.Path(__file__).resolve().parents[2]
BUILDS = pathlib.Path(os.environ.get("ORRERY_BUILDS", REPO / "build")).resolve()
PROGRAM = BUILDS / "native" / "bin" / "orrery"

HELD, FAILED, BAD_INPUT = 0, 1, 2
NOBODY = 65534
OLD = b"as it was"
CALLS = "/^(openat|write|pwrite64|close|rename.*)$"
OPTIONS = ("--trace", "--perfetto", "--shiviz", "--save")
TRACES = "--trace out/trace --perfetto out/perfetto --shiviz out/shiviz"
LOST_UPDATE = "go/mutex --set LOCKED=false"
SERVE = "serve net/http-hello --until 1ms"
# These fail an invariant, and so keep a run file.
FAILING = (
    f"run {LOST_UPDATE} --policy random --seed 3 --out out",
    f"explore {LOST_UPDATE} --seeds 1..9 --jobs 1 --quiet --out out",
    "replay held.json --set LOCKED=false --out out",
)
WRITING = (f"run go/mutex {TRACES} --save out/run", f"replay held.json {TRACES}", *FAILING)
PRINTING = (
    "run go/mutex --json",
    "run go/mutex --names",
    *(f"run go/mutex {option} -" for option in OPTIONS),
    "explore go/mutex --seeds 1..9 --jobs 1 --quiet",
    "verify go/mutex --seeds 1",
    "verify go/mutex --seeds 1 --json",
    "list",
    "list --json",
    "show go/mutex",
    "images go-mutex",
    "completion bash",
    "manual",
    "version",
    "help",
)


class WritesTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.out = self.folder / "out"
        self.out.mkdir()
        self.program = PROGRAM
        self.orrery("run go/mutex --policy random --seed 3 --save held.json").check_returncode()

    def orrery(self, words: str, *under: str, **more: Any) -> subprocess.CompletedProcess[str]:
        more.setdefault("stdout", subprocess.PIPE)
        command = [*under, str(self.program), *words.split()]
        return subprocess.run(
            command,
            cwd=self.folder,
            stderr=subprocess.PIPE,
            text=True,
            timeout=60,
            check=False,
            **more,
        )

    def files(self) -> dict[str, bytes]:
        return {file.name: file.read_bytes() for file in self.out.iterdir()}

    def put(self, files: dict[str, bytes]) -> None:
        for file in self.out.iterdir():
            file.unlink()
        for name, content in files.items():
            (self.out / name).write_bytes(content)

    def closed_pipe(self) -> int:
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        return writer


class EachCallTest(WritesTest):
    def traced(self, words: str, *options: str) -> subprocess.CompletedProcess[str]:
        return self.orrery(
            words, "strace", "-y", "-s0", "-o", "calls", f"--trace={CALLS}", *options
        )

    def faults(
        self, words: str, fault: str, before: dict[str, bytes]
    ) -> Iterator[tuple[str, subprocess.CompletedProcess[str]]]:
        """For each call that writes: its line, and how the command ends with the fault there."""
        self.put(before)
        self.traced(words)
        counts: collections.Counter[str] = collections.Counter()
        written = set()
        for line in (self.folder / "calls").read_text().splitlines():
            call, file = re.findall(r"^(\w*)\(?([^,)]*)", line)[0]
            counts[call] += 1
            if not re.search(r'["/]out/|^write\(1<', line):
                continue
            if call == "write":
                written.add(file)
            if call != "close" or file in written:
                self.put(before)
                yield line, self.traced(words, f"--inject={call}:{fault}:when={counts[call]}")
        self.assertTrue(written, words)

    def whole(self, words: str) -> dict[str, bytes]:
        self.put({})
        self.assertEqual(self.orrery(words).returncode, FAILED if words in FAILING else HELD)
        self.assertEqual(bool(self.files()), words in WRITING)
        return self.files()

    def test_a_full_disk_is_told_and_leaves_each_file_whole_or_as_it_was(self) -> None:
        for words in (*WRITING, *PRINTING):
            whole = self.whole(words)
            for call, done in self.faults(words, "error=ENOSPC", dict.fromkeys(whole, OLD)):
                with self.subTest(words, call=call):
                    self.assertIn("cannot be written: No space left on device", done.stderr)
                    is_refused = call.startswith("openat") and not done.stdout
                    self.assertEqual(done.returncode, BAD_INPUT if is_refused else FAILED)
                    self.assertEqual(self.files().keys(), whole.keys())
                    lost = [now for name, now in self.files().items() if now != whole[name]]
                    self.assertLessEqual(set(lost), {OLD})
                    if not is_refused and not call.startswith("write(1<"):
                        self.assertEqual(len(lost), 1)
                        self.assertIn("hash=", done.stdout)

    def test_a_kill_leaves_each_file_whole_or_as_it_was(self) -> None:
        for words in WRITING:
            whole = self.whole(words)
            for before in ({}, dict.fromkeys(whole, OLD)):
                for call, done in self.faults(words, "signal=KILL", before):
                    with self.subTest(words, call=call):
                        self.assertEqual(done.returncode, -signal.SIGKILL)
                        for name, content in whole.items():
                            self.assertIn(self.files().get(name), (content, before.get(name)))
                        self.orrery(words)
                        self.assertEqual(self.files(), whole)

    def test_a_recording_replays_or_is_as_it_was(self) -> None:
        # At this speed the session's time is over at once, so its calls are always the same.
        words = f"{SERVE} --speed 1000000 --record out/session"
        for fault in ("error=ENOSPC", "signal=KILL"):
            for call, done in self.faults(words, fault, {"session": OLD}):
                with self.subTest(fault, call=call):
                    is_as_it_was = self.files()["session"] == OLD
                    if not is_as_it_was:
                        self.assertEqual(self.orrery("replay out/session").returncode, HELD)
                    if fault == "signal=KILL":
                        self.assertEqual(done.returncode, -signal.SIGKILL)
                        continue
                    is_refused = call.startswith("openat") and is_as_it_was
                    self.assertEqual(done.returncode, BAD_INPUT if is_refused else FAILED)
                    self.assertIn("cannot be written: No space left on device", done.stderr)
                    self.assertEqual(list(self.files()), ["session"])


class RealFaultsTest(WritesTest):
    def test_without_permission_nothing_is_changed(self) -> None:
        self.program = pathlib.Path(shutil.copy(PROGRAM, self.folder))
        user = NOBODY if os.geteuid() == 0 else None
        self.put({"old": OLD})
        (self.out / "old").chmod(0o444)
        self.folder.chmod(0o755)
        named = [f"{SERVE} --record", *(f"run go/mutex {option}" for option in OPTIONS)]
        cases = [(0o555, words, FAILED) for words in FAILING]
        cases += [(0o555, f"{words} out/new", BAD_INPUT) for words in named]
        cases += [(0o777, f"{words} out/old", BAD_INPUT) for words in named]
        for mode, words, code in cases:
            with self.subTest(words):
                self.out.chmod(mode)
                done = self.orrery(words, user=user)
                self.assertIn("cannot be written: Permission denied", done.stderr)
                self.assertEqual((done.returncode, "hash=" in done.stdout), (code, code == FAILED))
                self.assertEqual(self.files(), {"old": OLD})

    def test_a_limit_of_file_size_is_told_and_leaves_nothing(self) -> None:
        for words in (*WRITING, f"{SERVE} --record out/session"):
            with self.subTest(words):
                done = self.orrery(words, "prlimit", "--fsize=100")
                self.assertIn("cannot be written: File too large", done.stderr)
                self.assertEqual((done.returncode, self.files()), (FAILED, {}))

    def test_standard_output_without_a_reader_ends_it_quietly(self) -> None:
        for words in (*WRITING, *PRINTING):
            with self.subTest(words):
                done = self.orrery(words, stdout=self.closed_pipe())
                self.assertEqual((done.returncode, done.stderr), (-signal.SIGPIPE, ""))
                self.assertEqual(list(self.out.glob("*.part")), [])

    def test_another_pipe_without_a_reader_is_told_and_the_run_goes_on(self) -> None:
        for option in OPTIONS:
            with self.subTest(option):
                pipe = self.closed_pipe()
                done = self.orrery(f"run go/mutex {option} /dev/fd/{pipe}", pass_fds=[pipe])
                self.assertIn("cannot be written: Broken pipe", done.stderr)
                self.assertEqual((done.returncode, "hash=" in done.stdout), (FAILED, True))

    def test_a_named_pipe_gets_all_of_a_file_but_is_no_place_for_a_recording(self) -> None:
        pipe = self.folder / "pipe"
        os.mkfifo(pipe)
        for option in OPTIONS:
            with subprocess.Popen(["timeout", "60", "cat", pipe], stdout=subprocess.PIPE) as reader:
                for path in ("pipe", "out/file"):
                    self.orrery(f"run go/channel {option} {path}").check_returncode()
                self.assertEqual(reader.communicate()[0], self.files()["file"], option)
        done = self.orrery(f"{SERVE} --record pipe")
        self.assertIn("--record: expected a file", done.stderr)
        self.assertEqual(done.returncode, BAD_INPUT)


if __name__ == "__main__":
    unittest.main()
