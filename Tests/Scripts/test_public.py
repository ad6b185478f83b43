"""Scripts/check/public-names, on a small module."""

from project import ProjectTest

FILE = "Sources/Domain/Gate/Gate.swift"
RELEASED = "public import JSON\n/// A public gate.\npublic struct Gate {\n    package var size = 1\n}\n"


class PublicNames(ProjectTest):
    def setUp(self):
        super().setUp()
        self.write(FILE, RELEASED)
        self.shell("Scripts/check/public-names --record")

    def test_package_and_internal_declarations_pass(self):
        self.write(FILE, RELEASED + 'package func plan() {}\nlet text = "a public name"\n')
        self.assertEqual(self.shell("Scripts/check/public-names"), (0, []))

    def test_a_new_public_declaration_fails_until_it_is_recorded(self):
        for line in "public func plan() {}", "    @inlinable public var a: Int", "    nonisolated public let b = 1":
            with self.subTest(line):
                self.write(FILE, f"{RELEASED}{line}\n")
                status, lines = self.shell("Scripts/check/public-names")
                self.assertEqual(status, 1)
                self.assertRegex(lines[0], "^Sources/Domain/Gate: 1 more public")
        self.assertEqual(self.shell("Scripts/check/public-names --record; Scripts/check/public-names"), (0, []))

    def test_a_new_module_starts_without_any(self):
        self.write("Sources/Domain/New/New.swift", "public enum New {}\n")
        self.assertEqual(self.shell("Scripts/check/public-names")[0], 1)
