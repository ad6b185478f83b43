import InterlockAPI
import KubeCore
import Providers

/// Nodes that the provider does not make in time.
extension PoolProvisioner {
    /// The time until the provider's deadline; nil if no node is missing.
    func provisioningEnd(_ status: GPUNodePoolStatus) -> Duration? {
        guard let since = status.provider?.waitingSince else { return nil }
        return max(providers.provisioningTimeout - (now - since), .zero)
    }

    /// Scales the pool down by the nodes that are still missing after the deadline, so that no budget stays reserved
    /// for them.
    func releaseMissingNodes(_ status: GPUNodePoolStatus, missing: Int) async throws {
        guard missing > 0, provisioningEnd(status) == .zero, !pool.isDeletionAdmitted else { return }
        let wanted = admitted.spec.desiredReplicas
        let minutes = providers.provisioningTimeout.components.seconds / 60
        let reason = status.provider?.message.map { ": \($0)" } ?? ""
        try await providers.admission.applyScaleDown(
            pool, .noCapacity, to: max(wanted - missing, 0),
            message: "the provider did not provision \(missing) of \(wanted) nodes within \(minutes) min\(reason)",
            at: now)
    }
}

extension ProviderObservation {
    /// Records since when nodes are missing. The time starts again when more nodes have joined than ever before, and
    /// when a new spec is admitted. A machine that replaces one that never joined is no progress.
    ///
    /// - Parameters:
    ///   - earlier: the previous record of the same target.
    ///   - admittedAt: when a spec of the pool was last admitted.
    mutating func recordMissing(
        _ missing: Int, of wanted: Int, after earlier: ProviderObservation?, admittedAt: Timestamp?, at now: Timestamp
    ) {
        guard missing > 0 else { return }
        waitingSince = now
        joined = max(0, wanted - missing)
        guard let earlier, let since = earlier.waitingSince, admittedAt.map({ $0 <= since }) ?? true else { return }
        let most = earlier.joined ?? joined ?? 0
        guard joined ?? 0 <= most else { return }
        waitingSince = since
        joined = most
    }
}
