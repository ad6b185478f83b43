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
        abstract: "Summarize the writes that agents made themselves, and their verdicts.",
        discussion: """
            Under a policy in Audit mode, it shows what would have waited or been denied. It covers all namespaces, unless you \
            name one.

              interlock agent writes --days 30 -n shop
            """)

    @Option(help: ArgumentHelp("Number of days in UTC, including today. At most 31.", valueName: "count"))
    var days: Int = 7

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
                days: days, namespaces: connection.namespace.map { [$0] }, now: .systemNow())
            if output.output == .text {
                output.terminal.lines(WritesReport.lines(of: overview))
            } else {
                output.write(overview.json)
            }
        }
    }
}
