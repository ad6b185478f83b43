import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

extension AgentTaskStatus {
    /// Starts the rollback of every change that has begun.
    ///
    /// - Parameter isLeased: a lease changes no spec and ends with its task.
    mutating func rollBack(because reason: String, isLeased: Bool, generation: Int, at now: Timestamp) {
        guard let admission else { return }
        var rollback = RollbackStatus()
        rollback.reason = reason
        rollback.startedAt = now
        rollback.digest = ContentDigest.sha256(["rollback": .string(admission.digest), "at": now.json])
        let begun = begunChanges
        failure = nil
        rollback.steps =
            isLeased
            ? [] : admission.targets.reversed().map(\.change).filter(begun.contains).map { StepStatus(name: $0) }
        self.rollback = rollback
        if rollback.steps.isEmpty {
            let end = isLeased ? "its lease ends" : "nothing was changed"
            enter(.rolledBack, message: "\(reason); \(end)", generation: generation, at: now)
        } else {
            enter(.rollingBack, message: "\(reason); rolling back the changes", generation: generation, at: now)
        }
    }

    /// Finishes the rollback. A change that could not be reverted needs a user's attention.
    mutating func endRollback(at now: Timestamp) {
        guard let rollback else { return }
        let kept = rollback.steps.filter { $0.phase == .failed }.map { $0.message ?? $0.name }
        let message =
            kept.isEmpty
            ? "\(rollback.reason); all changes were rolled back\(saved)"
            : "\(rollback.reason); the rollback is incomplete: \(kept.joined(separator: "; "))"
        enter(kept.isEmpty ? .rolledBack : .failed, message: message, generation: observedGeneration, at: now)
    }

    /// What the changes would have cost, for display.
    private var saved: String {
        guard let cost = plan?.cost, cost.hourlyDelta > .zero else { return "" }
        let hourly = cost.hourlyDelta
        return """
            ; keeping them would cost \(hourly.text) \(cost.currency) per hour, \(cost.monthly.delta.text) \
            per month
            """
    }

    /// The changes for which something may have been written, also in an interrupted run.
    var begunChanges: Set<String> {
        Set(
            steps.filter(\.hasBegun).map(\.name)
                + (admission?.targets ?? []).filter { $0.isResumed == true }.map(\.change))
    }

    /// Whether a failure triggers a rollback. Missing data does not, because it is no evidence that the changes are
    /// wrong.
    func shouldRollBack(on failure: OnFailure) -> Bool {
        guard rollback == nil, let admission else { return false }
        let failed = Set(checks.filter { $0.phase == .failed }.map(\.name))
        let failedOfPolicies = admission.checks.filter { $0.isOfPolicy && failed.contains($0.name) }
        if !failedOfPolicies.isEmpty {
            return failure == .rollback || failedOfPolicies.contains { $0.onFailure == .rollback }
        }
        let lacksData =
            checks.contains { $0.phase == .unknown } && !checks.contains { $0.phase == .failed || $0.phase == .failing }
        // A Job that never ran or never finished, for example because its image cannot be pulled, is no evidence
        // either.
        let lacksResult = steps.contains { step in
            step.phase == .failed && step.attempts > 0
                && step.job.map { $0.endedAt == nil || $0.ranFrom == nil } == true
        }
        return failure == .rollback && !lacksData && !lacksResult
    }
}
