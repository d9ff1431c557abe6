"""What `./orrery package` makes, as somebody has it who has nothing else.

The archive runs in an empty root (if the test may change roots, else in a folder of its own), the
.deb installs into a fresh Debian tree and leaves nothing behind, npm's package runs in another
project. All give the histories of the build that they came from.
"""

from __future__ import annotations

import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest
import urllib.request

REPO = pathlib.Path(__file__).resolve().parents[2]
BUILDS = pathlib.Path(os.environ.get("ORRERY_BUILDS", REPO / "build")).resolve()
PROGRAM = BUILDS / "native" / "bin" / "orrery"
PAGE = BUILDS / "web" / "page"

SAMPLES = (
    ("run", "go/mutex", "--policy", "random"),
    ("run", "k8s/list-pods"),
    ("explore", "go/mutex", "--set", "LOCKED=false", "--seeds", "1..100", "--quiet"),
)


CARELESS = """#include "engine/sync/timer.h"
#include "engine/task/print.h"
#include "sim/cli/orrery_main.h"

engine::Task<> count() {
  static int runs = 0;
  for (int i = 0; i < 20; ++i) {
    co_await engine::sleep_for(engine::kSecond);
    engine::println(++runs);
  }
}

int main(int argc, char** argv) {
  constexpr sim::programs::Program kPrograms[] = {{"careless/count:1", count}};
  return orrery_main(argc, argv, kPrograms);
}
"""


def run(*command: str | pathlib.Path, cwd: pathlib.Path, check: bool = True) -> str:
    done = subprocess.run(
        command,
        check=False,
        cwd=cwd,
        capture_output=True,
        text=True,
        timeout=300,
        env={"PATH": os.environ["PATH"]},
    )
    if check and done.returncode != 0:
        raise AssertionError(f"{command}: {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


class PackageTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def same(self, *program: str | pathlib.Path, cwd: pathlib.Path) -> None:
        """Whether `program` does what the build's own does."""
        for words in SAMPLES:
            with self.subTest(words):
                here = run(PROGRAM, *words, cwd=self.folder, check=False)
                there = run(*program, *words, cwd=cwd, check=False)
                self.assertIn("hash=", here)
                self.assertEqual(there, here)

    def archive(self, generator: str) -> pathlib.Path:
        run("cpack", "-G", generator, "-B", self.folder / generator, cwd=BUILDS / "native")
        (made,) = (self.folder / generator).glob("orrery*")
        return made

    def test_the_archive_needs_nothing(self) -> None:
        root = self.folder / "root"
        root.mkdir()
        run(
            "tar",
            "-xf",
            self.archive("TXZ"),
            "--strip-components",
            "1",
            "-C",
            root,
            cwd=self.folder,
        )
        alone = ["chroot", root, "/bin/orrery"] if os.geteuid() == 0 else [root / "bin" / "orrery"]
        self.same(*alone, cwd=root)
        server = subprocess.Popen([*alone, "play"], stdout=subprocess.PIPE, text=True)
        self.addCleanup(server.wait)
        self.addCleanup(server.terminate)
        assert server.stdout
        self.addCleanup(server.stdout.close)
        address = re.search(r"http://\S+", server.stdout.readline())
        assert address
        for file in PAGE.iterdir():
            with urllib.request.urlopen(address.group() + file.name) as answer:
                self.assertEqual(answer.read(), file.read_bytes(), file.name)

    def test_a_project_of_one_s_own_builds_beside_it(self) -> None:
        prefix = self.folder / "prefix"
        run("cmake", "--install", BUILDS / "native", "--prefix", prefix, cwd=self.folder)
        project = self.folder / "project"
        shutil.copytree(prefix / "share/doc/orrery/examples/own-project", project)
        for compiler in ("g++", "clang++-19"):
            with self.subTest(compiler):
                build = project / compiler
                options = (f"-DCMAKE_PREFIX_PATH={prefix}", f"-DCMAKE_CXX_COMPILER={compiler}")
                run("cmake", "-B", build, *options, cwd=project)
                run("cmake", "--build", build, cwd=project)
                run("ctest", "--test-dir", build, cwd=project)
                lost = run(build / "counter", "run", "lost.yaml", cwd=project, check=False)
                self.assertTrue(lost.startswith("counter: 1\n"), lost)
                words = ("explore", "lost.yaml", "--seeds", "1..1000")
                found = run(build / "counter", *words, cwd=project, check=False)
                self.assertIn('no line of output is "counter: 2"', found)

    def test_verify_finds_what_a_program_keeps_outside_of_its_world(self) -> None:
        prefix = self.folder / "prefix"
        run("cmake", "--install", BUILDS / "native", "--prefix", prefix, cwd=self.folder)
        (self.folder / "careless.yaml").write_text(
            'title: Careless\nabout: It counts.\nworkloads: [{image: "careless/count:1"}]\n'
        )
        (self.folder / "careless.cpp").write_text(CARELESS)
        library = prefix / "lib/liborrery.a"
        headers = prefix / "include/orrery"
        run("g++", "-std=c++20", "-I", headers, "careless.cpp", library, cwd=self.folder)
        done = subprocess.run(
            ["./a.out", "verify", "careless.yaml", "go/channel", "--seeds", "1"],
            check=False,
            cwd=self.folder,
            capture_output=True,
            text=True,
            timeout=60,
        )
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("careless.yaml policy=fifo seed=1: differs with time travel", done.stderr)
        self.assertIn("go/channel policy=fifo seed=1 hash=", done.stdout)

    def test_the_debian_package_installs_and_removes_cleanly(self) -> None:
        root = self.folder / "debian"
        for name in ("updates", "info", "triggers"):
            (root / "var/lib/dpkg" / name).mkdir(parents=True)
        (root / "var/lib/dpkg/status").touch()
        dpkg = ("dpkg", f"--root={root}", "--force-not-root", "--log=/dev/null")
        run(*dpkg, "--install", self.archive("DEB"), cwd=self.folder)
        self.same(root / "usr/bin/orrery", cwd=root)
        run(*dpkg, "--purge", "orrery", cwd=self.folder)
        self.assertEqual(list(root.rglob("*orrery*")), [])

    @unittest.skipUnless(shutil.which("npm"), "npm is missing")
    def test_npm_s_package_runs_in_another_project(self) -> None:
        run("npm", "pack", "--ignore-scripts", "--pack-destination", self.folder, cwd=REPO)
        (package,) = self.folder.glob("*.tgz")
        project = self.folder / "project"
        project.mkdir()
        run("npm", "install", "--offline", "--no-audit", "--prefix", project, package, cwd=project)
        self.same(project / "node_modules/.bin/orrery", cwd=project)


if __name__ == "__main__":
    unittest.main()
