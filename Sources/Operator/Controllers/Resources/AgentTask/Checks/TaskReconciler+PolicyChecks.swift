import InterlockAPI
import KubeCore
import Planning

extension TaskReconciler {
    /// Measures policy checks while the task is still making changes, because its own checks, Jobs and timeouts can
    /// take days.
    ///
    /// - Returns: the new status, and when to measure next.
    func watchPolicyChecks(of task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) async
        -> (status: AgentTaskStatus, next: Timestamp?)
    {
        guard !earlier.policyChecks.isEmpty, let start = earlier.policyChecksStart else { return (earlier, nil) }
        guard start <= now else { return (earlier, start) }
        var status = earlier
        switch await measure(earlier.policyChecks, of: task, &status, now: now) {
        case .passed: return (status, nil)
        case .failed(let reason):
            status.enter(.failed, message: reason, generation: task.metadata.generation, at: now)
            return (status, nil)
        case .waiting(_, let since, let next):
            return status.rollBackWithoutData(since: since, of: task, at: now) ? (status, nil) : (status, next)
        }
    }
}

extension AgentTaskStatus {
    var policyChecks: [AdmittedCheck] { (admission?.checks ?? []).filter(\.isOfPolicy) }

    /// A number that grows whenever a change begins or takes effect.
    var progress: Int { steps.count(where: \.hasBegun) + steps.count(where: isInEffect) }

    /// Whether there are changes that the policy checks have not evaluated yet.
    var owesPolicyChecks: Bool {
        let statuses = checks.filter { status in policyChecks.contains { $0.name == status.name } }
        return rollback == nil && !begunChanges.isEmpty && !statuses.contains { $0.phase == .failed }
            && statuses.contains { $0.phase != .passed || $0.progress != progress }
    }

    /// When the first change took effect; nil if none has started. A change that is not in effect yet counts from the
    /// end of the default timeout, regardless of the task's own timeout.
    fileprivate var policyChecksStart: Timestamp? {
        steps.filter(\.hasBegun).compactMap { step in
            step.startedAt.map { isInEffect(step) ? $0 : $0 + StepMachine.timeout.duration }
        }.min()
    }

    /// A step waits for its own checks after its target is ready.
    private func isInEffect(_ step: StepStatus) -> Bool {
        let own = (admission?.checks ?? []).filter { $0.change == step.name }.map(\.name)
        return step.phase == .done || checks.contains { own.contains($0.name) && $0.from != nil }
    }
}
