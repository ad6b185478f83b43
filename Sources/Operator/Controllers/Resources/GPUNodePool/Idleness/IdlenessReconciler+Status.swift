import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Providers
import Text

extension ConditionType {
    /// On a pool: its GPUs are idle, and it will scale down.
    static let idle = "Idle"
}

extension EventReason {
    /// Normal on a pool: its GPUs became idle.
    static let idle = "Idle"
    /// Normal on a pool: its GPUs are no longer idle.
    static let busy = "Busy"
}

extension IdlenessMachine.Finding {
    /// The criteria are unknown.
    init(unknown reason: String, at now: Timestamp) {
        var observation = IdleObservation()
        observation.observedAt = now
        observation.message = "not idle, because the criteria are unknown: \(reason)"
        self.init(observation: observation, state: .unknown)
    }

    /// The event for the machines that begin to retire; nil if there are none. The saving is their own cost, and is
    /// omitted if a price is unknown.
    func retirementNote(for admitted: GPUNodePoolSpec, at prices: PriceTable) -> String? {
        guard !newlyRetiring.isEmpty, let since = observation.since else { return nil }
        let costs: [Money] = newlyRetiring.compactMap { $0.hourlyCost(as: admitted, at: prices) }
        var saving: String = ""
        if costs.count == newlyRetiring.count, let currency = prices.currency {
            let sum: Money = costs.reduce(Money.zero) { $0 + $1 }
            saving = ", -\(sum.text) \(currency) per hour once they are removed"
        }
        let nodes: String = NumberText.count(newlyRetiring.count, "node")
        return """
            \(ScaleDownReason.idle.rawValue): removing \(nodes)\(saving): the pool's GPUs have been idle since \
            \(since); it keeps its size of \(admitted.sizeText(admitted.desiredReplicas)), so pending pods can trigger \
            new nodes
            """
    }
}

extension IdlenessReconciler {
    /// Writes a changed result immediately, and an unchanged one often enough to leave no gap.
    func save(_ finding: IdlenessMachine.Finding, of pool: GPUNodePool, _ now: Timestamp) async throws -> Outcome {
        guard needsWrite(finding.observation, after: pool.status.idle, now) else { return .after(Self.interval) }
        var status = pool.status
        status.idle = finding.observation
        let isIdle = finding.state == .idle
        status.conditions.mark(
            ConditionType.idle, reason: ConditionReason.unused, message: isIdle ? finding.observation.message : nil,
            generation: pool.metadata.generation, at: now)
        switch try await context.write(status, of: pool) {
        case .outdated:
            memory.allowCheck(pool.key)
            return .requeue
        case .unchanged: break
        case .written:
            recordEvents(finding, pool)
            recordRetirement(finding, pool, at: now)
        }
        return .after(Self.interval)
    }

    /// Removes the result from a pool without criteria.
    func clear(_ pool: GPUNodePool) async throws -> Outcome {
        guard pool.status.idle != nil || pool.status.conditions[ConditionType.idle] != nil else {
            return .waitForChange
        }
        var status = pool.status
        status.idle = nil
        status.conditions.remove(ConditionType.idle)
        return try await context.write(status, of: pool) == .outdated ? .requeue : .waitForChange
    }

    private func needsWrite(_ new: IdleObservation, after old: IdleObservation?, _ now: Timestamp) -> Bool {
        guard let old, let last = old.observedAt, last <= now, old.since == new.since else { return true }
        return old.retiring != new.retiring || now - last >= Self.writeInterval
    }

    private func recordRetirement(_ finding: IdlenessMachine.Finding, _ pool: GPUNodePool, at now: Timestamp) {
        guard let admitted = pool.status.admitted,
            let note = finding.retirementNote(for: admitted, at: context.cluster.prices(at: now))
        else { return }
        context.record(pool, [ResourceEvent(EventReason.scaledDown, note, isWarning: true)])
        context.metrics.count(ScaleDownReason.idle)
    }

    private func recordEvents(_ finding: IdlenessMachine.Finding, _ pool: GPUNodePool) {
        let wasIdle = pool.status.idle?.since != nil
        let isIdle = finding.state == .idle
        let message = finding.observation.message ?? ""
        if isIdle != wasIdle, isIdle || finding.state == .busy {
            let reason = isIdle ? EventReason.idle : EventReason.busy
            context.record(pool, reason: reason, action: "Observe", note: message)
        }
        // One event for each reason.
        if finding.state == .unknown, message != pool.status.idle?.message {
            context.record(
                pool, reason: ConditionReason.idlenessUnknown, action: "Observe", note: message, isWarning: true)
        }
    }
}
