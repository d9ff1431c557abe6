#!/usr/bin/env python3
"""What `./orrery accept` decides: which parts, what is refused, and what it says has changed."""

import contextlib
import io
import pathlib
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "tools"))

import accept
import histories

CLUSTER = """\
title: A cluster
topology:
  nodes:
    - {name: cp-1, cores: 2}
    - {name: node-1}
kubernetes: {}
"""


class AcceptTest(unittest.TestCase):
    def test_words_choose_parts(self):
        self.assertEqual(accept.chosen([]), list(accept.PARTS))
        self.assertEqual(accept.chosen(["transcripts", "histories"]), ["histories", "transcripts"])

    def test_an_unknown_word_is_refused_with_the_known_ones(self):
        errors = io.StringIO()
        with self.assertRaises(SystemExit) as ended, contextlib.redirect_stderr(errors):
            accept.chosen(["history"])
        self.assertEqual(ended.exception.code, 2)
        for text in ('"history"', *accept.PARTS):
            self.assertIn(text, errors.getvalue())

    def test_a_part_without_its_program_is_skipped_and_no_failure(self):
        outcome = accept.outcome_of(77, "SKIPPED LOUDLY: no kubectl here\nOK (skipped=1)\n")
        self.assertEqual(outcome, accept.Outcome("skipped", "no kubectl here"))
        self.assertEqual(accept.outcome_of(1, "no file"), accept.Outcome("failed", "no file"))
        self.assertEqual(accept.outcome_of(0, "OK"), accept.Outcome())

    def test_each_file_that_changed_is_named(self):
        before = {"a": b"1", "b": b"1", "c": b"1"}
        after = {"b": b"2", "c": b"1", "d": b"1"}
        self.assertEqual(accept.changes(before, after), ["gone     a", "changed  b", "new      d"])


class HistoriesTest(unittest.TestCase):
    def test_a_changed_history_needs_another_behaviour_version(self):
        before = {"a": "hash=1\nended\n", "b": "hash=2\nended\n"}
        after = {"a": "hash=1\nended at last\n", "b": "hash=3\npanicked\n", "c": "hash=4\n"}
        refused = histories.forgotten_version(before, after, is_same_version=True)
        self.assertEqual(refused, {"b": "  -hash=2\n  -ended\n  +hash=3\n  +panicked\n"})
        self.assertEqual(histories.forgotten_version(before, after, is_same_version=False), {})

    def test_only_the_first_lines_that_differ_are_shown(self):
        before = "".join(f"{number}\n" for number in range(100))
        shown = histories.difference(before, "0\n").splitlines()
        self.assertEqual(len(shown), histories.SHOWN_LINES + 1)
        self.assertEqual((shown[0], shown[-1]), ("  -1", "  ... 87 more lines"))
        self.assertEqual(histories.difference(before, before), "")

    def test_the_answer_of_a_cluster_is_found_among_other_output(self):
        def chunk(process, text):
            return {"process": process, "text": text}

        output = [chunk(1, "5\n"), chunk(7, '{"items"'), chunk(9, "ready\n"), chunk(7, ": [{}]}\n")]
        self.assertEqual(histories.list_in(output), [{}])
        self.assertEqual(histories.list_in(output[:2]), [])

    def test_the_first_machine_of_a_cluster_is_asked_for_its_events(self):
        self.assertEqual(histories.control_plane(CLUSTER), "cp-1")
        self.assertEqual(histories.control_plane(CLUSTER.replace("kubernetes", "about")), "")


if __name__ == "__main__":
    unittest.main()
