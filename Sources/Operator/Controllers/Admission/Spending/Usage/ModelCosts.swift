import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Synchronization

/// What the model calls of tasks cost, for the ledgers.
final class ModelCosts: Sendable {
    /// Ledgers have these costs in an account of their own. No pool can have this name.
    static let account = "(model calls)"
    /// The costs of a deleted task are kept this long, so that every ledger counts them.
    private static let retention = Duration.seconds(3_600)

    private struct Task {
        var key: ObjectKey
        /// By the agent that pays.
        var costs: [String: [ReportedCost]]
        var deletedAt: Timestamp?
    }

    // A mutex: the informer writes, and ledgers read.
    private let tasks = Mutex<[String: Task]>([:])

    init(_ informer: Informer<AgentTask>, now: @escaping @Sendable () -> Timestamp) {
        informer.onChange { [self] change in
            // Most tasks have no calls, and are not decoded.
            guard change.object.document["status"]?["calls"] != nil, let task = change.object.value
            else { return }
            var known = Task(key: task.key, costs: task.modelCostsByAgent)
            let now = now()
            if case .deleted = change { known.deletedAt = now }
            tasks.withLock { tasks in
                tasks[task.metadata.uid] = known
                guard known.deletedAt != nil else { return }
                tasks = tasks.filter { _, task in task.deletedAt.map { $0 + Self.retention > now } ?? true }
            }
        }
    }

    /// Represents each cost as one second of usage, because ledgers count rates over time.
    func usage(
        from start: Timestamp, to end: Timestamp, where isCovered: (_ agent: String, _ namespace: String) -> Bool
    ) -> [PoolUsage] {
        tasks.withLock { $0 }.values.flatMap { task in
            task.costs.compactMap { agent, all -> PoolUsage? in
                let costs = all.filter { cost in cost.at.map { start <= $0 + .seconds(1) && $0 < end } ?? false }
                guard !costs.isEmpty, isCovered(agent, task.key.namespace) else { return nil }
                return PoolUsage(
                    key: ObjectKey(namespace: task.key.namespace, name: Self.account),
                    nodes: costs.compactMap { cost in
                        cost.at.map { at in
                            NodeCostInterval(
                                name: Self.account, hourly: cost.amount * 3_600, from: at, until: at + .seconds(1),
                                agent: agent, task: task.key.name)
                        }
                    })
            }
        }
    }
}

extension AgentTask {
    /// The costs by the agent that pays. That agent comes from the status, because `spec.agent` is unverified and can
    /// be edited after the calls.
    var modelCostsByAgent: [String: [ReportedCost]] {
        // Earlier releases stored no agent with the calls. If the current spec is admitted, `spec.agent` is verified
        // and is used instead.
        let admitted = status.admission != nil && status.observedGeneration == metadata.generation ? spec.agent : nil
        return status.calls.values.reduce(into: [:]) { costs, calls in
            if let agent = calls.agent ?? admitted { costs[agent, default: []] += calls.costs }
        }
    }
}
