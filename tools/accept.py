#!/usr/bin/env python3
"""accept.py [--only-check] [WHAT...]: records anew what the tests compare runs with.

`./orrery accept` builds the command line and calls this. Without words all parts are renewed. The
exit code is 0, 1 if a part was refused or failed, or 2 for a word that names no part.
"""

from __future__ import annotations

import pathlib
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass

import histories

HOME = pathlib.Path(__file__).resolve().parent.parent
ORRERY = HOME / "build" / "native" / "bin" / "orrery"
SKIPPED = 77  # a test's exit code when it has no program to test with


@dataclass(frozen=True)
class Outcome:
    """How renewing a part went, and why if it was not done."""

    how: str = "done"  # or refused, failed, skipped
    message: str = ""


@dataclass(frozen=True)
class Part:
    title: str
    files: str  # a pattern below the project's folder
    renew: Callable[[], Outcome]


def renew_histories() -> Outcome:
    refusal = histories.record([str(ORRERY)])
    return Outcome("refused", refusal) if refusal else Outcome()


def renew_by(*command: str) -> Outcome:
    """Runs a script that writes the files by itself."""
    done = subprocess.run(
        [sys.executable, *command],
        cwd=HOME,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    return outcome_of(done.returncode, done.stdout)


def outcome_of(code: int, output: str) -> Outcome:
    if code == SKIPPED:
        reasons = [line for line in output.splitlines() if line.startswith("SKIPPED")]
        return Outcome("skipped", reasons[0].partition(": ")[2] if reasons else "")
    return Outcome("failed", output.strip()) if code != 0 else Outcome()


PARTS = {
    "histories": Part(
        "Histories of all scenarios", "tests/cross_build/golden/**/*.txt", renew_histories
    ),
    "transcripts": Part(
        "Transcript of the real kubectl",
        "tests/cli/golden/*.txt",
        lambda: renew_by("tests/cli/kubectl_test.py", "--update"),
    ),
    "readme": Part(
        "Examples of the README",
        "README.md",
        lambda: renew_by("tests/cli/docs_test.py", "--update"),
    ),
}


def say(text: str, end: str = "\n") -> None:
    print(text, end=end, file=sys.stderr, flush=True)


def chosen(words: list[str]) -> list[str]:
    """The parts that are named, each once and in their own order."""
    for word in words:
        if word not in PARTS:
            say(f'orrery: accept does not know "{word}"; it knows {", ".join(PARTS)}')
            sys.exit(2)
    return [name for name in PARTS if not words or name in words]


def contents(names: list[str]) -> dict[str, bytes]:
    return {
        str(file.relative_to(HOME)): file.read_bytes()
        for name in names
        for file in sorted(HOME.glob(PARTS[name].files))
    }


def changes(before: dict[str, bytes], after: dict[str, bytes]) -> list[str]:
    """One line for each file that is not as it was."""
    lines = []
    for path in sorted(before.keys() | after.keys()):
        if path not in before:
            lines.append(f"new      {path}")
        elif path not in after:
            lines.append(f"gone     {path}")
        elif before[path] != after[path]:
            lines.append(f"changed  {path}")
    return lines


def accept(names: list[str]) -> int:
    before = contents(names)
    failed = False
    for number, name in enumerate(names, 1):
        part = PARTS[name]
        start = time.monotonic()
        say(f"[{number}/{len(names)}] {part.title} ...", end="")
        outcome = part.renew()
        say(f" {outcome.how} after {time.monotonic() - start:.0f} s")
        if outcome.message:
            say(outcome.message)
        failed |= outcome.how in ("refused", "failed")
    found = changes(before, contents(names))
    for line in found:
        say(line)
    is_new = any(line.startswith("new") for line in found)
    how = "`git diff` shows what changed" + (", new files after `git add -N`" if is_new else "")
    say(f"{how}." if found else "All that is recorded is as it was.")
    return 1 if failed else 0


def main(words: list[str]) -> int:
    only_check = words[:1] == ["--only-check"]
    names = chosen(words[only_check:])
    return 0 if only_check else accept(names)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
