import ArgumentParser
import InterlockAPI
import InterlockClient
import InterlockReports

struct InstallCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "install",
        abstract: "Print or apply Interlock's manifests.",
        discussion: """
            Prints YAML for kubectl or a Git repository: CustomResourceDefinitions, roles, admission policies and the \
            controller's Deployment. The admission policies make the API server prove who requested, edited and \
            approved each change.

            --apply uses server-side apply after a dry run, and waits until the API server serves the CRDs and \
            enforces the policies. Before Kubernetes 1.36, it installs a webhook instead of the mutating policy. \
            Printed manifests target 1.36; for earlier versions, print them with --without-mutation and add the \
            output of --webhook.

              interlock install | kubectl apply --server-side -f -
              interlock install --apply --agent-group ai-agents --agent-group system:serviceaccounts:ai-agents
              interlock install --crds > manifests/crds/interlock.dev.yaml
            """)

    @Flag(help: "Include only the CustomResourceDefinitions.")
    var crds = false

    @Flag(
        help: ArgumentHelp(
            "Include only the mutating webhook, for clusters without MutatingAdmissionPolicy.",
            discussion: "The controller generates and renews its certificate."))
    var webhook = false

    @Flag(help: "Apply the manifests to the cluster instead of printing them.")
    var apply = false

    @Option(
        help: ArgumentHelp(
            "Group whose members are agents. Repeatable.",
            discussion: """
                Agents can create AgentTasks, but cannot write the objects that tasks change. Default: \
                \(AdmissionManifests.agentGroup).
                """,
            valueName: "group"))
    var agentGroup: [String] = []

    @Option(
        help: ArgumentHelp(
            "User that is an agent, whatever its groups are. Repeatable.",
            discussion: "With --apply, the default is the installed setting, and '' clears it.", valueName: "user"))
    var agentUser: [String] = []

    @Flag(
        help: ArgumentHelp(
            "Omit both the MutatingAdmissionPolicy and the webhook.",
            discussion: """
                kubectl users must then write their own name into an annotation. The API server rejects a wrong name \
                with a message that contains the correct annotation. Interlock's commands set the annotation \
                automatically.
                """))
    var withoutMutation = false

    @Flag(
        inversion: .prefixedNo,
        help: ArgumentHelp(
            "Check the direct writes that agents make with kubectl, Helm or any other client.",
            discussion: """
                Installs a validating webhook for the agent groups. Agents can then write only while the controller \
                is running. With --apply, the default is the installed setting.
                """))
    var guardWrites: Bool?

    @Option(
        help: ArgumentHelp(
            "Give that webhook explicit rules instead of wildcards, for this resource. Repeatable.",
            discussion: """
                Use the form PLURAL.GROUP, or \(WebhookRules.standard) for all that the role admin can write. Writes to \
                other resources are not checked. With --apply, the default is the installed setting, and '' clears it.
                """, valueName: "resource"))
    var guardResource: [String] = []

    @Option(
        help: ArgumentHelp(
            "Namespace of the controller.",
            discussion: """
                A namespace other than \(Manifests.defaultNamespace) must already exist. With --apply, the default is the namespace of \
                the installed controller.
                """,
            valueName: "name"))
    var controllerNamespace: String?

    @Option(
        help: ArgumentHelp(
            "Image of the controller.", discussion: "With --apply, the default is the Deployment's current image.",
            valueName: "name"))
    var image: String?

    @Option(
        help: ArgumentHelp(
            "Port of the webhooks in the controller's pods.",
            discussion: "Default: 10250, or with --apply the installed port.", valueName: "port"))
    var webhookPort: Int?

    @OptionGroup var admission: AdmissionSettingOptions
    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        if agentGroup.contains(where: \.isEmpty) { throw ValidationError("--agent-group must not be empty") }
        if agentUser != [""], agentUser.contains(where: \.isEmpty) {
            throw ValidationError("--agent-user must not be empty")
        }
        for name in guardResource where guardResource != [""] {
            if let problem = WebhookRules.problem(with: name) {
                throw ValidationError("\(name.debugDescription) \(problem)")
            }
        }
        if let webhookPort, !(1_024...65_535).contains(webhookPort) || [8_080, 8_081].contains(webhookPort) {
            throw ValidationError("--webhook-port must be between 1024 and 65535, and neither 8080 nor 8081")
        }
        if crds || webhook, webhookPort != nil || !admission.settings.isEmpty {
            throw ValidationError(
                "--crds and --webhook include neither the Deployment nor the admission policies; remove the flag")
        }
        if webhook, crds || withoutMutation {
            throw ValidationError(
                "--webhook cannot be used with --crds or --without-mutation")
        }
    }

    var installation: Installation {
        var installation = Installation(
            part: crds ? .definitions : webhook ? .webhook : .all, agentGroups: agentGroup,
            hasMutation: !withoutMutation, controllerNamespace: controllerNamespace, image: image)
        installation.guardsWrites = guardWrites
        installation.agentUsers = agentUser.isEmpty ? nil : agentUser.filter { !$0.isEmpty }
        installation.guardedResources = guardResource.isEmpty ? nil : guardResource.filter { !$0.isEmpty }
        (installation.settings, installation.webhookPort) = (admission.settings, webhookPort)
        return installation
    }

    func run() async throws {
        if controllerNamespace == "" || image == "" {
            throw CommandExit.error("--controller-namespace and --image must not be empty")
        }
        guard apply else {
            let objects = try installation.printed(in: controllerNamespace ?? Manifests.defaultNamespace)
            switch output.output {
            case .text: print(crds ? Manifests.crdFile : Manifests.file(of: objects), terminator: "")
            case .json, .yaml: output.write(Manifests.list(of: objects))
            }
            return
        }
        try await connection.withSession { session in
            let objects = try await installation.apply(with: session) {
                if output.output == .text { output.terminal.line($0) }
            }
            if output.output != .text { output.write(Manifests.list(of: objects)) }
        }
    }
}
