"""Scripts/check/folder-graph and Scripts/check/module-graph, on small projects."""

import json
import re
import sys

from project import ProjectTest

CONTROLLERS = "Sources/Operator/Controllers"
GATE = "Sources/Domain/Gate"


class GraphTest(ProjectTest):
    def setUp(self):
        super().setUp()
        (self.folder / "bin/python3").symlink_to(sys.executable)


class Folders(GraphTest):
    LOW = "Shared/Client/Low.swift"
    HIGH = "Resources/AgentTask/Planning/High.swift"

    def setUp(self):
        super().setUp()
        order = (self.project / "Scripts/check/folder-graph").read_text().split("ORDER = [")[1].split("]")[0]
        for folder in re.findall(r'"(.*)"', order):
            self.swift(f"{folder}/Empty.swift", "")
        for part in "Basics", "Pricing", "Inputs", "Accounting", "Plans", "Verdicts", "Records":
            self.write(f"{GATE}/{part}/Empty.swift", "")
        self.swift("Shared/Runtime/Base.swift", "struct Base {}")
        self.swift(
            self.HIGH,
            """struct High { var size: Int }
            func plan(for base: Base) {}
            private struct Hidden {}
            extension Base {
                static let soon = 1
                init(planned: Int) {}
                func isDue(at time: Int) -> Bool { let local = 1 }
                func locked(_ body: () -> Void) {}
            }""",
        )

    def swift(self, path, text):
        self.write(f"{CONTROLLERS}/{path}", text)

    def check(self, low):
        self.swift(self.LOW, low)
        return self.shell("Scripts/check/folder-graph")

    def test_an_arrow_back_fails_with_file_line_and_name(self):
        uses = [
            ("High", "let one: High"),
            ("High", "let one = High(size: 1)"),
            ("plan", "plan(for: base)"),
            ("soon", "wait(.soon)"),
            ("Base", "let one = Base(planned: 1)"),
            ("isDue", "base.isDue(at: 1)"),
            ("isDue", "extension Base { var late: Bool { isDue(at: 1) } }"),
            ("locked", "base.locked { }"),
            ("High", r'let text = "a \(name("b")) c \(High.self)"'),
            ("High", r'let text = #"a " \#(High.self)"#'),
            ("High", 'let address = ("https://a", High.self)'),
        ]
        for name, use in uses:
            with self.subTest(use):
                status, lines = self.check(f'/* one\ntwo */ let three = """\nthree\n"""\n{use}\n')
                self.assertEqual((status, len(lines)), (1, 1), lines)
                self.assertIn(f"{CONTROLLERS}/{self.LOW}:5: {name} is declared in Resources/AgentTask", lines[0])

    def test_what_only_looks_like_an_arrow_passes(self):
        for text in [
            "let one = Base()",
            "// High\n/* High /* High */ High */",
            r'let text = "High \" High \\(High) \(1) High"',
            'let text = """\n"High" High\n"""',
            r'let text = #"\(High) " High"#',
            "let one = Other.High(Hidden.self, other.size, other.local)",
            "func wait(soon time: Int) { other.isDue(after: time) }",
            "enum Own { case late, soon }\nlet one: Own = .soon",
        ]:
            with self.subTest(text):
                self.assertEqual(self.check(text), (0, []))

    def test_a_member_of_an_imported_module_is_no_arrow(self):
        self.write(f"{GATE}/Basics/Delay.swift", "public struct Delay {\n    public static let soon = 1\n}")
        self.assertEqual(self.check("import Gate\nwait(.soon)"), (0, []))

    def test_the_steps_of_a_resource_may_use_each_other_and_resources_may_not(self):
        self.swift("Resources/AgentTask/Applying/Step.swift", "struct Step { let high: High }")
        self.swift("Resources/AgentTask/Planning/Next.swift", "let next: Step")
        self.assertEqual(self.check(""), (0, []))
        self.swift("Resources/GPUNodePool/Pool.swift", "let step: Step")
        self.assertEqual(self.check("")[0], 1)

    def test_the_parts_of_the_gate_depend_one_way(self):
        self.write(f"{GATE}/Pricing/Prices/Price.swift", "struct Price {}")
        self.write(f"{GATE}/Plans/Changes/Plan.swift", "struct Plan { let price: Price }")
        self.assertEqual(self.check(""), (0, []))
        self.write(f"{GATE}/Pricing/Prices/Back.swift", "let plan: Plan")
        status, lines = self.check("")
        self.assertEqual(status, 1)
        self.assertIn("Back.swift:1: Plan is declared in Plans, which stands above Pricing", lines[0])

    def test_a_folder_without_a_place_fails(self):
        for path in "Resources/Other/New.swift", "Shared/New.swift", "New.swift":
            with self.subTest(path):
                self.swift(path, "")
                status, lines = self.check("")
                self.assertEqual(status, 1)
                self.assertRegex(lines[0], f"^{CONTROLLERS}/{path}:1: .* has no place")
                (self.project / CONTROLLERS / path).unlink()

    def test_a_place_without_a_folder_fails(self):
        (self.project / CONTROLLERS / "Wiring/Empty.swift").unlink()
        status, lines = self.check("")
        self.assertEqual(status, 1)
        self.assertIn("Wiring has no files", lines[0])

    def test_the_report_counts_circles_and_does_not_fail(self):
        for name, used in {"A": "B", "B": "(A, C)", "C": "A", "D": "A"}.items():
            self.write(f"Other/{name}/{name}.swift", f"struct {name} {{ let next: {used} }}")
        report = ["folders: 4", "in the largest circle: 3 A B C", "pairs that use each other: 1", "  A <-> B"]
        self.assertEqual(self.shell("Scripts/check/folder-graph Other"), (0, report))
        self.assertEqual(self.shell("Scripts/check/folder-graph Missing")[0], 2)


