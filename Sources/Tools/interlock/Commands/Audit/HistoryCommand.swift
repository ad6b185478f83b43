import ArgumentParser
import InterlockClient
import InterlockReports
import KubeCore

struct HistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "Show who approved or denied which changes, and what agents wrote.",
        discussion: """
            Lists the approvals, denials, break-glass approvals and break-glass reviews that the controller counted, \
            and then the direct writes of agents that passed, with their outcomes. Both lists begin with the newest. The \
            command does not require a journal.

              interlock history -A                          # the last 7 days in the whole cluster
              interlock history -A --since 30d --by alice
              interlock history -A --since 1h --agent helper
              interlock history -n shop -o wide             # one line per entry, with all columns

            The command reads existing objects, and the record of verdicts for the last 31 days. It omits decisions that \
            expired or whose plan changed before admission. For the complete history, use interlock journal show.
            """)

    @Option(
        help: ArgumentHelp(
            "Only entries since this time or duration ago, such as 2026-12-01 or 30d.", valueName: "time"))
    var since = SinceArgument(ago: .hours(7 * 24), written: "7d")

    @Option(help: ArgumentHelp("Only entries before this time or duration ago.", valueName: "time"))
    var until: SinceArgument?

    @Option(
        help: ArgumentHelp(
            "Only entries by this user, signer, or person from a policy's identities.", valueName: "user"))
    var by: String?

    @Option(help: ArgumentHelp("Only the direct writes of this agent.", valueName: "name"))
    var agent: String?

    @Option(help: ArgumentHelp("Only the direct writes to this object, such as deployment/web.", valueName: "object"))
    var object: String?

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
        if agent?.isEmpty == true { throw ValidationError("--agent requires the name of an AgentConfig") }
        if let object, WorkloadAddress([object]) == nil {
            throw ValidationError("--object requires the target of a direct write as KIND/NAME, such as deployment/web")
        }
    }

    func run() async throws {
        try await connection.withSession {
            try await show($0, on: .standardOutput(environment: ConnectionOptions.environment))
        }
    }

    func show(_ session: ClusterSession, on terminal: Terminal) async throws {
        var filter = History.Filter(since: since.time, until: until?.time, by: by)
        filter.agent = agent
        filter.object = object.flatMap { WorkloadAddress([$0]) }
        let scope = try await PendingScope(
            of: session.inNamespace(filter.object?.namespace ?? (allNamespaces ? "" : session.namespace)))
        if let place = scope.limit { Terminal.writeError("interlock: note: you can list decisions only \(place)") }
        let history = try await session.history(in: scope.namespaces, matching: filter)
        for gap in history.gaps { Terminal.writeError("interlock: warning: decisions may be missing: \(gap.reason)") }
        for gap in history.writes.gaps where !history.gaps.contains(where: { $0.reason == gap }) {
            Terminal.writeError("interlock: warning: writes may be missing: \(gap)")
        }
        let report = HistoryReport(history, in: scope)
        guard output.isDocument else { return terminal.lines(report.lines(isWide: output == .wide, on: terminal)) }
        report.document.write(asYAML: output == .yaml, to: terminal)
    }
}
