import ArgumentParser
import Controllers
import InterlockCheck
import InterlockClient
import InterlockReports
import JSON
import KubeCore
import KubeRuntime

struct PlanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "plan",
        abstract: "Show what a manifest would change and cost, and who must approve it.",
        discussion: """
            The API server works out the result by a dry run. The verdict is the same as the controller's. The command writes \
            nothing.

              interlock plan -f examples/story/09-task-triple-h100.yaml --as-user agent-bot --as-group ai-agents

            Workloads of the kinds that a policy names, such as the output of helm template, are planned as a task that applies \
            them would be.

            You need the ClusterRoles interlock-viewer and interlock-editor in the namespace, and interlock-reader for the cluster. \
            Agents may not write pools, but can use interlock check --kubeconfig.

            For files with GuardPolicies and no tasks, pools or agents, it shows what these policies would stop with \
            enforcement: Enforce: pools and agents that are out of bounds, waiting and recent changes, and what Interlock would \
            do by itself. This needs the three roles for the whole cluster.

              interlock plan -f interlock/policy.yaml --since 30d

            Exit codes: 0 admitted without approval, 1 error, 2 approval needed, 3 denied or held. For several objects, the \
            highest. For an enforced policy: 2 if a waiting change would need its approval, 3 if it would deny one, finds \
            something out of bounds, or would act at once.
            """)

    @Option(
        name: [.customShort("f"), .customLong("filename")],
        help: ArgumentHelp("YAML or JSON files, folders, or - for standard input.", valueName: "path"))
    var named: [String] = []

    @Argument(help: ArgumentHelp("The same as -f.", valueName: "path"), completion: .file())
    var paths: [String] = []

    private var files: [String] { named + paths }

    @Option(
        name: .customLong("as-user"),
        help: ArgumentHelp(
            "Plan as if this user asked, such as the user of an agent. Default: you.", valueName: "name"))
    var user: String?

    @Option(
        name: .customLong("as-group"),
        help: ArgumentHelp("A group of this user. Repeatable.", valueName: "name"))
    var groups: [String] = []

    @Option(
        help: ArgumentHelp(
            "For policies: judge the changes since this time, or this long ago. Default: 7d.", valueName: "time"))
    var since: SinceArgument?

    @OptionGroup var agents: AgentGroupOptions
    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func validate() throws {
        if files.isEmpty { throw ValidationError("there is nothing to plan: name a file or folder") }
    }

    func run() async throws {
        let input = try PlanFiles(reading: files)
        let messages = Terminal.standardError(environment: ConnectionOptions.environment)
        for note in input.notes { messages.line(printable(note)) }
        if !input.policies.isEmpty { return try await planPolicies(of: input, messages: messages) }
        guard !input.objects.isEmpty || !input.others.isEmpty else {
            let names = files.map(InputFiles.name(of:)).joined(separator: ", ")
            throw CommandExit.error(
                "there is no AgentTask, GPUNodePool, AgentConfig, GuardPolicy or workload in \(printable(names))")
        }
        try await connection.withSession { session in
            let requester: PlanPreviewer.Requester =
                if let user { .other(user, groups: groups) } else { .caller(try await session.caller().user) }
            var previews = try await input.workloadPreviews(in: session, for: requester, at: .systemNow()) {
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
            throw CommandExit.error("--as-user and --as-group have no meaning for policies; leave them out")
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
