import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// Adds a regression to the status of its agent. The notification, the agent's warning and the circuit breaker read it there.
struct RegressionReporter: Sendable {
    let context: ControllerContext
    let lock: AdmissionLock

    func report(_ regression: Regression, of agent: String, workloadUID: String) async throws {
        let key: ObjectKey = context.cluster.agentKey(agent, in: regression.namespace)
        guard let stored = try await AgentAutonomy(context: context, lock: lock).count(regression, of: key) else {
            return
        }
        var workload: ObjectReference = stored.workload
        workload.uid = workloadUID
        context.events.record(
            ObservedEvent(
                .warning, reason: EventReason.regressed, action: "Observe",
                note: "\(stored.message.prefix(500)). To roll back, run: interlock \(stored.rollbackArguments)",
                regarding: workload))
    }
}
