import ArgumentParser
import Controllers
import InterlockAPI
import InterlockAgentTools
import InterlockCheck
import InterlockClient
import InterlockReports
import KubeCore

struct ProposeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "propose",
        abstract: "Ask an LLM to draft a policy-compliant change.",
        discussion: """
            The model receives the pools, prices, budgets and rules. Interlock evaluates each proposal and tells the \
            model why it would be denied. The result is a task that the policies allow, or the reason why there is \
            none. The command changes nothing unless you pass --create.

              interlock propose "checkout p95 under 800 ms" --agent slo-keeper -n checkout --model-url http://localhost:8000/v1 --model qwen
              interlock propose --task faster-checkout -n checkout    # a task with an objective and no changes

            The API key is read from OPENAI_API_KEY, and for Azure also from AZURE_OPENAI_API_KEY. Exit codes: 0 if \
            the task requires no approval, 2 if it does, 3 if no compliant change was found. With --task, the exit \
            code is also 0 if the task requires approval, so that a Job is not retried.
            """)

    @Argument(help: "The objective that the change should achieve.")
    var objective: String?

    @Option(help: ArgumentHelp("The AgentConfig that requests the change.", valueName: "name"))
    var agent: String?

    @Option(
        help: ArgumentHelp(
            "A task that has an objective but no changes. The command creates a second task with the proposed changes.",
            valueName: "name"))
    var task: String?

    @Option(
        name: .customLong("model-url"),
        help: ArgumentHelp(
            "An OpenAI-compatible server, such as http://localhost:8000/v1. Default: $OPENAI_BASE_URL.",
            valueName: "url"))
    var address: String?

    @Option(help: ArgumentHelp("The name of the model. Default: $OPENAI_MODEL.", valueName: "name"))
    var model: String?

    @Option(help: ArgumentHelp("Maximum number of model calls.", valueName: "count"))
    var maxCalls = 8

    @Option(help: ArgumentHelp("Maximum number of tokens for all calls.", valueName: "count"))
    var maxTokens = 100_000

    @Option(help: ArgumentHelp("Maximum number of tokens per response, including reasoning.", valueName: "count"))
    var maxAnswerTokens: Int = 8_192

    @Option(
        help: ArgumentHelp("Time limit for all calls. Default: 5m.", valueName: "duration"),
        transform: Self.duration)
    var maxTime: Duration?

    @Flag(help: "Create the task.")
    var create = false

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    private static func duration(_ text: String) throws -> Duration {
        guard let time = DurationString(parsing: text)?.duration, time >= .seconds(1), time <= .seconds(86_400) else {
            throw ValidationError("use a duration from 1s to 24h, such as 90s or 10m")
        }
        return time
    }

    func validate() throws {
        guard maxCalls > 0, maxTokens > 0, maxAnswerTokens > 0 else {
            throw ValidationError("--max-calls, --max-tokens and --max-answer-tokens must be greater than 0")
        }
        if task == nil, objective == nil || agent == nil {
            throw ValidationError("specify an objective and --agent, or a --task that has both")
        }
        if task != nil, objective != nil || agent != nil {
            throw ValidationError("--task already provides the objective and the agent; omit the objective and --agent")
        }
    }

    func run() async throws {
        let environment = ConnectionOptions.environment
        guard let address = address ?? environment["OPENAI_BASE_URL"], let model = model ?? environment["OPENAI_MODEL"]
        else { throw CommandExit.error("specify the model with --model-url and --model") }
        let client = try ModelClient(address: address, model: model, environment: environment)
        try await connection.withSession { session in
            if let task, try await hasProposal(task, session) { return }
            let goal = try await goal(session)
            let tools = AgentTools(session: session, agent: goal.agent)
            var planner = try await ModelPlanner(for: goal, asking: client, in: session)
            (planner.limits.calls, planner.limits.tokens) = (maxCalls, maxTokens)
            planner.limits.answerTokens = maxAnswerTokens
            if let maxTime { planner.limits.time = maxTime }
            let messages = Terminal.standardError(environment: environment)
            planner.progress = { messages.progress($0) }
            // An error must not begin in the line of the progress.
            defer { messages.clearProgress() }
            let result = try await planner.run(knowing: try await tools.facts())
            messages.clearProgress()
            try await show(result, of: goal, tools)
        }
    }

    /// A Job can be started again after it has done its work.
    private func hasProposal(_ task: String, _ session: ClusterSession) async throws -> Bool {
        let name = ProposedTask.name(for: task)
        guard try await session.find(AgentTask.kind, namespace: session.namespace, name: name) != nil else {
            return false
        }
        output.messages.line(
            "\(printable(task)) already has a proposal. \(Invocation.command("why \(printable(name))")) shows its state."
        )
        return true
    }

    private func goal(_ session: ClusterSession) async throws -> ProposalGoal {
        guard let task else { return ProposalGoal(objective: objective ?? "", agent: agent ?? "") }
        guard let json = try await session.find(AgentTask.kind, namespace: session.namespace, name: task) else {
            throw CommandExit.error("there is no task \(printable(task)) in namespace \(session.namespace)")
        }
        return try ProposalGoal(try AgentTask(json: json))
    }

    private func show(_ result: ModelPlanner.Result, of goal: ProposalGoal, _ tools: AgentTools) async throws {
        switch result {
        case .nothing(let reason):
            throw CommandExit(
                code: .denied, message: "interlock: no policy-compliant change was found: \(printable(reason))")
        case .found(let proposal, let change):
            let request = goal.request(proposal)
            output.output == .text
                ? output.terminal.document(DocumentText.yaml(of: request.json)) : output.write(request.json)
            let approval = change.approvals.needed.map(\.from).joined(separator: ", ")
            output.messages.line(
                approval.isEmpty ? "It requires no approval." : "It requires approval from \(printable(approval)).")
            if create || task != nil {
                let name = try await tools.create(request)
                output.messages.line(
                    "Created \(printable(name)). \(Invocation.command("why \(printable(name))")) shows its state.")
            }
            if task == nil, change.answer == .approvalNeeded { throw CommandExit(code: .approvalNeeded, message: nil) }
        }
    }
}
