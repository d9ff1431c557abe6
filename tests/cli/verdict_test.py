"""What scripts and CI go by: the exit code says what happened, also where something was not done,
not judged or not written.

Runs the native program, each test in a folder of its own.
"""

from __future__ import annotations

import json
import os
import pathlib
import signal
import subprocess
import tempfile
import time
import unittest

REPO = pathlib.Path(__file__).resolve().parents[2]
BUILDS = pathlib.Path(os.environ.get("ORRERY_BUILDS", REPO / "build")).resolve()
PROGRAM = BUILDS / "native" / "bin" / "orrery"

HELD, FAILED, BAD_INPUT, PROGRAM_FAILED, INTERRUPTED = 0, 1, 2, 3, 130
LOST_UPDATE = ("go/mutex", "--set", "LOCKED=false", "--policy", "random", "--seed", "3")


class VerdictTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def orrery(
        self, exit_code: int, *words: str, shell: str = "", stdin: str = ""
    ) -> tuple[str, str]:
        command = ["sh", "-c", f'"$0" "$@" {shell}', str(PROGRAM), *words]
        done = subprocess.run(
            command,
            check=False,
            cwd=self.folder,
            capture_output=True,
            text=True,
            timeout=120,
            input=stdin,
        )
        self.assertEqual(done.returncode, exit_code, f"{words}: {done.stdout}{done.stderr}")
        return done.stdout, done.stderr

    def test_a_replay_that_differs_fails_as_json_too(self) -> None:
        self.orrery(FAILED, "run", *LOST_UPDATE, "--save", "a.run.json")
        file = json.loads((self.folder / "a.run.json").read_text())
        same = json.loads(self.orrery(FAILED, "replay", "a.run.json", "--json")[0])
        self.assertNotIn("differs_from", same)
        file["knobs"]["LOCKED"] = "true"
        (self.folder / "b.run.json").write_text(json.dumps(file))
        other = json.loads(self.orrery(FAILED, "replay", "b.run.json", "--json")[0])
        self.assertEqual((other["exit"], other["differs_from"]), (FAILED, file["summary"]))

    def test_an_input_that_cannot_act_is_refused_before_the_run(self) -> None:
        for text, why in {
            "100ms crash clinet": 'there is no node "clinet" (did you mean "client"?)',
            "1s partition client nowhere": 'there is no zone or node "nowhere"',
            "1s run client kubeclt get pods": 'there is no program "kubeclt"',
        }.items():
            with self.subTest(text):
                out, errors = self.orrery(BAD_INPUT, "run", "net/http-hello", "--input", text)
                self.assertEqual(out, "")
                self.assertIn(why, errors)

    def test_an_input_that_found_no_target_is_no_success(self) -> None:
        words = ("--input", "1ms kill client nobody")
        self.assertIn("found no target", self.orrery(BAD_INPUT, "run", "net/http-hello", *words)[1])

    def test_what_needs_the_end_is_not_judged_when_the_run_is_cut(self) -> None:
        _, errors = self.orrery(HELD, "run", "edge/offline", "--until", "100s")
        self.assertEqual(errors, "cut short: what the programs print by the end is not judged\n")
        self.assertEqual(list(self.folder.iterdir()), [])
        self.orrery(HELD, "explore", "go/select", "--seeds", "1..3", "--until", "150ms")

    def test_a_run_file_that_cannot_be_kept_does_not_hide_the_verdict(self) -> None:
        out, errors = self.orrery(FAILED, "run", *LOST_UPDATE, "--out", "/proc/self")
        self.assertIn("hash=", out)
        self.assertIn("the run file is lost: /proc/self/go-mutex-seed-3", errors)
        self.assertIn("invariant failed", errors)

    def test_each_file_that_cannot_be_written_is_told_and_the_verdict_stays(self) -> None:
        for option in ("--trace", "--perfetto", "--shiviz", "--save"):
            with self.subTest(option):
                out, errors = self.orrery(FAILED, "run", "go/channel", option, "/dev/full")
                self.assertIn("hash=", out)
                self.assertIn("/dev/full: cannot be written", errors)
        words = ("--set", "LOCKED=false", "--seeds", "1..9", "--out", "/proc/self")
        out, errors = self.orrery(FAILED, "explore", "go/mutex", *words)
        self.assertIn("seed 3 failed", out)
        self.assertIn("the run file is lost", errors)

    def test_explore_gives_each_schedule_the_inputs_and_keeps_them(self) -> None:
        words = ("net/http-hello", "--input", "1ms crash client")
        self.orrery(HELD, "explore", words[0], "--seeds", "1..4")
        alone, _ = self.orrery(FAILED, "run", *words, "--policy", "random", "--save", "x")
        for jobs in ("1", "2"):
            options = ("--seeds", "1..4", "--jobs", jobs, "--json")
            found = json.loads(self.orrery(FAILED, "explore", *words, *options)[0])
            self.assertEqual(found["summary"], alone.splitlines()[-1])
            self.assertEqual(self.orrery(FAILED, "replay", found["run_file"])[0], alone)

    def test_explore_and_verify_do_not_pass_with_an_input_that_never_acts(self) -> None:
        for verb in ("explore", "verify"):
            for text in ("1ms kill client nobody", "1ms crash clinet", "99h crash client"):
                with self.subTest(verb, text=text):
                    words = ("net/http-hello", "--seeds", "1..2", "--input", text)
                    self.assertIn("input", self.orrery(BAD_INPUT, verb, *words)[1])

    def test_verify_takes_the_knobs_and_inputs_of_a_run(self) -> None:
        inputs = ("--input", "1ms pause server", "--input", "5ms resume server")
        for words in (("go/mutex", "--set", "GOROUTINES=3"), ("net/http-hello", *inputs)):
            summary = self.orrery(HELD, "run", *words)[0].splitlines()[-1]
            out = json.loads(self.orrery(HELD, "verify", *words, "--seeds", "1", "--json")[0])
            self.assertEqual((out["exit"], out["runs"][0]["summary"]), (HELD, summary))
            self.assertEqual([run["differs"] for run in out["runs"]], [[]] * 4)

    def test_a_replay_with_another_knob_is_the_run_with_that_knob(self) -> None:
        words = ("go/mutex", "--seed", "3", "--input", "0s step-clock local 1s")
        knob = ("--set", "GOROUTINES=3")
        self.orrery(HELD, "run", *words, "--save", "x.run.json")
        self.assertEqual(
            self.orrery(HELD, "replay", "x.run.json", *knob),
            self.orrery(HELD, "run", *words, *knob),
        )

    def test_a_replay_keeps_a_run_file_only_if_it_is_asked_to(self) -> None:
        self.orrery(FAILED, "run", *LOST_UPDATE, "--save", "x")
        self.orrery(FAILED, "replay", "x")
        self.assertEqual(list(self.folder.glob("*.run.json")), [])
        self.orrery(FAILED, "replay", "x", "--out", ".")
        (kept,) = self.folder.glob("*.run.json")
        self.assertEqual(kept.read_text(), (self.folder / "x").read_text())

    def test_any_run_can_be_saved(self) -> None:
        out, _ = self.orrery(PROGRAM_FAILED, "run", "go/deadlock", "--save", "x.run.json")
        self.assertEqual(self.orrery(PROGRAM_FAILED, "replay", "x.run.json")[0], out)
        self.orrery(FAILED, "run", "go/channel", "--save", "/dev/full")

    def test_output_that_cannot_be_written_is_a_failure(self) -> None:
        for words in (
            ["run", "go/mutex"],
            ["list"],
            ["list", "--json"],
            ["show", "go/mutex"],
            ["help"],
        ):
            with self.subTest(words):
                _, errors = self.orrery(FAILED, *words, shell="> /dev/full")
                self.assertIn("standard output cannot be written: No space left", errors)

    def test_a_closed_pipe_ends_it_quietly(self) -> None:
        self.assertEqual(self.orrery(HELD, "list", "--json", shell="| head -n 1")[1], "")

    def test_ctrl_c_says_how_far_it_came(self) -> None:
        for words, said in {
            ("run", "k8s/self-healing", "--until", "90000h"): "stopped by Ctrl-C",
            ("explore", "go/mutex", "--seeds", "1..999999999"): "none failed before Ctrl-C",
            ("verify", "k8s/self-healing"): "stopped by Ctrl-C after",
        }.items():
            with self.subTest(words):
                process = subprocess.Popen(
                    [PROGRAM, *words],
                    cwd=self.folder,
                    stdout=subprocess.PIPE,
                    stderr=subprocess.STDOUT,
                    text=True,
                )
                time.sleep(0.5)
                process.send_signal(signal.SIGINT)
                output, _ = process.communicate(timeout=60)
                self.assertEqual(process.returncode, INTERRUPTED, output)
                self.assertIn(said, output)

    def test_a_file_comes_from_standard_input_or_has_any_name(self) -> None:
        text, _ = self.orrery(HELD, "show", "go/mutex", "--yaml")
        plain, _ = self.orrery(HELD, "run", "go/mutex")
        self.assertEqual(self.orrery(HELD, "run", "-", stdin=text)[0], plain)
        for name in ("plain", "Upper.YAML", "folder/x"):
            path = self.folder / name
            path.parent.mkdir(exist_ok=True)
            path.write_text(text)
            self.assertEqual(self.orrery(HELD, "run", name)[0], plain)
        _, errors = self.orrery(BAD_INPUT, "run", "mutex")
        self.assertIn('did you mean "go/mutex"?', errors)

    def test_lines_say_who_speaks(self) -> None:
        plain, _ = self.orrery(HELD, "run", "net/http-hello")
        self.assertEqual(self.orrery(HELD, "run", "net/http-hello", "--plain")[0], plain)
        named, _ = self.orrery(HELD, "run", "net/http-hello", "--names")
        *lines, summary = named.splitlines()
        self.assertTrue(all(line.startswith("client http-get | ") for line in lines), lines)
        self.assertEqual(summary, plain.splitlines()[-1])
        out = json.loads(self.orrery(HELD, "run", "net/http-hello", "--json")[0])
        row = out["output"][0]
        self.assertEqual((out["version"], row["node"], row["program"]), (1, "client", "http-get"))
        self.assertEqual(out["output"][-1]["at_ns"] // 1_000_000, 340)


if __name__ == "__main__":
    unittest.main()
