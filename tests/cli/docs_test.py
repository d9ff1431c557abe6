#!/usr/bin/env python3
"""What the README and docs/*.md show is what happens: each of their commands is run.

A command behind `$ ` in a block must print what follows it there. A line `...` stands for any
lines, `...` in a line for any text. The commands of a page share a folder, which has each block
that follows "`NAME`:" as that file; programs among them are compiled into the command line. A
command without its output, in a sentence or a block, must be a verb's mere name or be listed in
docs_commands.py. ORRERY_BUILDS names the folder of builds. `--update` first puts in the README's
last lines and hashes of now.
"""

from __future__ import annotations

import contextlib
import fnmatch
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Callable, Iterator

from docs_commands import NOT_RUN, TRIED

REPO = pathlib.Path(__file__).resolve().parents[2]
README = REPO / "README.md"
BUILDS = pathlib.Path(os.environ.get("ORRERY_BUILDS", REPO / "build")).resolve()
ORRERY = BUILDS / "native" / "bin" / "orrery"
SECONDS = 300

BLOCK = re.compile(r"^```(\w*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
FILE = re.compile(r"`([\w/.-]+\.\w+)`:\n\n```\w+\n(.*?)^```$", re.MULTILINE | re.DOTALL)
TOOLS = "orrery|cmake|ctest|npm|npx|git|curl|grpcurl|kubectl|docker|h2spec|valgrind|python3|sudo"
COMMAND = re.compile(rf"(\w+=\S+ )*(({TOOLS}|(\.|build|tools|tests)/\S+) \S|node \S+\.m?js)")
ADDRESS = re.compile(r"127\.0\.0\.1:\d+")
MAIN = """#include "sim/cli/orrery_main.h"
int main(int argc, char** argv) {
  constexpr sim::programs::Program kPrograms[] = {ROWS};
  return orrery_main(argc, argv, kPrograms);
}
"""


def examples(text: str) -> Iterator[tuple[str, str]]:
    """Pairs of a command and what follows it, up to the next command."""
    for _, block in BLOCK.findall(text):
        for part in re.split(r"^\$ ", block, flags=re.MULTILINE)[1:]:
            command, _, output = part.partition("\n")
            yield command, output


def mentions(text: str) -> list[str]:
    """The commands that stand there without their output."""
    found = re.findall(r"`([^`]+)`", BLOCK.sub("", text))
    for language, block in BLOCK.findall(text):
        if language in ("", "sh", "bash") and not block.startswith("$ "):
            found += [line.partition("  ")[0] for line in block.splitlines()]
    return [each.replace("./orrery ", "orrery ") for each in found if COMMAND.match(each)]


def is_not_run(command: str) -> bool:
    return any(fnmatch.fnmatchcase(command, each) for row in NOT_RUN.values() for each in row)


def pattern_of(output: str) -> str:
    lines = (
        "(?:.*\n)*?" if line == "..." else ".*".join(map(re.escape, line.split("..."))) + "\n"
        for line in output.splitlines()
    )
    return rf"\A{''.join(lines)}\Z"


class Terminal(contextlib.ExitStack):
    """The folder of somebody who follows a page, and the servers that they have started."""

    def __init__(self, text: str = "") -> None:
        super().__init__()
        self.folder = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.program = ORRERY
        self.addresses: dict[str, str] = {}
        (self.folder / "build").symlink_to(BUILDS)
        for name, content in FILE.findall(text):
            # A file go/pool is opened as the gallery's scenario of that name would be.
            file = self.folder / re.sub(r"assets/scenarios/(.*)/scenario.yaml", r"\1", name)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(content)
        if sources := sorted(self.folder.glob("sim/programs/*.cpp")):
            self.compile(sources)

    def compile(self, sources: list[pathlib.Path]) -> None:
        rows = (
            f'{{"orrery/{s.stem.replace("_", "-")}:1", sim::programs::{s.stem}}}' for s in sources
        )
        main = self.folder / "main.cpp"
        main.write_text(
            "".join(s.read_text() for s in sources) + MAIN.replace("ROWS", ",".join(rows))
        )
        self.program = self.folder / "orrery"
        library = BUILDS / "native" / "liborrery.a"
        subprocess.run(
            ["g++", "-std=c++20", "-I", REPO, main, library, "-o", self.program], check=True
        )

    def words(self, command: str) -> list[str]:
        # An address is that of a server of this page, or a KeyError.
        first, *rest = shlex.split(ADDRESS.sub(lambda shown: self.addresses[shown[0]], command))
        return [str(self.program) if first in ("orrery", "./orrery") else first, *rest]

    def serve(self, command: str, shown: str) -> str:
        """Its first lines, with the page's ports for those that the system chose."""
        server = subprocess.Popen(
            self.words(command), cwd=self.folder, stdout=subprocess.PIPE, text=True
        )
        self.enter_context(server)
        self.callback(server.communicate)
        self.callback(server.terminate)
        assert server.stdout
        printed = ""
        for address in ADDRESS.findall(shown):
            line = server.stdout.readline()
            (self.addresses[address],) = ADDRESS.findall(line)
            printed += ADDRESS.sub(address, line)
        return printed

    def answer(self, command: str, shown: str = "") -> str:
        if shown.startswith("listening "):
            return self.serve(command, shown)
        printed = subprocess.run(
            self.words(command),
            cwd=self.folder,
            env={"PATH": os.environ["PATH"], "HOME": str(self.folder)},
            text=True,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            timeout=SECONDS,
            check=False,
        ).stdout
        return "".join(line + "\n" for line in printed.splitlines())


def renewed(text: str, answers: Callable[[str], str]) -> str:
    """`text` with the last lines of `answers`, and their hashes wherever the old ones stand."""
    for command, output in list(examples(text)):
        old = output.splitlines()[-1:]
        if not old or not re.match(r"hash=\w", old[0]):
            continue
        new = answers(command).splitlines()[-1:]
        if new and new[0].startswith("hash="):
            text = text.replace(old[0], new[0])
            text = text.replace(old[0].split()[0][5:], new[0].split()[0][5:])
    return text


class DocsTest(unittest.TestCase):
    def check(self, terminal: Terminal, command: str, shown: str) -> None:
        if command.startswith("kubectl ") and not shutil.which("kubectl"):
            self.skipTest("there is no kubectl here")
        printed = terminal.answer(command, shown)
        self.assertTrue(re.match(pattern_of(shown), printed), f"\n{printed}instead of\n{shown}")

    def follow(self, page: pathlib.Path) -> None:
        text = page.read_text()
        with Terminal(text) as terminal:
            for command, shown in examples(text):
                if not is_not_run(command):
                    with self.subTest(command, page=page.name):
                        self.check(terminal, command, shown)

    def test_the_readme_shows_what_is_printed(self) -> None:
        self.assertGreater(len(list(examples(README.read_text()))), 3)
        self.follow(README)

    def test_the_docs_show_what_is_printed(self) -> None:
        for page in sorted(REPO.glob("docs/*.md")):
            self.follow(page)

    def test_each_command_that_is_only_mentioned_is_tried_or_listed(self) -> None:
        pages = [README, *sorted(REPO.glob("docs/*.md"))]
        found = {each: page.name for page in pages for each in mentions(page.read_text())}
        for command, page in found.items():
            with self.subTest(command, page=page), Terminal() as terminal:
                if command in TRIED:
                    for tried, shown in examples(f"```\n{TRIED[command]}\n```"):
                        self.check(terminal, tried, shown)
                elif not is_not_run(command):
                    advice = "show it with its output, or list it in tests/cli/docs_commands.py"
                    self.assertRegex(command, r"^orrery \w+$", advice)
                    self.check(terminal, f"{command} -h", f"...\n...{command} [OPTIONS]...\n...")

    def test_commands_are_found_in_sentences_and_in_blocks(self) -> None:
        text = "`./orrery a b`, `node NAME dies`\n```\ncmake -B c  builds\n```\n```\n$ d\ne\n```\n"
        self.assertEqual(mentions(text), ["orrery a b", "cmake -B c"])
        self.assertEqual(list(examples(text)), [("d", "e\n")])

    def test_a_new_hash_is_put_wherever_the_old_one_stands(self) -> None:
        text = "```\n$ ./orrery run a\n1\nhash=0a steps=1\n```\n`./orrery replay a-0a.run.json`\n"
        self.assertEqual(
            renewed(text, lambda _: "1\nhash=0b steps=2\n"),
            text.replace("0a steps=1", "0b steps=2").replace("0a", "0b"),
        )


if __name__ == "__main__":
    if sys.argv[1:] == ["--update"]:
        with Terminal() as fresh:
            README.write_text(renewed(README.read_text(), fresh.answer))
        sys.argv[1] = "DocsTest.test_the_readme_shows_what_is_printed"
    unittest.main()
