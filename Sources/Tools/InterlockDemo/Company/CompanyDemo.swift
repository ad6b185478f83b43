import FoundationEssentials
import Glibc
import InterlockClient
import InterlockConsole
import InterlockReports
import KubeCore
import KubeRuntime
import Logging

/// The console of a simulated company, whose last month the real controller has just lived through.
package struct CompanyDemo {
    private static let visitor = DemoUser.alice.rawValue
    private static let colleague = DemoUser.bob.rawValue

    private let terminal: Terminal

    package init(on terminal: Terminal) {
        self.terminal = terminal
    }

    /// - Parameters:
    ///   - company: a folder with its files; nil for the company that this program carries.
    ///   - port: of the API server.
    ///   - visit: the console runs until this returns; nil for no console.
    package func run(company: String?, port: Int, consolePort: Int, visit: ((RunningConsole) async -> Void)?)
        async throws
    {
        let script = try CompanyScript(folder: company, present: .systemNow())
        let folder = FileManager.default.temporaryDirectory.appending(
            path: "interlock-demo-\(UUID().uuidString.prefix(8))")
        try FileManager.default.createDirectory(
            at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        terminal.line(terminal.styled("Interlock demo", .bold) + "  \(InterlockVersion.text)")
        terminal.line("The company, its cluster, its metrics and its users are simulated. The controller is real.")
        terminal.line(
            "It first replays the company's last month in \(script.entries.count) steps, which can take a few minutes.")
        terminal.progress("installing Interlock")
        let log = folder.appending(path: "controller.log").path
        let stage = try await CompanyStage(script, folder: folder, port: port, logger: try Self.logger(to: log))
        do {
            try await stage.serving {
                try await play(script, on: stage)
                if let visit { try await serve(stage, in: folder, port: consolePort, visit: visit) }
            }
        } catch {
            terminal.clearProgress()
            terminal.line("Controller log: \(log)")
            await stage.stop()
            throw ClientError(error)
        }
        await stage.stop()
        try? FileManager.default.removeItem(at: folder)
    }

    /// The file stays open until the process ends.
    private static func logger(to path: String) throws -> Logger {
        let file = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard file >= 0 else { throw ClientError(.failed, "\(printable(path)) cannot be written; check TMPDIR") }
        let (settings, sink) = (LogSettings(), LogSink(file: file))
        return Logger(label: "interlock") {
            RuntimeLogHandler(label: $0, format: .text, settings: settings, sink: sink)
        }
    }

    private func play(_ script: CompanyScript, on stage: CompanyStage) async throws {
        let (started, player) = (ContinuousClock.now, CompanyPlayer(stage: stage))
        for (index, entry) in script.entries.enumerated() {
            let day = (entry.time ?? stage.time.now).description.prefix(10)
            terminal.progress("\(day)  \(index * 100 / script.entries.count) %  \(printable(entry.step.task ?? ""))")
            stage.logger.info("playing a step", metadata: ["step": "\(entry.place)"])
            try await player.play(entry)
        }
        try await stage.arrive()
        terminal.clearProgress()
        let seconds = (ContinuousClock.now - started).components.seconds
        terminal.line("All \(script.entries.count) steps reached their expected state in \(seconds) s.")
    }

    private func serve(_ stage: CompanyStage, in folder: URL, port: Int, visit: (RunningConsole) async -> Void)
        async throws
    {
        let colleague = SimulatedColleague(
            name: Self.colleague, session: try stage.session(of: Self.colleague), visitor: Self.visitor,
            logger: stage.logger)
        let nodes = SimulatedNodes(session: stage.admin, prometheus: stage.prometheus, logger: stage.logger)
        try await nodes.start()
        let console = try await RunningConsole(
            for: try stage.session(of: Self.visitor), port: port, journal: stage.journal, cluster: "demo (simulated)")
        terminal.line()
        terminal.line(
            "You are the approver \(Self.visitor), and your decisions take effect. If a change needs two approvals,")
        terminal.line(
            "a simulated \(Self.colleague) approves a few seconds after you. To use the CLI, run in another terminal:")
        for command in [
            "export KUBECONFIG=\(folder.path)/kubeconfig-\(Self.visitor)", "interlock pending -A", "interlock scan",
        ] {
            terminal.line("  " + terminal.styled(command, .cyan))
        }
        terminal.line()
        await withDiscardingTaskGroup { group in
            group.addTask { await colleague.run() }
            group.addTask { await nodes.run() }
            await visit(console)
            group.cancelAll()
        }
        await console.stop()
    }
}
