"""Scripts/check/api, on small modules that the compiler really makes."""

import json
import os
import subprocess
import sys

from project import ProjectTest

KIT = """
import Lower
public enum Mode { case fast, slow(seconds: Int) }
public protocol Source { func read() -> Int }
public struct Client: Hashable {
    public var name = ""
    public func get(_ key: String, tags: [String: Int] = ["a, b)": 1 << 2]) -> Answer { Answer() }
    package func shared() {}
    func hidden() {}
}
"""
LOWER = """
public struct Answer { public init() {}; public let code = 0 }
public struct Unrelated {}
"""


class ReleasedNames(ProjectTest):
    def setUp(self):
        super().setUp()
        self.build = self.project / ".build/debug"
        self.target = json.loads(subprocess.check_output(["swiftc", "-print-target-info"]))["target"]["triple"]
        commands = {
            name: {
                "moduleName": name,
                "importPath": f"{self.build}/Modules",
                "otherArguments": ["-target", self.target],
                "inputs": [{"name": "Lower.swiftmodule"}],
            }
            for name in ("Lower", "InterlockTestKit")
        }
        self.write(self.build / "description.json", json.dumps({"swiftCommands": commands}))
        (self.build / "Modules").mkdir()
        self.write("Tests/System/ReleasedAPI/InterlockTestKit.txt", "")
        self.assertEqual(self.check(KIT, LOWER, "--record"), (0, []))

    def check(self, kit, lower, *options):
        for name, text in ("Lower", lower), ("InterlockTestKit", kit):
            source = self.write(f"Sources/Layer/{name}/{name}.swift", text)
            modules = self.build / "Modules"
            flags = ["-module-name", name, "-package-name", "main", "-enable-testing", "-I", modules]
            subprocess.run(
                ["swiftc", "-frontend", "-emit-module", source, *flags, "-o", modules / f"{name}.swiftmodule"],
                check=True,
            )
        result = subprocess.run(
            [sys.executable, self.project / "Scripts/check/api", *options],
            env=os.environ | {"TMPDIR": self.environment["TMPDIR"]},
            stdout=subprocess.PIPE,
            text=True,
            timeout=300,
        )
        return result.returncode, [
            line.partition(".txt: ")[2] for line in result.stdout.splitlines() if ".txt: " in line
        ]

    def test_what_released_code_does_not_notice_passes(self):
        kit = (
            KIT.replace("_ key: String,", "_ name: String, retries: Int = 0,")
            .replace("-> Answer { Answer() }", "-> Reply { Reply() }")
            .replace("package func shared() {}", "public func added() {}")
            .replace("func hidden() {}", "")
            .replace("func read() -> Int", "func read() -> Int; func close()")
        ) + "extension Source { public func close() {} }"
        lower = """public struct Reply { public init() {}; public var code = 0 }
            @available(*, deprecated) public typealias Answer = Reply"""
        self.assertEqual(self.check(kit, lower), (0, []))

    def test_each_break_is_named_and_is_not_recorded(self):
        kit = (
            KIT.replace("case fast,", "case idle, fast,")
            .replace("func read() -> Int", "func read() -> Int; func close()")
            .replace("Client: Hashable", "Client")
            .replace("public var name", "public let name")
            .replace("_ key: String,", "_ key: String, retries: Int,")
        )
        record = self.project / "Tests/System/ReleasedAPI/InterlockTestKit.txt"
        before = record.read_text()
        status, faults = self.check(kit, LOWER.replace("public let code", "package let code"), "--record")
        self.assertEqual((status, record.read_text()), (1, before))
        for words in (
            "Mode has the new `case idle`",
            "Source has the new `required func close()`",
            "Client has lost or changed `conforms to Hashable`",
            "Client has lost or changed `var name: String`",
            "Client has lost or changed `func get(_: String, tags: [String : Int] = _) -> Answer`",
            "Lower.Answer has lost or changed `var code: Int { get }`",
        ):
            self.assertIn(words, "\n".join(faults))

    def test_a_type_that_goes_is_named(self):
        self.assertEqual(self.check(KIT.replace("public enum", "enum"), LOWER), (1, ["InterlockTestKit.Mode is gone"]))
