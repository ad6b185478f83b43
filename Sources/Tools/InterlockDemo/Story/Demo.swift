import FoundationEssentials
import InterlockClient
import InterlockReports

/// The demo from its empty folder to its end.
package enum Demo {
    /// - Parameter staysUp: whether the API server stays up after the story, until `end` returns.
    /// - Returns: whether all checks passed. If not, the folder with the controller's log stays.
    package static func run(
        port: Int, environment: [String: String], on terminal: Terminal, staysUp: Bool, until end: () async -> Void
    ) async throws -> Bool {
        let folder = FileManager.default.temporaryDirectory.appendingPathComponent(
            "interlock-demo-\(UUID().uuidString.prefix(8))")
        let started = ContinuousClock.now
        let stage = try await DemoStage(folder: folder, port: port, environment: environment)
        var story = DemoStory(stage: stage, report: DemoReport(terminal: terminal))
        do {
            try await story.open()
            try await story.run()
        } catch {
            await stage.stop()
            throw ClientError(error)
        }
        story.report.summary(after: ContinuousClock.now - started)
        let isGood = story.report.failed.isEmpty
        if !isGood { terminal.line("The controller's log: \(stage.controllerLog.path)") }
        if staysUp {
            story.printNextSteps()
            await end()
        }
        await stage.stop()
        if isGood { try? FileManager.default.removeItem(at: folder) }
        return isGood
    }
}
