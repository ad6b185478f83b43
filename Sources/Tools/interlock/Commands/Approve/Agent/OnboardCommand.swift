import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports
import JSON
import KubeClient
import KubeCore
import Text
import YAML

struct OnboardCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "onboard",
        abstract: "Print the service account, roles, AgentConfig and starter policy for an agent.",
        discussion: """
            The agent can then use kubectl or Helm in its namespaces, and Interlock checks each of its writes. The \
            policy starts in Audit mode. Review the output, then commit or apply it. The command needs a cluster only \
            to find the namespaces of a selector.

              interlock agent onboard sre-bot -n shop --helm > sre-bot.yaml
              interlock agent onboard sre-bot -n shop -n billing > sre-bot.yaml
              interlock agent onboard sre-bot -l env=dev > sre-bot.yaml
            """)

    @Argument(help: ArgumentHelp("Name of the agent.", valueName: "name"))
    var name: String

    @Option(
        name: [.customShort("n"), .long],
        help: ArgumentHelp("Namespace in which the agent works. Repeatable.", valueName: "name"))
    var namespace: [String] = []

    @Option(
        name: [.customShort("l"), .long],
        help: ArgumentHelp(
            "Label of the namespaces in which the agent works. Repeatable.",
            discussion: "The output has role bindings for the namespaces that match now, or for those in --namespace.",
            valueName: "key=value"))
    var selector: [LabelArgument] = []

    @Option(help: ArgumentHelp("Kubeconfig file, for --selector.", valueName: "file"))
    var kubeconfig: String?

    @Option(
        help: ArgumentHelp("An existing user, instead of a new service account.", valueName: "name"))
    var user: String?

    @Option(
        help: ArgumentHelp("Namespace of the service account. All its service accounts are agents.", valueName: "name"))
    var accountNamespace: String = AgentOnboarding.defaultAccountNamespace

    @Option(help: ArgumentHelp("Namespace of the controller.", valueName: "name"))
    var controllerNamespace: String = Manifests.defaultNamespace

    @Option(
        name: .customLong("max-gpus"),
        help: ArgumentHelp(
            "Maximum number of GPUs for the workloads in all its namespaces together.", valueName: "count"))
    var maxGPUs: Int?

    @Flag(help: "Enforce the policy from the start, instead of auditing.")
    var enforce: Bool = false

    @Flag(help: "Start without allowed actions, to draft them from an audit with interlock policy suggest.")
    var allowNothing: Bool = false

    @Flag(help: "Allow the agent to use Helm. It can then read the Secrets in the namespace.")
    var helm: Bool = false

    @Flag(
        help: "Allow the agent to create volumes, JobSets, and Ray and Kubeflow jobs, with approval or under a grant.")
    var training: Bool = false

    @Flag(help: "Allow the agent to cordon nodes.")
    var cordon: Bool = false

    @Flag(
        help:
            "Give the controller no write access to the agent's objects. Direct writes and grants work, but tasks cannot change them."
    )
    var directOnly: Bool = false

    func validate() throws {
        if namespace.isEmpty, selector.isEmpty { throw ValidationError("specify --namespace or --selector") }
        if selector.contains(where: { $0.key.hasSuffix("!") || $0.value.contains(/[=,]/) }) {
            throw ValidationError("--selector takes one key=value; for other selectors, edit the output")
        }
    }

    private func namespaces(labelled labels: [String: String]) async throws -> [String] {
        guard namespace.isEmpty else {
            return Set(
                namespace.flatMap { $0.split(separator: ",", omittingEmptySubsequences: false) }.map(String.init)
            ).sorted()
        }
        let text: String = labels.map { "\($0.key)=\($0.value)" }.sorted().joined(separator: ",")
        let connection = try ConnectionOptions.parse(kubeconfig.map { ["--kubeconfig", $0] } ?? [])
        var found: [String] = []
        try await connection.withSession { session in
            found = try await session.client.listAll(.namespace, options: ListOptions(labelSelector: text)).objects.map
            { $0[path: "metadata", "name"]?.stringValue ?? "" }
        }
        guard !found.isEmpty else { throw CommandExit.error("no namespace has the labels \(printable(text))") }
        return found.sorted()
    }

    func run() async throws {
        let labels = Dictionary(selector.map { ($0.key, $0.value) }) { _, last in last }
        var agent = AgentOnboarding(name: name, namespaces: try await namespaces(labelled: labels))
        agent.selector = labels
        (agent.allowsNothing, agent.trains, agent.isDirectOnly) = (allowNothing, training, directOnly)
        (agent.user, agent.accountNamespace, agent.controllerNamespace) = (user, accountNamespace, controllerNamespace)
        (agent.enforces, agent.usesHelm, agent.cordons, agent.maxGPUs) = (enforce, helm, cordon, maxGPUs)
        print(try agent.manifests(), terminator: "")
        if !namespace.isEmpty, !selector.isEmpty {
            Terminal.writeError(
                "Writes in a namespace of --namespace are denied until it has the labels of --selector.")
        }
        if agent.isShared {
            Terminal.writeError(
                "This shared AgentConfig replaces any that its user has in a single namespace, so include those namespaces."
            )
        }
        guard let group = agent.group else {
            let install: String = "install --apply --guard-writes --agent-user \(ShellText.word(user ?? ""))"
            return Terminal.writeError(
                "Unless the user is in an agent group, add it to agentUsers of the chart. Without Helm, run this instead, with any agent users that you already have:\n  \(Invocation.command(install))"
            )
        }
        let install =
            "install --apply --guard-writes --agent-group \(AdmissionManifests.agentGroup) --agent-group \(group)"
        Terminal.writeError(
            """
            Next:
              1. Check that the chart has guardWrites, and \(group) in agentGroups.
                 Without Helm, run this once per cluster, with any agent groups that you already have:
                 \(Invocation.command(install))
              2. Apply these manifests.
              3. \(Invocation.command("agent kubeconfig \(name) -n \(agent.namespaces[0])")) > \(name).kubeconfig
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
        let namespace: String? = try agent.address.namespace(besides: connection.namespace)
        // A shared agent has no AgentConfig in the namespaces in which it works, so it cannot be located there.
        try await connection.withSession { session in
            let (kubeconfig, expires) = try await session.inNamespace(namespace ?? session.namespace).kubeconfig(
                ofAgent: agent.name, lasting: duration.duration, allowsUnguarded: unguarded)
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
