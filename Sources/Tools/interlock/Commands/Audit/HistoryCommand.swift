import ArgumentParser
import InterlockClient
import InterlockReports
import KubeCore

struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show who approved or denied which changes.",
        discussion: """
            Lists the approvals, denials, break-glass approvals and break-glass reviews that the controller counted, \
            newest first. It covers tasks and direct edits of pools and agents, and does not require a journal.

              interlock history -A                          # the last 7 days in the whole cluster
              interlock history -A --since 30d --by alice
              interlock history -n shop -o wide             # one line per decision, with the plan digest

            The command reads existing objects, and the record of verdicts for the last 31 days. It omits decisions that \
            expired or whose plan changed before admission. For the complete history, use interlock journal show.
            """)

    @Option(
        help: ArgumentHelp(
            "Only decisions since this time or duration ago, such as 2026-12-01 or 30d.", valueName: "time"))
    var since = SinceArgument(ago: .hours(7 * 24), written: "7d")

    @Option(help: ArgumentHelp("Only decisions before this time or duration ago.", valueName: "time"))
    var until: SinceArgument?

    @Option(
        help: ArgumentHelp(
            "Only decisions by this user, signer, or person from a policy's identities.", valueName: "user"))
    var by: String?

    @Flag(name: [.customShort("A"), .customLong("all-namespaces")], help: "List all namespaces.")
    var allNamespaces = false

    @Option(name: [.customShort("o"), .long], help: "Output format.")
    var output = ListFormat.text

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        if let until, until.time <= since.time {
            throw ValidationError("--until must be later than --since, which is \(printable(since.written))")
        }
        if by?.isEmpty == true { throw ValidationError("--by requires a user name") }
    }

    func run() async throws {
        try await connection.withSession {
            try await show($0, on: .standardOutput(environment: ConnectionOptions.environment))
        }
    }

    func show(_ session: ClusterSession, on terminal: Terminal) async throws {
        let scope = try await PendingScope(of: allNamespaces ? session.inNamespace("") : session)
        if let place = scope.limit { Terminal.writeError("interlock: note: you can list decisions only \(place)") }
        let filter = History.Filter(since: since.time, until: until?.time, by: by)
        let history = try await session.history(in: scope.namespaces, matching: filter)
        for gap in history.gaps { Terminal.writeError("interlock: warning: decisions may be missing: \(gap.reason)") }
        let report = HistoryReport(history, in: scope)
        guard output.isDocument else { return terminal.lines(report.lines(isWide: output == .wide, on: terminal)) }
        report.document.write(asYAML: output == .yaml, to: terminal)
    }
}
