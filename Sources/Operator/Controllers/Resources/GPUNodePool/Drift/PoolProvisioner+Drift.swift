import Gate
import InterlockAPI
import KubeCore
import Providers

/// The condition for drift on a pool.
extension PoolProvisioner {
    /// How long the condition stays after a correction, so that people and escalations notice it.
    static let driftMemory = Duration.seconds(3_600)

    func markDrift(_ drift: ProviderDrift, isCorrected: Bool, _ status: inout GPUNodePoolStatus) {
        // Each correction gets its own transition time.
        if isCorrected { status.conditions.remove(ConditionType.drift) }
        status.conditions.mark(
            ConditionType.drift, reason: isCorrected ? DriftReason.corrected : DriftReason.changed,
            message: drift.message + (isCorrected ? "; Interlock restored the admitted values" : ""),
            generation: pool.metadata.generation, at: now)
    }

    /// Call it when the target has no drift.
    func clearDrift(_ status: inout GPUNodePoolStatus) {
        providers.driftBackoff.reset(pool.metadata.uid, at: now)
        switch status.conditions[ConditionType.drift]?.reason {
        case DriftReason.changed: status.conditions.remove(ConditionType.drift)
        case DriftReason.corrected:
            guard let last = lastCorrection(status), now - last < Self.driftMemory else {
                return status.conditions.remove(ConditionType.drift)
            }
        default: return
        }
    }

    func lastCorrection(_ status: GPUNodePoolStatus) -> Timestamp? {
        guard let condition = status.conditions[ConditionType.drift], condition.reason == DriftReason.corrected
        else { return nil }
        return Timestamp(parsing: condition.lastTransitionTime)
    }

    /// Sets the condition if nodes exist, or can be made, that Interlock did not admit. Drift of its own fields has priority.
    func markNodeDrift(_ state: ProviderStatus, of status: inout GPUNodePoolStatus, _ ready: inout ReadyState) {
        // Exclude surplus and blocked nodes: they were admitted earlier, and the NodesHeld condition reports them.
        let blocked = Set(status.leaving.filter { $0.reason == .surplus || $0.heldBy != nil }.map(\.uid))
        let drift = NodeDrift(
            nodes: state.nodes.filter { !blocked.contains($0.uid) }, admitted: admitted.spec,
            since: pool.status.admittedBy?.at,
            scaling: pool.status.scaling, patience: providers.provisioningTimeout)
        let (message, next) = drift.message(at: now)
        if let next { ready.retry = min(ready.retry ?? next, next) }
        switch status.conditions[ConditionType.drift]?.reason {
        case DriftReason.changed: return
        case DriftReason.corrected where state.drift == nil:
            let left = lastCorrection(status).map { Self.driftMemory - (now - $0) } ?? .zero
            ready.retry = min(ready.retry ?? left, max(left, .seconds(1)))
        default:
            status.conditions.mark(
                ConditionType.drift, reason: state.drift == nil ? DriftReason.nodes : DriftReason.widened,
                message: state.drift ?? message,
                generation: pool.metadata.generation, at: now)
        }
    }
}
