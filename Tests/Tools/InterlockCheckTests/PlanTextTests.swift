import Testing

@testable import InterlockCheck

@Suite("Terraform plans as shells and CI write them")
struct PlanTextTests {
    private static let plan = #"{"format_version":"1.2","resource_changes":[],"note":"größer"}"#

    private func message(_ bytes: [UInt8]) -> String? {
        switch PlanInput(SourceText(name: "plan.json", bytes: bytes)).content {
        case .success: nil
        case .failure(let error): "\(error)"
        }
    }

    @Test("PowerShell's UTF-16 is read")
    func powerShell() {
        let units = "\u{FEFF}\(Self.plan)\r\n".utf16
        #expect(message(units.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }) == nil)
        #expect(message(units.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }) == nil)
    }

    @Test(
        "text around a plan is an error with its line and the reason",
        arguments: [
            (
                "\nWarning: old\n  token=hunter2\n\n\(plan)",
                "there is text before the plan, which starts on line 5; keep only"
            ),
            ("```json\n\(plan)\n```\n", "there is text before the plan, which starts on line 2"),
            ("\(plan)\nReleasing state lock.\n", "there is text after the plan, on line 2"),
            ("{\n\"format_version\": }\n", "the plan is not JSON at line 2, column 19"),
        ])
    func around(text: String, words: String) throws {
        let message = try #require(self.message(Array(text.utf8)) as String?)
        #expect(message.contains(words), "\(message)")
        #expect(!message.contains("hunter2"))
    }

    @Test("the first line of setup-terraform's wrapper is ignored, also in the encoding of PowerShell")
    func wrapper() {
        let units = "\u{FEFF}[command]terraform.exe show -json x\r\n\(Self.plan)\r\n".utf16
        #expect(message(units.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }) == nil)
    }

    @Test("the message for a compressed plan says so")
    func compressed() {
        #expect(message([0x1F, 0x8B, 8, 0, 0]) == "the plan is compressed with gzip; decompress it first")
    }
}
