import ArgumentParser
import InterlockCheck
import InterlockClient
import InterlockPlan
import InterlockReports
import KubeRuntime

struct CheckCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "check",
        abstract: "Check manifests and Terraform plans against policies.",
        discussion: """
            Applies the same rules as the controller, in CI or before a commit, and lists the matching rules and \
            required approvers. Without a cluster or --base, every object is treated as new. The command changes \
            nothing.

              interlock check deploy/ --policy policies/
              interlock check deploy/ --base ../main/deploy/ --policy policies/ -o markdown
              interlock check -f nodepools/ --policy policies/ --region us-east-1
              kustomize build overlays/prod | interlock check -f - --policy policies/
              terraform show -json plan.tfplan | interlock check --terraform - --policy policies/ --namespace-label env=prod
              interlock check --terraform plan.json --source . --policy policies/ -o sarif > interlock.sarif
              interlock check -f deploy/ --kubeconfig ~/.kube/config -o sarif > interlock.sarif

            GuardPolicies, PriceBooks and Namespaces take effect in whichever file they appear. A Karpenter NodePool \
            is evaluated at the worst case that its limits allow. A workload of a kind that a policy lists is \
            evaluated as a task that applies it; if it has no namespace, use -n. Other objects are skipped. If a rule needs an unknown value, such as \
            a value that Terraform knows only after apply or a target that is not in any file, the change is denied. \
            With --allow-unknown, it causes a warning instead.

            Exit codes: 0 allowed, 1 invalid input, 2 approval needed, 3 denied. If several apply, the first of 1, 3 and 2.
            """)

    @Argument(help: ArgumentHelp("Files or directories to check, as with -f.", valueName: "path"))
    var paths: [String] = []

    @Option(
        name: [.customShort("f"), .customLong("filename")],
        help: ArgumentHelp(
            "A YAML or JSON file, a directory (read recursively), or - for standard input.", valueName: "path"))
    var files: [String] = []

    @Option(
        name: .long, parsing: .upToNextOption,
        help: ArgumentHelp("Files or directories with policies, prices and namespaces.", valueName: "path"))
    var policy: [String] = []

    @Option(
        help: ArgumentHelp(
            "The same files before the change, such as on the base branch of a pull request. Repeatable.",
            discussion:
                "Their objects are treated as admitted. Only differences are checked, and missing objects are treated as deleted.",
            valueName: "path"))
    var base: [String] = []

    @Option(
        help: ArgumentHelp(
            "A Terraform plan from terraform show -json, or - for standard input.", valueName: "plan.json"))
    var terraform: [String] = []

    @Option(
        help: ArgumentHelp(
            "The directory of the plan's root module. Findings then include the file and line.",
            valueName: "directory"))
    var source: String?

    @OptionGroup(title: "Cluster") var connection: ConnectionOptions

    @Option(
        name: .customLong("namespace-label"),
        help: ArgumentHelp(
            "A label of the namespace (-n, or default), if no file defines the namespace. Repeatable.",
            valueName: "key=value"))
    var namespaceLabels: [LabelArgument] = []

    @Option(help: ArgumentHelp("The region of Karpenter NodePools that specify no zone or region.", valueName: "name"))
    var region: String?

    @Option(
        name: .customLong("as-user"),
        help: ArgumentHelp(
            "The user who requests the change.",
            discussion: "Without it, policies that select users match every change.",
            valueName: "name"))
    var user: String?

    @Option(
        name: .customLong("as-group"),
        help: ArgumentHelp("A group of this user. Repeatable.", valueName: "name"))
    var groups: [String] = []

    @Option(
        help: ArgumentHelp(
            "The time at which to evaluate freezes, such as 2026-12-28T09:00:00Z. Default: now.", valueName: "time"))
    var now: TimeArgument?

    @Flag(
        inversion: .prefixedNo, exclusivity: .exclusive,
        help: ArgumentHelp(
            "Deny if a rule needs an unknown value. --allow-unknown is the same as --no-fail-on-unknown."))
    var failOnUnknown = true

    @Flag(name: .customLong("allow-unknown"), help: "Only warn if a rule needs an unknown value.")
    var allowUnknown = false

    @Flag(
        name: .customLong("fail-on-unread"),
        help: "Deny resources that may add GPU nodes but that no rule can check. By default, they cause a warning.")
    var failOnUnread = false

    @Option(name: [.customShort("o"), .long], help: "Output format.")
    var output = CheckFormat.text

    @Option(
        help: ArgumentHelp(
            "Maximum size of -o markdown in bytes, or 0 for no limit. The comment notes what it omits.",
            valueName: "bytes"
        ))
    var commentSize = CheckComment.usualBytes

    private var subjects: [String] { files + paths }

    func validate() throws {
        if subjects.isEmpty, policy.isEmpty, terraform.isEmpty {
            throw ValidationError("there is nothing to check: specify files with -f, or a plan with --terraform")
        }
        if source != nil, terraform.isEmpty {
            throw ValidationError("--source requires --terraform")
        }
        if region?.isEmpty == true { throw ValidationError("--region requires a name, such as us-east-1") }
        if !base.isEmpty, subjects.isEmpty {
            throw ValidationError("--base requires the changed files; specify them with -f")
        }
        if !base.isEmpty, connection.namesCluster {
            throw ValidationError("--base and the cluster both provide the current state; use only one of them")
        }
        guard commentSize == 0 || commentSize >= CheckComment.leastBytes else {
            throw ValidationError("--comment-size must be 0, or at least \(CheckComment.leastBytes)")
        }
        if (subjects + base + policy + terraform).count(where: { $0 == "-" }) > 1 {
            throw ValidationError("standard input can be read only once, so use - only once")
        }
    }

    func run() async throws {
        let input = try CheckInput(files: subjects, policies: policy, plans: terraform, source: source, base: base)
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        if subjects.isEmpty, terraform.isEmpty, policy.count > 1 {
            Terminal.writeError(
                "interlock: warning: --policy takes every path after it, so no change is checked; specify the changed files with -f"
            )
        }
        let report = try await connection.report(on: input, settings: settings)
        switch output {
        case .text: CheckText(terminal: terminal, texts: input.texts).lines(of: report).forEach { terminal.line($0) }
        case .json: print(DocumentText.of(CheckDocument.json(report)))
        case .yaml: print(DocumentText.yaml(of: CheckDocument.json(report)))
        case .markdown: print(CheckComment.text(report, limit: commentSize == 0 ? nil : commentSize))
        case .sarif: print(DocumentText.of(SARIFDocument.json(report)))
        case .junit: print(JUnitDocument.text(report))
        }
        if let code = report.exitCode { throw CommandExit(code: code, message: nil) }
    }

    private func settings(namespace: String, isLive: Bool) -> CheckSettings {
        var settings = CheckSettings(
            namespace: namespace,
            namespaceLabels: namespaceLabels.isEmpty
                ? nil : Dictionary(namespaceLabels.map { ($0.key, $0.value) }) { _, last in last },
            region: region, requester: user, groups: groups.isEmpty ? nil : groups, now: now?.time ?? .systemNow(),
            allowsUnknown: allowUnknown || !failOnUnknown, failsOnUnread: failOnUnread, allowsNoPrices: !isLive)
        settings.explains = !base.isEmpty || [.json, .yaml, .markdown].contains(output)
        return settings
    }
}

extension ConnectionOptions {
    /// Checks use a cluster only if the user names one.
    var namesCluster: Bool { kubeconfig != nil || context != nil }

    func report(on input: CheckInput, settings: (_ namespace: String, _ isLive: Bool) -> CheckSettings) async throws
        -> CheckReport
    {
        func completed(_ settings: CheckSettings) -> CheckSettings {
            var settings = settings
            settings.isNamespaceAssumed = namespace == nil
            return settings
        }
        guard namesCluster else {
            let namespace = namespace ?? "default"
            return input.report(
                input.manifests(defaultNamespace: namespace), live: nil, settings: completed(settings(namespace, false))
            )
        }
        var report = CheckReport()
        try await withSession { session in
            let set = input.manifests(defaultNamespace: session.namespace)
            let live = try await LiveSide.read(session, for: set)
            if let caveat = live.caveat { Terminal.writeError("interlock: warning: \(caveat)") }
            report = input.report(set, live: live, settings: completed(settings(session.namespace, true)))
        }
        return report
    }
}

/// The output formats of `check`.
enum CheckFormat: String, ExpressibleByArgument, CaseIterable {
    case text
    case json
    case yaml
    case markdown
    case sarif
    case junit
}
