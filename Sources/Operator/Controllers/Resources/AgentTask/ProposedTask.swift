import InterlockAPI
import KubeCore
import KubeRuntime

/// The task that an agent created for a task that has an objective but no changes.
///
/// Agents may only create tasks, and no one may edit another user's request. The agent therefore puts the changes in
/// its own task, and the task with the objective ends with the same result.
public struct ProposedTask: Sendable {
    private let key: ObjectKey
    private let phase: TaskPhase?
    private let message: String?

    /// Nil if the agent has not proposed anything.
    init?(for task: AgentTask, in cluster: ClusterCache) {
        let key = ObjectKey(namespace: task.metadata.namespace, name: Self.name(for: task.metadata.name))
        guard let proposed = cluster.tasks.store[key]?.value, proposed.spec.agent == task.spec.agent,
            !proposed.spec.changes.isEmpty
        else { return nil }
        self.key = key
        phase = proposed.status.phase
        message = proposed.status.message
    }

    private static let suffix = "-proposal"

    public static func name(for task: String) -> String { task + suffix }

    /// The task with the objective, if a task has the name of a proposal.
    static func objective(of task: ObjectKey) -> ObjectKey? {
        guard task.name.hasSuffix(suffix) else { return nil }
        return ObjectKey(namespace: task.namespace, name: String(task.name.dropLast(suffix.count)))
    }

    func follow(_ earlier: AgentTaskStatus, generation: Int, now: Timestamp) -> TaskReconciler.Update {
        var status = earlier
        let state = phase?.rawValue ?? TaskPhase.planning.rawValue
        let detail = message.map { ": \($0)" } ?? ""
        let end = phase.flatMap { $0.isEnd ? $0 : nil }
        status.enter(
            end ?? .planning, message: "AgentTask \(key.name) contains the changes and is \(state)\(detail)",
            generation: generation, at: now)
        return TaskReconciler.Update(status: status, outcome: end == nil ? .after(.seconds(10)) : .waitForChange)
    }
}
