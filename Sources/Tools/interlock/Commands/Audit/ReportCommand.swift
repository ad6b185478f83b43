import ArgumentParser
import Evidence
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore
import KubeRuntime

struct ReportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "report",
        abstract: "Report a month's approvals, failures, recovery times and cost.",
        discussion: """
            Reads changes from the controller's journal and costs from the cluster.

              interlock report ./journal --month 2026-12
              interlock report ./journal --by owner -o html > december.html

            \(JournalDamage.help)
            """)

    enum Format: String, ExpressibleByArgument, CaseIterable {
        case text, json, yaml, csv, html
    }

    @OptionGroup var folder: JournalFolderArgument

    @Option(help: ArgumentHelp("The month, such as 2026-11. Default: the current month in UTC.", valueName: "month"))
    var month: CostMonth?

    @Option(help: "Group by agent or by agent owner.")
    var by = MonthFigures.Grouping.agent

    @Flag(help: "Do not read the costs from the cluster.")
    var offline = false

    @Option(name: [.customShort("o"), .long], help: "Output format.")
    var output = Format.text

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let now = Timestamp.systemNow()
        let month = month ?? CostMonth(at: now)
        let figures = try JournalFolderArgument.explaining { try MonthFigures(month, by: by, folder.journal) }
        var spent: [String: [String: Money]] = [:]
        if !offline {
            try await connection.withSession { session in
                let statement = CostStatement(
                    .agent, of: month, ledgers: try await session.all(SpendLedger.self), policies: [],
                    now: now)
                spent = figures.amounts(in: statement.rows)
            }
        }
        switch output {
        case .text:
            let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
            FiguresDocument.lines(figures, spent: spent).forEach { terminal.line($0) }
        case .json: print(DocumentText.of(FiguresDocument.json(figures, spent: spent)))
        case .yaml: print(DocumentText.yaml(of: FiguresDocument.json(figures, spent: spent)))
        case .csv: print(FiguresDocument.csv(figures, spent: spent), terminator: "")
        case .html: print(FiguresDocument.page(figures, spent: spent), terminator: "")
        }
        try figures.damage.exitUnlessWhole()
    }
}

extension MonthFigures.Grouping: ExpressibleByArgument {}
