import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import InterlockScan

struct InitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Generate starter pools, prices, roles and a policy for an existing cluster.",
        discussion: """
            Scans the cluster and writes files for Git: a GPUNodePool for each NodePool, node group and \
            MachineDeployment with accelerators, their prices, an AgentConfig, roles, and a GuardPolicy in Audit mode \
            with tests. The command only reads the cluster, and applying the files does not change any nodes.

              interlock init guard -n ml --agent-user system:serviceaccount:ai-agents:agent-bot --approver-group platform

            Pools for Karpenter NodePools use the namespace in -n. Other pools use the namespace of their node group \
            or MachineDeployment.

            Exit codes: 0 if it wrote pools or no group needs one, otherwise 1.
            """)

    @Argument(help: ArgumentHelp("The output directory.", valueName: "directory"), completion: .directory)
    var folder: String = "interlock"

    @Flag(help: "Overwrite existing files.")
    var force: Bool = false

    @Option(help: "Name of the policy. The names of its PriceBooks and roles begin with it.")
    var name: String = "starter"

    @Option(
        help: ArgumentHelp("Include only this group, by its name in interlock scan. Repeatable.", valueName: "name"))
    var group: [String] = []

    @Option(
        help: ArgumentHelp(
            "The size of the pool for a NodePool, such as gpu=16. Default: the size that its limits allow. Repeatable.",
            valueName: "name=size"))
    var size: [SizeArgument] = []

    @Option(help: ArgumentHelp("Name of the AgentConfig.", valueName: "name"))
    var agent: String = "assistant"

    @Option(
        help: ArgumentHelp(
            "A user who acts as the agent, such as system:serviceaccount:ai-agents:agent-bot. Repeatable.",
            valueName: "name"))
    var agentUser: [String] = []

    @Option(
        help: ArgumentHelp("A group of agents. Default: those of the installation. Repeatable.", valueName: "group"))
    var agentGroup: [String] = []

    @Option(
        help: ArgumentHelp(
            "A user who can approve. Default: you, if no approver is specified. Repeatable.", valueName: "name"))
    var approverUser: [String] = []

    @Option(help: ArgumentHelp("A group whose members can approve. Repeatable.", valueName: "group"))
    var approverGroup: [String] = []

    @Option(
        help: ArgumentHelp("The monthly budget. Default: about twice the current cost.", valueName: "amount"),
        transform: AmountArgument.init(explaining:))
    var monthlyBudget: AmountArgument?

    @Option(
        help: ArgumentHelp(
            "A change that adds more than this per hour requires approval. Default: a tenth of the cost of the cheapest pool.",
            valueName: "amount"), transform: AmountArgument.init(explaining:))
    var approvalAbove: AmountArgument?

    @OptionGroup var scanning: ScanOptions
    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        guard !folder.isEmpty else {
            throw ValidationError("the directory must not be empty; use . for the current directory")
        }
        if (agentUser + agentGroup + approverUser + approverGroup).contains(where: \.isEmpty) {
            throw ValidationError("the name of a user or group must not be empty")
        }
    }

    func run() async throws {
        try await connection.withSession { session in
            var settings = StarterSettings(namespace: session.namespace)
            (settings.name, settings.groups) = (name, group)
            settings.sizes = Dictionary(size.map { ($0.name, $0.size) }) { _, last in last }
            (settings.agent, settings.agentUsers, settings.agentGroups) = (agent, agentUser, agentGroup)
            (settings.approverUsers, settings.approverGroups) = (approverUser, approverGroup)
            (settings.monthlyBudget, settings.approvalAbove) = (monthlyBudget?.amount, approvalAbove?.amount)
            try settings.validate()
            let scan = try await scanning.scan(session)
            let cluster = try await StarterCluster(reading: session, namespace: settings.namespace)
            output.messages.progress("Sizing and pricing the pools…")
            defer { output.messages.clearProgress() }
            let starter = try Starter(scan, in: cluster, settings: settings)
            let folder = StarterFolder(folder)
            let report = StarterReport(starter, in: folder, staleFiles: try folder.write(starter, replacing: force))
            output.messages.clearProgress()
            switch output.output {
            case .json, .yaml: output.write(report.json)
            case .text: report.lines(output.terminal).forEach { output.terminal.line($0) }
            }
            if starter.isEmpty, starter.hasOmissions || scan.mayLackGroups {
                throw CommandExit(code: .error, message: nil)
            }
        }
    }
}

/// `name=16`.
struct SizeArgument: ExpressibleByArgument, Sendable {
    let name: String
    let size: Int

    init?(argument: String) {
        let parts = argument.split(separator: "=", omittingEmptySubsequences: false)
        guard parts.count == 2, let size = Int(parts[1]), size >= 0 else { return nil }
        (name, self.size) = (String(parts[0]), size)
    }
}

/// Money from 0, without a currency.
struct AmountArgument: Sendable {
    let amount: Money

    init(explaining argument: String) throws {
        guard let amount = Money(parsing: argument), amount >= .zero else {
            throw ValidationError("use \(Money.form), and not negative")
        }
        self.amount = amount
    }
}
