import unittest
from pathlib import Path
from textwrap import indent

import metrics
import output
import page
import pages


class Output(unittest.TestCase):
    def test_numbers_digests_times_and_columns_may_differ(self):
        for expected, actual in [
            ("AGE  COST/H\n4s   +393.28", "AGE    COST/H\n1h12m  +1024.5"),
            ("digest sha256:82faac279f05", "digest sha256:ffffffffffff"),
            ("digest sha256:3f2a…", "digest sha256:b4985f44a56bbb52"),
            ("Approve plan 82faac279f05 as alice?", "Approve plan b4985f44a56b as alice?"),
            ("by alice at 2026-11-21T21:17:18Z, proven", "by alice at 2027-01-01T00:00:00Z, proven"),
            ("task 7c9a7f2e-…", "task 0fa254dd-bb3b-4d25-bae0-4745315e018f"),
            ("✔ it waits", "waiting: it waits\r\x1b[K\x1b[32m✔\x1b[0m it waits\r\n"),
        ]:
            with self.subTest(expected):
                self.assertIsNone(self.difference(expected, actual))

    def test_words_and_signs_may_not(self):
        for expected, actual in [
            ("impact High", "impact Low"),
            ("COST/H +393.28", "COST/H -393.28"),
            ("facade", "decade"),
            ("one", ""),
            ("", "one"),
        ]:
            with self.subTest(expected):
                self.assertIsNotNone(self.difference(expected, actual))

    def test_an_ellipsis_stands_for_text_within_a_line_or_for_lines(self):
        self.assertIsNone(self.difference("asks for …, because …", "asks for 2 approvals, because it is dear"))
        self.assertIsNone(self.difference("…\ntwo\n…", "one\ntwo\nthree\nfour"))
        self.assertIsNone(self.difference("one\n…", "one"))
        self.assertEqual(self.difference("one …\nthree", "one\ntwo\nthree"), ("three", "two"))
        self.assertEqual(self.difference("…\ntwo", "one\ntwo\nthree"), (None, "three"))

    def difference(self, expected, actual):
        return output.difference(expected.split("\n"), output.plain(actual))


class Pages(unittest.TestCase):
    def test_commands_are_found_as_bash_reads_them(self):
        loop, document = "for a in 1 2; do\n  echo $a\ndone\n", "cat <<X \\\n> y\nif\nX\n"
        item = "- so:\n" + indent(f"```sh\n# first\n{loop}\n{document}```\n", "  ")
        block, = pages.blocks(item)
        self.assertEqual(
            [(command.line, command.text) for command in pages.steps(block)],
            [(4, loop), (8, document)])

    def test_output_belongs_to_the_command_before_it(self):
        block, = pages.blocks("```console\n$ one \\\n>   --more   # exits with 3\nout\n\n$ two\n```")
        one, two = pages.steps(block)
        self.assertEqual((one.text, one.status, one.output), ("one \\\n  --more   # exits with 3\n", 3, ["out", ""]))
        self.assertEqual((two.line, two.status, two.output), (6, 0, []))

    def test_a_block_without_an_end_is_reported(self):
        with self.assertRaisesRegex(ValueError, "^2: "):
            pages.blocks("text\n```sh\nls\n")

    def test_only_a_page_with_something_to_run_needs_a_cluster(self):
        self.assertFalse(page.has_steps("# Title\n```text\nls\n```\n```mermaid\ngraph\n```"))
        for text in "```sh\nls\n```", "```yaml\na: 1\n```", "```\nno form\n```", "```text\nno end":
            self.assertTrue(page.has_steps(text), text)


class Metrics(unittest.TestCase):
    def faults(self, text):
        return metrics.faults(Path(__file__).resolve().parents[3], text)

    def test_a_metric_has_the_type_and_the_labels_of_the_reference(self):
        good = '# TYPE interlock_tasks_total counter\ninterlock_tasks_total{phase="a,b=\\"c\\""} 1\n'
        self.assertEqual(self.faults(good), [])
        for old, new in ("counter", "gauge"), ("{phase", "{state"), ("tasks_total", "new_total"), ("# TYPE", "#"):
            self.assertEqual(len(self.faults(good.replace(old, new))), 1, new)
