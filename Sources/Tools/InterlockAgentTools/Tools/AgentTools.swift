import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore
import MCP

/// What an agent can ask Interlock, with the agent's own rights.
package struct AgentTools: Sendable {
    package let session: ClusterSession
    /// The name of its AgentConfig; nil if each request names it.
    package let agent: String?
    /// The user of the session, where the API server has just named it.
    var knownCaller: Caller?

    private let toolSet: ToolSet

    package init(session: ClusterSession, agent: String?, toolSet: ToolSet = .all) {
        self.toolSet = toolSet
        self.session = session
        self.agent = agent
    }

    package var server: MCPServer {
        let tools = readingTools + requestingTools + taskTools
        var server = MCPServer(
            name: "interlock", version: InterlockVersion.text,
            instructions: """
                Interlock governs infrastructure changes. whoami shows your identity and remaining budget. \
                list_objects and get_object read the current state. Use operate for routine operations such as a \
                restart or scaling. For other changes, call check_change to see the cost and whether they would pass, \
                then call request_change with a key, so that you can retry safely. Then call wait_for_change until \
                hasEnded is true; if approval is pending, do other work meanwhile. A denied change has reasons, and \
                often a smaller change that would pass.
                """, tools: tools)
        server.listed = toolSet.listed(among: tools)
        return server
    }

    private var readingTools: [MCPTool] {
        [
            tool(
                "whoami", "Shows your identity, the agents you may act as, and your remaining budgets.",
                answer: Identity.shape
            ) { _ in try await identity() },
            tool(
                "list_pools",
                "Lists the GPU node pools with their size and hourly cost. With sizeIn GPUs, replicas, floor and ceiling count GPUs.",
                answer: PoolList.shape
            ) { _ in try await objects(GPUNodePool.self) },
            tool("list_prices", "Lists the prices of GPUs, instance types and models.", answer: Self.priceShape) { _ in
                try await objects(PriceBook.self)
            },
            tool("list_budgets", "Lists your budgets and remaining amounts.", answer: BudgetList.shape) { _ in
                try await budgets(of: try await standing())
            },
            tool("list_rules", "Summarizes your policies in this namespace.", answer: Self.ruleShape) { _ in
                try await rules(for: try await standing())
            },
            tool(
                "list_objects",
                "Lists the workloads and pools that you may change, with their replicas, images and state.",
                arguments: ToolArguments.listing, answer: ObjectRow.listShape
            ) { try await rows(ofKind: $0.arguments["kind"]?.stringValue) },
            tool(
                "get_object",
                "Reads an object in your namespace, such as a Deployment or a GPUNodePool. Never a Secret.",
                arguments: ToolArguments.object, answer: Self.objectShape
            ) { try await object(named: $0.arguments) },
        ]
    }

    private var requestingTools: [MCPTool] {
        [
            tool(
                "operate", "Requests a common operation on one object. Routine ones need no approval.",
                arguments: ToolArguments.operation, answer: OperationAnswer.shape, effect: .writes(isIdempotent: false)
            ) { try await operate($0) },
            tool(
                "check_change",
                """
                Shows what a request would change and cost, whether it would pass, and who must approve it. \
                Changes nothing.
                """,
                arguments: ToolArguments.check, answer: CheckAnswer.shape
            ) { try await check($0) },
            tool(
                "request_change",
                """
                Requests a change. Interlock applies it when the policies and approvers allow it. verify checks the \
                result, and onFailure Rollback reverts the change if a check fails.
                """, arguments: ToolArguments.request, answer: TaskState.shape, effect: .writes(isIdempotent: false)
            ) { try await request($0) },
            tool(
                "request_grant",
                "Requests GPUs and a budget for a duration such as 8h, to run your own workloads without approvals.",
                arguments: ToolArguments.grant, answer: TaskState.shape, effect: .writes(isIdempotent: true)
            ) { try await requestGrant($0) },
        ]
    }

    private var taskTools: [MCPTool] {
        [
            tool(
                "get_change", "Gets the status of a change request.", arguments: ToolArguments.task,
                answer: TaskState.shape
            ) { TaskState(task: try await task(named: try ToolArguments.name(in: $0))) },
            tool(
                "wait_for_change",
                "Waits a few seconds for the state of a change request to change, and returns its status.",
                arguments: ToolArguments.wait, answer: TaskState.shape
            ) { try await wait(for: $0) },
            tool("list_changes", "Lists the changes that you requested.", answer: TaskList.shape) { _ in
                try await ownTasks()
            },
            tool(
                "cancel_change", "Withdraws a change of yours that has not started, or ends your lease early.",
                arguments: ToolArguments.withdrawal, answer: Withdrawal.shape, effect: .writes(isIdempotent: true)
            ) { try await withdraw($0) },
            tool(
                "renew_lease",
                """
                Requests a renewal of your lease. It is evaluated like a new request; the current lease \
                continues meanwhile.
                """,
                arguments: ToolArguments.renewal, answer: TaskState.shape, effect: .writes(isIdempotent: true)
            ) { try await renew($0) },
        ]
    }

    private func tool<Answer>(
        _ name: String, _ description: String, arguments: ToolArguments = ToolArguments(), answer shape: Shape<Answer>,
        effect: MCPTool.Effect = .reads, _ body: @escaping @Sendable (MCPTool.Call) async throws -> Answer
    ) -> MCPTool {
        MCPTool(
            name, description, arguments: arguments.schemas, required: arguments.required, examples: arguments.examples,
            output: shape.schema, effect: effect
        ) { call in
            do {
                return .result(shape.object(try await body(call)))
            } catch {
                return .failure(roleAdvice(after: error) ?? ClientError(error).message)
            }
        }
    }

    /// Nil unless a role is missing in the namespace. An admission policy says itself what to do.
    private func roleAdvice(after error: any Error) -> String? {
        guard let error = error as? APIError, error.isForbidden, !error.operation.namespace.isEmpty,
            APIErrorMessage.admissionDenial(in: error.status?.message ?? "") == nil
        else { return nil }
        return """
            \(printable("\(error)")); a cluster admin can bind the ClusterRole interlock-agent to this agent in namespace \
            \(session.namespace), or the agent's client can name another namespace
            """
    }

    func caller() async throws -> Caller {
        if let knownCaller { knownCaller } else { try await session.caller() }
    }
}
