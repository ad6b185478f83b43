import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore
import KubeRuntime

struct CostCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cost",
        abstract: "Show month-to-date spend and forecast.",
        discussion: """
            Reads the SpendLedgers, in which the controller records the cost of the pools' nodes, and of the pods with \
            accelerators on all other nodes.

              interlock cost                                # this month by namespace
              interlock cost --by team                      # by the label team of the namespaces
              interlock cost --by agent --month 2026-11     # an earlier month by agent
              interlock cost --by policy -o json            # budgets and remaining amounts
              interlock cost --by pool -n shop              # pools and workloads of one namespace
              interlock cost --by pool -o csv > costs.csv

            COMMITTED is the future cost of the current nodes and pods until the month ends, their lease or deadline \
            ends, or a budget closes their pool. FORECAST is SPENT plus COMMITTED. The (ungoverned) row has the whole \
            cost of the GPU nodes that no pool governs; the other rows include the shares that pods hold. BUDGET is a \
            policy's budget.maxMonthly; if several budgets apply to a namespace, team or agent, the one with the \
            smallest remaining amount is shown. The table rounds to two decimal places and shows - \
            for unknown values. JSON and CSV output contain the exact amounts.
            """)

    @Option(help: "Group by namespace, team, agent, pool (with workloads) or policy.")
    var by = CostStatement.Grouping.namespace

    @Option(help: ArgumentHelp("The month, such as 2026-11. Default: the current month in UTC.", valueName: "month"))
    var month: CostMonth?

    @Option(name: [.customShort("o"), .long], help: "Output format.")
    var output = CostFormat.table

    @Flag(
        name: [.customShort("A"), .customLong("all-namespaces")],
        help: "Include all namespaces. This is the default without -n.")
    var allNamespaces = false

    @OptionGroup var connection: ConnectionOptions

    private var namespace: String? { allNamespaces ? nil : connection.namespace }

    func validate() throws {
        if by == .policy, namespace != nil {
            throw ValidationError("policies have no namespace; remove -n, or use --by namespace, team, agent or pool")
        }
    }

    func run() async throws {
        let now = Timestamp.systemNow()
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        try await connection.withSession { session in
            let statement = CostStatement(
                by, of: month ?? CostMonth(at: now), ledgers: try await session.all(SpendLedger.self),
                policies: try await session.all(GuardPolicy.self),
                in: namespace, now: now)
            switch output {
            case .table, .text: CostDocument.lines(statement, terminal).forEach { terminal.line($0) }
            case .json: print(DocumentText.of(CostDocument.json(statement)))
            case .yaml: print(DocumentText.yaml(of: CostDocument.json(statement)))
            case .csv: print(CostDocument.csv(statement), terminator: "")
            }
            for warning in statement.warnings { Terminal.writeError("interlock: warning: \(warning)") }
        }
    }
}

extension CostStatement.Grouping: ExpressibleByArgument {}

enum CostFormat: String, ExpressibleByArgument, CaseIterable {
    case table
    /// The same, as the other commands call it.
    case text
    case json
    case yaml
    case csv
}

extension CostMonth: ExpressibleByArgument {
    package init?(argument: String) { self.init(parsing: argument) }
}
