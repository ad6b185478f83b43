import ArgumentParser
import Controllers
import InterlockCheck
import InterlockClient
import InterlockPlan
import InterlockReports
import JSON
import KubeCore
import KubeRuntime

struct PlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Show what a policy would stop, or what a manifest would change.",
        discussion: """
            The API server computes the result in a dry run, and the verdict is the same as the controller's. The \
            command changes nothing.

              interlock plan -f examples/story/09-task-triple-h100.yaml --as-user agent-bot --as-group ai-agents

            Workloads of the kinds that a policy lists, such as the output of helm template, are planned as a task \
            that applies them.

            You need the ClusterRoles interlock-viewer and interlock-editor in the namespace, and interlock-reader for the cluster. \
            Agents cannot write pools, but they can use interlock check --kubeconfig.

            If the files contain GuardPolicies but no tasks, pools or agents, the command shows the effect of these \
            policies with enforcement: Enforce: the pools and agents that are out of bounds, the pending and recorded \
            changes that they would stop, and the actions that Interlock would take automatically. This requires all \
            three roles cluster-wide.

              interlock plan -f interlock/policy.yaml --since 30d

            Exit codes: 0 admitted without approval, 1 error, 2 approval needed, 3 denied or held. For several \
            objects, the highest code applies. For an enforced policy: 2 if it would require approval for a pending \
            change, and 3 if it would deny one, finds an object out of bounds, or would take action immediately.
            """)

    @Option(
        name: [.customShort("f"), .customLong("filename")],
        help: ArgumentHelp("YAML or JSON files, directories, or - for standard input.", valueName: "path"))
    var named: [String] = []

    @Argument(help: ArgumentHelp("The same as -f.", valueName: "path"), completion: .file())
    var paths: [String] = []

    private var files: [String] { named + paths }

    @Option(
        name: .customLong("as-user"),
        help: ArgumentHelp(
            "Plan as if this user requested the change, such as an agent's user. Default: you.", valueName: "name"))
    var user: String?

    @Option(
        name: .customLong("as-group"),
        help: ArgumentHelp("A group of this user. Repeatable.", valueName: "name"))
    var groups: [String] = []

    @Option(
        help: ArgumentHelp(
            "For policies: evaluate the changes since this time or duration ago. Default: 7d.", valueName: "time"))
    var since: SinceArgument?

    @OptionGroup var agents: AgentGroupOptions
    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        if files.isEmpty { throw ValidationError("there is nothing to plan: specify a file or directory") }
    }

    func run() async throws {
        let input = try PlanFiles(reading: files)
        let messages = Terminal.standardError(environment: ConnectionOptions.environment)
        for note in input.notes { messages.line(printable(note)) }
        if !input.policies.isEmpty { return try await planPolicies(of: input, messages: messages) }
        guard !input.objects.isEmpty || !input.others.isEmpty else {
            let names = files.map(UserFile.name(of:)).joined(separator: ", ")
            throw CommandExit.error(
                "there is no AgentTask, GPUNodePool, AgentConfig, GuardPolicy or workload in \(printable(names))")
        }
        try await connection.withSession { session in
            let requester: PlanPreviewer.Requester =
                if let user { .other(user, groups: groups) } else { .caller(try await session.caller().user) }
            var previews = try await input.workloadPreviews(
                in: session, isNamespaceAssumed: connection.namespace == nil, for: requester, at: .systemNow()
            ) {
                messages.line(printable($0))
            }
            if !input.objects.isEmpty {
                previews += try await input.previews(
                    in: session, for: requester, expecting: agents.expectedAdmission(in:),
                    onCaveat: { Terminal.writeError("interlock: warning: \($0)") })
            }
            switch output.output {
            case .json, .yaml: output.write(.array(previews.map(PlanDocument.json)))
            case .text:
                let terminal = output.terminal
                for preview in previews { PlanDocument.lines(preview, terminal).forEach { terminal.line($0) } }
            }
            if let code = previews.compactMap(PlanDocument.exitCode).max(by: { $0.rawValue < $1.rawValue }) {
                throw CommandExit(code: code, message: nil)
            }
        }
    }

    private func planPolicies(of input: PlanFiles, messages: Terminal) async throws {
        guard user == nil, groups.isEmpty else {
            throw CommandExit.error("--as-user and --as-group do not apply to policies; omit them")
        }
        try await connection.withSession { session in
            defer { messages.clearProgress() }
            let previews = try await input.policyPreviews(
                in: session, since: since?.time ?? Timestamp.systemNow() + .seconds(-7 * 86_400),
                expecting: agents.expectedAdmission(in:), progress: messages.progress)
            messages.clearProgress()
            switch output.output {
            case .json, .yaml: output.write(.array(previews.map(PolicyPlanDocument.json)))
            case .text:
                let terminal = output.terminal
                for preview in previews { PolicyPlanReport(preview, on: terminal).lines.forEach { terminal.line($0) } }
            }
            if let code = previews.compactMap(PolicyPlanDocument.exitCode).max(by: { $0.rawValue < $1.rawValue }) {
                throw CommandExit(code: code, message: nil)
            }
        }
    }
}
