import FoundationEssentials
import InterlockTestKit
import Testing

/// Scripts/suites/browser plays the company of the examples.
@Suite("interlock demo with a company of one's own")
struct DemoProcessTests {
    @Test(
        "a mistake in a step is named with its place",
        arguments: [
            ("{dya: -3}", "dya: a step has only day,"), ("{day: 3}", "day: write a day from -366 to -1"),
            ("{day: -3, at: '25:00'}", "day: write a day"), ("{by: zoe, task: shop/more}", "there is no user zoe"),
        ])
    func mistake(step: String, message: String) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "company-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try Data("[{ago: 1h}, \(step)]".utf8).write(to: folder.appending(path: "steps.yaml"))
        let outcome = try await Command.run(
            try ControllerUnderTest.program(), ["demo", "--console", "--once", "--company", folder.path],
            environment: ["TMPDIR": folder.path])
        #expect(outcome.code == 1)
        #expect(outcome.errors.contains("steps.yaml, step 2: \(message)"), "\(outcome.errors)")
    }
}
