import InterlockAPI
import KubeCore

extension ControllerContext {
    /// Why a task must wait for telemetry of its agent; nil if no policy requires it, or some has arrived.
    func missingTelemetry(of task: AgentTask) -> String? {
        guard task.status.calls.isEmpty else { return nil }
        let rules = cluster.telemetryRules(ofAgent: task.spec.agent, in: task.metadata.namespace)
        guard let policy = rules.first(where: \.rule.isRequired)?.policy else { return nil }
        let remedy =
            task.agentTrace.map { "its trace is \($0); check that the agent sends its spans to the controller" }
            ?? "create the task with annotation \(InterlockKey.traceParent)"
        return
            "GuardPolicy \(policy) requires telemetry, but \(task.spec.agent) reported no call for this task; \(remedy)"
    }

    /// Records an event if a task finished without any telemetry from its agent although a policy expects some.
    func reportMissingTelemetry(of task: AgentTask) {
        guard task.status.calls.isEmpty,
            let policy = cluster.telemetryRules(ofAgent: task.spec.agent, in: task.metadata.namespace).first?.policy
        else { return }
        record(
            task, reason: EventReason.noTelemetry, action: "End",
            note: "\(task.spec.agent) reported no call for this task, but GuardPolicy \(policy) expects telemetry",
            isWarning: true)
    }
}
