import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore

struct WaitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait",
        abstract: "Wait until a request is admitted or denied.",
        discussion: """
            Exit codes: 0 if the request is admitted, 2 if it is still pending approval at the timeout, 3 if it is \
            denied or outdated, and 1 if it failed or has no verdict.

              interlock wait update-chat-1f0c9a2e -n shop
              interlock wait more-gpus -n shop --until-done --timeout 1h
            """)

    @OptionGroup var target: ObjectArguments

    @Option(
        help: ArgumentHelp("How long to wait, such as 90s or 2h. Default: 10m.", valueName: "duration"),
        transform: DurationArgument.init(explaining:))
    var timeout: DurationArgument = DurationArgument(.minutes(10))

    @Flag(help: "After admission, also wait until the changes are applied and verified.")
    var untilDone: Bool = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        try await connection.withObject(try target.address().withoutGuessing) { [untilDone] session, reference in
            let object = try await output.whileShowing("waiting for a decision on \(printable(reference.name))") {
                try await session.awaitState(of: reference, limit: timeout.duration) {
                    RequestState($0).isDecided && !(untilDone && RequestState($0) == .admitted)
                }
            }
            try output.finish(with: RequestReport(object))
            if untilDone, RequestState(object) == .admitted {
                throw CommandExit.error("timed out waiting for the request to complete")
            }
        }
    }
}

extension OutputOptions {
    /// Shows the plan of a new task as soon as there is one, and then waits as long as the user wants to.
    func follow(_ name: String, for wait: DurationArgument?, in session: ClusterSession) async throws {
        let task = GuardedReference(kind: AgentTask.kind, name: name)
        var object: GuardedObject = try await whileShowing("waiting for the plan") {
            try await session.awaitState(of: task, limit: .seconds(30)) {
                RequestState($0) != .undecided || $0.isHeldByRule
            }
        }
        messages.lines(RequestReport(object).planLines)
        if let wait, !RequestState(object).isDecided {
            messages.lines(Array(RequestReport(object).lines.prefix(1)))
            object = try await whileShowing("waiting for a decision on \(name)") {
                try await session.awaitState(of: task, limit: wait.duration) { RequestState($0).isDecided }
            }
        }
        try finish(with: RequestReport(object))
    }

    /// Prints how a request stands, and ends the command unless it is admitted.
    func finish(with report: RequestReport) throws {
        if output == .text { terminal.lines(report.lines) } else { write(report.json) }
        if let status = report.status { throw CommandExit(code: status, message: nil) }
    }
}
