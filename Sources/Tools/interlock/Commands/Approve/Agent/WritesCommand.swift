import ArgumentParser
import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore
import KubeRuntime

struct WritesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "writes",
        abstract: "Summarize the direct writes of agents and their verdicts.",
        discussion: """
            For a policy in Audit mode, the summary shows which writes would have required approval or been denied. \
            It covers all namespaces unless you specify one.

              interlock agent writes --days 30 -n shop
            """)

    @Option(help: ArgumentHelp("Number of days in UTC, including today. At most 31.", valueName: "count"))
    var days: Int = 7

    @Flag(name: [.customShort("A"), .customLong("all-namespaces")], help: "Include all namespaces, even with -n.")
    var allNamespaces = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        guard (1...WriteStatistics.daysKept).contains(days) else {
            throw ValidationError("--days must be between 1 and \(WriteStatistics.daysKept)")
        }
    }

    func run() async throws {
        try await connection.withSession { session in
            let overview = try await session.writeOverview(
                days: days, namespaces: allNamespaces ? nil : connection.namespace.map { [$0] }, now: .systemNow())
            if output.output == .text {
                output.terminal.lines(WritesReport.lines(of: overview))
            } else {
                output.write(overview.json)
            }
        }
    }
}
