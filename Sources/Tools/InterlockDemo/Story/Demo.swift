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
            story.report.summary(after: ContinuousClock.now - started)
            if !story.report.failed.isEmpty { terminal.line("Controller log: \(stage.controllerLog.path)") }
            if staysUp { try story.printNextSteps() }
        } catch {
            await stage.stop()
            throw ClientError(error)
        }
        if staysUp { await end() }
        let isGood = story.report.failed.isEmpty
        await stage.stop()
        if isGood { try? FileManager.default.removeItem(at: folder) }
        return isGood
    }
}
