import ArgumentParser
import Gate
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore
import KubeRuntime
import Text

struct GrantCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "grant", abstract: "Request, list and revoke grants of time and money.",
        discussion: """
            A grant lets an agent create, change, enter and delete its own workloads without further approvals, until \
            its time or its money ends. Interlock then stops these workloads.
            """, subcommands: [GrantRequestCommand.self, GrantListCommand.self, GrantRevokeCommand.self])
}

struct GrantRequestCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "request", abstract: "Request a grant as an agent.",
        discussion: """
            Creates an AgentTask, which is approved like any other. The exit codes are the same as for interlock wait.

              interlock grant request -n lab --for 12h --gpus 16 --budget 300 -m "Learning rate sweep" --wait 30m
              interlock grant request -n lab --for 2h --action Restart --secret wandb -m "Debug the loader"
            """)

    @Option(
        name: .customLong("for"),
        help: ArgumentHelp("How long the grant lasts after its admission.", valueName: "duration"),
        transform: DurationArgument.init(explaining:))
    var duration: DurationArgument

    @Option(help: ArgumentHelp("GPUs that your workloads may have at a time.", valueName: "count"))
    var gpus: Int = 0

    @Option(
        help: ArgumentHelp("What these GPUs may cost in total. Required with --gpus.", valueName: "amount"),
        transform: AmountArgument.init(explaining:))
    var budget: AmountArgument?

    @Option(
        help: ArgumentHelp(
            "CPUs that your workloads may request at a time. Default: 32 per GPU, and at least 64.", valueName: "count")
    )
    var cpus: Int?

    @Option(
        name: .customLong("service-account"),
        help: ArgumentHelp("A service account that your pods may use. Repeatable.", valueName: "name"))
    var serviceAccounts: [String] = []

    @Option(
        name: .customLong("secret"),
        help: ArgumentHelp("An existing Secret that your pods may use. Repeatable.", valueName: "name"))
    var secrets: [String] = []

    @Option(
        name: .customLong("volume"),
        help: ArgumentHelp("A PersistentVolumeClaim that your pods may mount. Repeatable.", valueName: "name"))
    var volumes: [String] = []

    @Option(
        name: .customLong("action"),
        help: ArgumentHelp("A routine action on the objects of others, such as Restart. Repeatable.", valueName: "name")
    )
    var actions: [String] = []

    @Option(help: ArgumentHelp("The most replicas that you may set. Required with --action Scale.", valueName: "count"))
    var maxReplicas: Int?

    @Flag(help: "Ask only for these actions, and for no workloads of your own.")
    var actionsOnly: Bool = false

    @Option(
        name: [.customShort("m"), .long],
        help: ArgumentHelp("Purpose of the work, for the approvers.", valueName: "text"))
    var message: String

    @Option(
        help: ArgumentHelp(
            "Ask for these terms for a grant that you have.",
            discussion: "The time starts again. The budget includes what is already spent.",
            valueName: "grant"))
    var extend: String?

    @Option(
        help: ArgumentHelp(
            "The agent's AgentConfig. Default: the AgentConfig that lists you as a user.", valueName: "name"))
    var agent: String?

    @Option(
        help: ArgumentHelp("Wait this long for the approval, such as 30m.", valueName: "duration"),
        transform: DurationArgument.init(explaining:))
    var wait: DurationArgument?

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        if message.isEmpty || message.count > 1_024 {
            throw ValidationError("--message must have 1 to 1024 characters")
        }
    }

    func run() async throws {
        let grant: Grant = try terms()
        try await connection.withSession { session in
            if let extend {
                try await session.extendGrant(extend, to: grant, because: message)
                return try await output.follow(extend, for: wait, in: session)
            }
            var spec = AgentTaskSpec()
            (spec.objective, spec.justification, spec.grant) = (message, message, grant)
            spec.agent = if let agent { agent } else { try await session.ownAgent() }
            try await output.follow(try await session.submit(spec), for: wait, in: session)
        }
    }

    private func terms() throws -> Grant {
        var grant = Grant(lasting: duration.length, gpus: gpus, budget: budget?.amount)
        (grant.cpus, grant.serviceAccounts, grant.secrets, grant.volumes) = (cpus, serviceAccounts, secrets, volumes)
        grant.actions = try actions.map { name in
            guard let action = Grant.possibleActions.first(where: { $0.rawValue == name }) else {
                throw CommandExit.error(
                    "--action must be one of \(Grant.possibleActions.map(\.rawValue).joined(separator: ", "))")
            }
            return action
        }
        (grant.maxReplicas, grant.isActionsOnly) = (maxReplicas, actionsOnly ? true : nil)
        if actionsOnly, actions.isEmpty { throw CommandExit.error("--actions-only needs at least one --action") }
        if let problem = grant.problem { throw CommandExit.error(problem) }
        return grant
    }
}

struct GrantListCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "list", abstract: "Show what is left of each grant, and what the ended ones cost.",
        discussion: """
              interlock grant list -n lab
              interlock grant list -A -o json
            """)

    @Flag(name: [.customShort("A"), .long], help: "List the grants of all namespaces that you can read.")
    var allNamespaces: Bool = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        try await connection.withSession { session in
            let scope = try await PendingScope(of: allNamespaces ? session.inNamespace("") : session)
            let report = GrantReport(try await session.grants(in: scope.namespaces), at: .systemNow())
            guard output.output == .text else {
                return report.document.write(asYAML: output.output == .yaml, to: output.terminal)
            }
            output.terminal.lines(
                report.lines(on: output.terminal) + [scope.limit.map { "Searched \($0)." }].compactMap(\.self))
        }
    }
}

struct GrantRevokeCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "revoke", abstract: "End a grant now, and stop its workloads.",
        discussion: """
            An approver can revoke any grant, and an agent can return its own. Jobs are suspended, Deployments and \
            StatefulSets are scaled to zero, and bare pods are deleted. Volumes stay, unless they are ephemeral.

              interlock grant revoke researcher-x7k2p -n lab -m "wrong data set"
            """)

    @OptionGroup var target: ObjectArguments

    @Option(
        name: [.customShort("m"), .long],
        help: ArgumentHelp("The reason, which is recorded with an approver's decision.", valueName: "text"))
    var message: String = "revoked"

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        try await connection.withObject(try target.address().withoutGuessing) { session, reference in
            let stopped: GrantStatus? = try await output.whileShowing("Waiting for the controller…") {
                try await session.revokeGrant(reference.name, because: message, limit: .seconds(20))
            }
            guard let stopped else {
                throw CommandExit.error(
                    "the revocation is written, but the controller has not confirmed it; see \(Invocation.command("status"))"
                )
            }
            guard output.output == .text else { return output.write(stopped.document(at: .systemNow())) }
            output.terminal.lines(
                output.terminal.paragraph("Grant \(reference.name): \(stopped.summary(at: .systemNow()))."))
        }
    }
}
