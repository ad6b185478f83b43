import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import YAML

struct OnboardCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "onboard",
        abstract: "Print the service account, roles, AgentConfig and starter policy for an agent.",
        discussion: """
            The agent can then use kubectl or Helm in one namespace, and Interlock checks each of its writes. The \
            policy starts in Audit mode. The command does not need a cluster: review the output, then commit or apply \
            it.

              interlock agent onboard sre-bot -n shop --helm > sre-bot.yaml
            """)

    @Argument(help: ArgumentHelp("Name of the agent.", valueName: "name"))
    var name: String

    @Option(
        name: [.customShort("n"), .long], help: ArgumentHelp("Namespace in which the agent works.", valueName: "name"))
    var namespace: String

    @Option(
        help: ArgumentHelp("An existing user in an agent group, instead of a new service account.", valueName: "name"))
    var user: String?

    @Option(
        help: ArgumentHelp("Namespace of the service account. All its service accounts are agents.", valueName: "name"))
    var accountNamespace: String = AgentOnboarding.defaultAccountNamespace

    @Option(help: ArgumentHelp("Namespace of the controller.", valueName: "name"))
    var controllerNamespace: String = Manifests.defaultNamespace

    @Option(
        name: .customLong("max-gpus"),
        help: ArgumentHelp("Maximum number of GPUs for the workloads in the namespace.", valueName: "count"))
    var maxGPUs: Int?

    @Flag(help: "Enforce the policy from the start, instead of auditing.")
    var enforce: Bool = false

    @Flag(help: "Allow the agent to use Helm. It can then read the Secrets in the namespace.")
    var helm: Bool = false

    @Flag(help: "Allow the agent to cordon nodes.")
    var cordon: Bool = false

    func run() throws {
        var agent = AgentOnboarding(name: name, namespace: namespace)
        (agent.user, agent.accountNamespace, agent.controllerNamespace) = (user, accountNamespace, controllerNamespace)
        (agent.enforces, agent.usesHelm, agent.cordons, agent.maxGPUs) = (enforce, helm, cordon, maxGPUs)
        print(try agent.manifests(), terminator: "")
        guard let group = agent.group else { return }
        let install =
            "install --apply --guard-writes --agent-group \(AdmissionManifests.agentGroup) --agent-group \(group)"
        Terminal.writeError(
            """
            Next:
              1. Run this once per cluster, and include any agent groups that you already have:
                 \(Invocation.command(install))
              2. Apply these manifests.
              3. \(Invocation.command("agent kubeconfig \(name) -n \(namespace)")) > \(name).kubeconfig
            """)
    }
}

struct KubeconfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "kubeconfig",
        abstract: "Print a short-lived kubeconfig for an agent.",
        discussion: """
            Requests a token for the service account in spec.users of the AgentConfig. The command fails if Interlock \
            does not check the writes of that account.

              interlock agent kubeconfig sre-bot -n shop > sre-bot.kubeconfig
            """)

    @OptionGroup var agent: AgentArgument

    @Option(
        help: ArgumentHelp(
            "How long the token is valid, at least 10m. The API server may shorten it.", valueName: "duration"))
    var duration: DurationArgument = DurationArgument(.hours(1))

    @Flag(help: "Print the kubeconfig even if Interlock does not check the agent's direct writes.")
    var unguarded: Bool = false

    @OptionGroup var connection: ConnectionOptions

    func validate() throws {
        if duration.duration < .seconds(600) { throw ValidationError("--duration must be at least 10m") }
    }

    func run() async throws {
        try await connection.withObject(agent.address.withoutGuessing) { session, reference in
            let (kubeconfig, expires) = try await session.kubeconfig(
                ofAgent: reference.name, lasting: duration.duration, allowsUnguarded: unguarded)
            print(kubeconfig.yaml(), terminator: "")
            Terminal.writeError("The token expires at \(printable(expires)).")
        }
    }
}

struct InstructionsCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "instructions",
        abstract: "Print short instructions for a coding agent that works on a guarded cluster.",
        discussion: """
            The instructions are optional, because each denial tells the agent what to do.

              interlock agent instructions >> AGENTS.md
            """)

    func run() throws { print(try EmbeddedFiles.text(of: "examples/agents/AGENTS.md"), terminator: "") }
}
