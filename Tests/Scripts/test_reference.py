"""Scripts/generate/reference, on made-up sources. No test here needs PyYAML."""

import contextlib
import io
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "Scripts"))

from lib.reference import commands, fields, limits, main, metrics, pages, sources  # noqa: E402

METRICS = '''extension InterlockMetrics {
    private static let waiting = "interlock_waiting"
    static let taskHelp = [
        // counter: phase, agent
        "interlock_tasks_total": "Tasks: all.",
        // gauge
        waiting:
            """
        One line, \\
        and another.
        """,
    ]
}
'''


class Reference(unittest.TestCase):
    def setUp(self):
        self.enterContext(contextlib.chdir(self.enterContext(tempfile.TemporaryDirectory())))

    def write(self, path, text):
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        Path(path).write_text(text, encoding="utf-8")
        sources.swift.cache_clear()

    def run_script(self, *arguments):
        with mock.patch("sys.argv", ["reference", *arguments]), contextlib.redirect_stdout(io.StringIO()) as output:
            return main.main(), output.getvalue()

    def write_metrics(self, source):
        parts = "".join(f"<!-- generated: {group} -->\n<!-- end -->\n" for group in metrics.GROUPS)
        self.write("docs/reference/metrics.md", f"Before.\n{parts}After.\n")
        self.write("Sources/Operator/InterlockMetrics+Tasks.swift", source)

    def test_a_page_is_written_around_its_own_text(self):
        self.write_metrics(METRICS)
        self.assertEqual(self.run_script("metrics"), (0, ""))
        lines = Path("docs/reference/metrics.md").read_text(encoding="utf-8").splitlines()
        self.assertEqual((lines[0], lines[-1]), ("Before.", "After."))
        self.assertIn("| `interlock_tasks_total` | counter | `phase`, `agent` | Tasks: all. |", lines)
        self.assertIn("| `interlock_waiting` | gauge |  | One line, and another. |", lines)

    def test_the_check_fails_after_a_change_of_the_source_says_what_to_run_and_writes_nothing(self):
        self.write_metrics(METRICS)
        self.run_script("metrics")
        self.assertEqual(self.run_script("--check", "metrics"), (0, ""))
        self.write("Sources/Operator/InterlockMetrics+Tasks.swift", METRICS.replace("Tasks: all", "Others"))
        for _ in range(2):
            status, output = self.run_script("--check", "metrics")
            self.assertEqual(status, 1)
            self.assertIn("docs/reference/metrics.md is not current; run make generate", output)

    def test_a_metric_needs_its_type_and_a_constant_its_comment(self):
        self.write_metrics(METRICS.replace("// gauge", ""))
        self.assertIn("interlock_waiting needs a comment", self.run_script("metrics")[1])
        self.write("Sources/Domain/A.swift", 'enum Reason {\n    /// Known.\n    case a = "A"\n    case b = "B"\n}\n')
        with self.assertRaisesRegex(pages.SourceError, "A.swift: B needs a /// comment"):
            sources.constants("Reason")

    def test_a_quoted_message_must_be_in_one_source_and_in_its_order(self):
        self.write("Sources/Domain/A.swift", '// only a comment\n"""\n    pool \\(name) has \\\n    no price\n"""\n')
        self.write("manifests/a.yaml", "message: only the\n  controller may")
        quotes = ["pool … has no price", "only the controller may", "no price … pool", "only a comment", "pool … may"]
        self.write("docs/reference/troubleshooting.md", "".join(f"> `{quote}`\n" for quote in quotes) + "> bare\n")
        status, output = self.run_script("--check", "troubleshooting")
        self.assertEqual((status, [line.split(":")[1] for line in output.splitlines()]), (1, ["3", "4", "5", "6"]))

    def test_a_limit_is_the_whole_expression_or_an_error(self):
        self.write("Sources/Base/A.swift", "a = 16 << 20\nb = 10_000,\nc = 256 * 1024\nd = 5 + e\nf = 2 * 3 * 4\n")
        self.assertEqual([limits.number("A.swift", f"{name} = ") for name in "abc"], [16 << 20, 10_000, 256 << 10])
        for mark in "d = ", "f = ", "gone = ":
            with self.assertRaises(pages.SourceError):
                limits.number("A.swift", mark)

    def test_a_variable_that_the_program_reads_must_be_on_the_page(self):
        self.write("docs/reference/commands.md", "`KNOWN`")
        self.write("Sources/Tools/A.swift", 'environment["KNOWN"] ?? environment["SECRET_SWITCH"]')
        with self.assertRaisesRegex(pages.SourceError, "A.swift reads SECRET_SWITCH"):
            commands.check_variables()

    def test_an_inverted_flag_does_not_get_the_description_of_its_opposite(self):
        def flag(name, abstract):
            long = {"kind": "long", "name": name}
            return {"kind": "flag", "names": [long], "preferredName": long, "abstract": abstract}

        rows = commands.options([flag("open", "Open."), flag("no-open", "Open."), flag("no-wait", "Do not wait.")])
        self.assertEqual(
            rows.splitlines()[2:],
            ["| `--open` | Open. |", "| `--no-open` | The opposite of `--open`. |", "| `--no-wait` | Do not wait. |"],
        )

    def test_descriptions_stay_text_in_a_table(self):
        row = pages.table(["a"], [[pages.prose("* or <name> | `a | <b>`, --dry-run, max_nodes, $HOME")]])
        self.assertEqual(row.splitlines()[2], r"| \* or \<name> \| `a \| <b>`, `--dry-run`, max_nodes, `$HOME` |")

    def test_an_object_that_occurs_twice_has_one_section(self):
        price = {"type": "object", "properties": {"hourly": {"type": "integer", "description": "Cost.", "default": 0}}}
        spec = {
            "required": ["prices"],
            "properties": {
                "prices": {"type": "array", "items": price, "description": "All."},
                "highest": price | {"description": "One."},
            },
        }
        version = {"name": "v1", "storage": True, "schema": {"openAPIV3Schema": {"properties": {"spec": spec}}}}
        kind = fields.Kind({"group": "g", "names": {"kind": "Book"}, "scope": "Cluster", "versions": [version]}, {})
        lines = "\n".join(kind.part("spec")).splitlines()
        self.assertEqual([line for line in lines if line.startswith("#")], ["## `spec`", "### `spec.prices[]`"])
        self.assertIn("| `prices` **required** | list of [object](#specprices) | All. |", lines)
        self.assertIn("| `highest` | [object](#specprices) | One. |", lines)
        self.assertIn("| `hourly` | integer | Cost. Default: 0. |", lines)

    def test_a_status_omits_internal_fields_but_they_still_need_descriptions(self):
        def field(**members):
            return {"type": "object", "description": "Text.", "properties": members}

        number = {"type": "integer", "description": "Number."}
        status = field(session=number, steps=field(a=number), verdict=field(b=number))
        version = {"name": "v1", "storage": True, "schema": {"openAPIV3Schema": field(status=status)}}
        kind = fields.Kind({"group": "g", "names": {"kind": "Task"}, "scope": "Cluster", "versions": [version]}, {})
        lines = "\n".join(kind.part("status")).splitlines()
        self.assertEqual([line.split("`")[1] for line in lines if line.startswith("| `")], ["steps", "verdict", "b"])
        self.assertIn("| `steps` | object | Text. |", lines)
        with self.assertRaisesRegex(pages.SourceError, "status.session.a needs a description"):
            fields.check_descriptions(field(session=field(a={"type": "string"})), "status")