class Modules(GraphTest):
    def check(self, imports, declared=None, picture="  Domain/  Gate\n  Base/    Text"):
        declared = imports if declared is None else declared
        page = f"```text\nSources/\n{picture}\n```\n| `Text`, `Gate` | both |\n"
        self.write("docs/contributing/architecture.md", page)
        targets = []
        for layer, name in ("Base", "Text"), ("Domain", "Gate"):
            path = f"Sources/{layer}/{name}"
            self.write(f"{path}/File.swift", "".join(f"import {module}\n" for module in imports.get(name, [])))
            needs = [{"byName": [module, None]} for module in declared.get(name, [])]
            targets.append({"name": name, "path": path, "exclude": [], "dependencies": needs})
        self.stand_in("swift", f"echo '{json.dumps({'targets': targets})}'")
        return self.shell("Scripts/check/module-graph")

    def assert_fault(self, result, fault):
        self.assertEqual(result[0], 1)
        self.assertIn(fault, result[1][0])

    def test_an_arrow_down_passes(self):
        self.assertEqual(self.check({"Gate": ["Text"]})[0], 0)

    def test_an_arrow_up_fails(self):
        self.assert_fault(self.check({"Text": ["Gate"]}), "Sources/Base/Text/File.swift:1: Text may not import Gate")

    def test_an_undeclared_import_fails(self):
        self.assert_fault(self.check({"Gate": ["Text"]}, declared={}), "does not say that Gate needs Text")

    def test_an_unused_dependency_fails(self):
        self.assert_fault(self.check({}, declared={"Gate": ["Text"]}), "Gate does not import Text")

    def test_an_outdated_picture_fails(self):
        self.assert_fault(self.check({}, picture="  Base/    Text"), "the picture lacks Sources/Domain/Gate")
        self.assert_fault(self.check({}, picture="  Domain/  Gate\n  Base/    Text Old"), "shows Sources/Base/Old")
