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
                Interlock decides on changes to infrastructure. whoami says who you are and what you can spend. list_objects and \
                get_object read what you want to change. Use operate for everyday operations such as a restart or scaling. For \
                other changes, find out with check_change what they cost and whether they would pass, and ask with \
                request_change. Give it a key, so that you can repeat the call safely. Then call wait_for_change until hasEnded \
                is true; if people must approve, do other work in between. A denied change has reasons, and often a smaller \
                change that would pass.
                """, tools: tools)
        server.listed = toolSet.listed(among: tools)
        return server
    }

    private var readingTools: [MCPTool] {
        [
            tool(
                "whoami", "Says who you are, which agents you may act as, and what is left of your budgets.",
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
            tool("list_budgets", "Lists your budgets with the money that is left.", answer: BudgetList.shape) { _ in
                try await budgets(of: try await standing())
            },
            tool("list_rules", "Lists the policies for you in this namespace in words.", answer: Self.ruleShape) { _ in
                try await rules(for: try await standing())
            },
            tool(
                "list_objects",
                "Lists the workloads and pools that you may change, with their replicas, images and state.",
                arguments: ToolArguments.listing, answer: ObjectRow.listShape
            ) { try await rows(ofKind: $0.arguments["kind"]?.stringValue) },
            tool(
                "get_object",
                "Reads an object of your namespace, such as a Deployment or a GPUNodePool. Never a Secret.",
                arguments: ToolArguments.object, answer: Self.objectShape
            ) { try await object(named: $0.arguments) },
        ]
    }

    private var requestingTools: [MCPTool] {
        [
            tool(
                "operate", "Asks for an everyday operation on one object. Routine ones need no approval.",
                arguments: ToolArguments.operation, answer: OperationAnswer.shape, effect: .writes(isIdempotent: false)
            ) { try await operate($0) },
            tool(
                "check_change",
                "Says what a request would change and cost, whether it would pass, and who would have to approve it. Changes nothing.",
                arguments: ToolArguments.check, answer: CheckAnswer.shape
            ) { try await check($0) },
            tool(
                "request_change",
                """
                Asks for a change. Interlock carries it out when the policies and approvers allow it. verify checks the result, \
                and onFailure Rollback takes the change back if a check fails.
                """, arguments: ToolArguments.request, answer: TaskState.shape, effect: .writes(isIdempotent: false)
            ) { try await request($0) },
        ]
    }

    private var taskTools: [MCPTool] {
        [
            tool(
                "get_change", "Says how a requested change stands.", arguments: ToolArguments.task,
                answer: TaskState.shape
            ) { TaskState(task: try await task(named: try ToolArguments.name(in: $0))) },
            tool(
                "wait_for_change",
                "Waits a few seconds for a requested change to get another state, and says how it stands.",
                arguments: ToolArguments.wait, answer: TaskState.shape
            ) { try await wait(for: $0) },
            tool("list_changes", "Lists the changes that you requested.", answer: TaskList.shape) { _ in
                try await ownTasks()
            },
            tool(
                "cancel_change", "Withdraws a change of yours that has not begun, or ends your lease early.",
                arguments: ToolArguments.withdrawal, answer: Withdrawal.shape, effect: .writes(isIdempotent: true)
            ) { try await withdraw($0) },
            tool(
                "renew_lease",
                "Asks to keep the nodes of your lease for a new time. It is judged like a new request; the old lease goes on meanwhile.",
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
