import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Planning

/// Who asks, where, and as which agents: all that policies can match before there is a change.
struct Standing: Sendable {
    let caller: Caller
    let namespace: String
    /// Nil if the user may not read them. Policies that select namespaces then count.
    let labels: [String: String]?
    /// The agent that the server is for.
    let agent: String?
    /// The admitted agents of the namespace that the user may act as.
    let agents: [RequestingAgent]

    init(caller: Caller, namespace: String, labels: [String: String]?, agent: String?, configs: [AgentConfig]) {
        (self.caller, self.namespace, self.labels, self.agent) = (caller, namespace, labels, agent)
        agents = configs.compactMap { config in config.status.admitted.map { RequestingAgent(config, admitted: $0) } }
            .filter { $0.users?.contains(caller.user) ?? true }
    }

    /// A new task without changes, for each agent that requests can name by default.
    var requests: [ChangeRequest] {
        let named = agents.filter { $0.name == agent }
        let acting: [RequestingAgent?] = agents.isEmpty ? [nil] : named.isEmpty ? agents : named
        let task = AgentTask(metadata: ObjectMeta(name: "(new)", namespace: namespace), spec: AgentTaskSpec())
        return acting.map { agent in
            Planner(namespace: namespace, labels: labels).request(
                for: .task(task), by: .init(user: caller.user, groups: caller.groups, agent: agent), changes: [])
        }
    }

    func concerns(_ policy: CompiledPolicy) -> Bool { requests.contains { policy.mayBeAbout(requesterOf: $0) } }
}

/// The answer of `whoami`.
struct Identity: Sendable {
    let standing: Standing
    let budgets: Result<BudgetList, ClientError>

    private var problem: String? {
        var problems: [String] = []
        if let agent = standing.agent, !standing.agents.contains(where: { $0.name == agent }) {
            problems.append(
                "AgentConfig \(agent) is missing, not admitted, or has other users, so its requests are denied")
        }
        if case .failure(let error) = budgets { problems.append("your budgets are unknown: \(error.message)") }
        return problems.isEmpty ? nil : problems.joined(separator: "; ")
    }

    private static let budgetMember = Shape<Identity>.Member(
        "budgets", "As in list_budgets. Omitted if unknown.", schema: BudgetList.member.schema,
        isAlways: false
    ) { identity in
        if case .success(let list) = identity.budgets { BudgetList.member.value(list) } else { nil }
    }

    static let shape = Shape<Identity>([
        .always("user", "Your Kubernetes user name.") { $0.standing.caller.user },
        .always("groups", "Your groups.") { $0.standing.caller.groups },
        .always("namespace", "Scope of all tools.") { $0.standing.namespace },
        .optional("agent", "Default agent for requests.") { $0.standing.agent },
        .list("agents", "The AgentConfigs that you may act as.", of: agent) { $0.standing.agents },
        budgetMember,
        .optional("problem", "What is wrong or unknown.") { $0.problem },
    ])

    private static let agent = Shape<RequestingAgent>([
        .always("name", "Name of the AgentConfig.") { $0.name },
        .always("riskClass", "An Advisory agent may change nothing.") { $0.riskClass },
        .always("enabled", "A disabled agent may change nothing.") { $0.isEnabled },
    ])
}
