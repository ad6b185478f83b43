import InterlockAPI
import KubeCore

extension GPUNodePoolStatus {
    /// The schema's limit.
    static let maximumScaleDowns = 16

    /// This status after a scale-down; nil if the scale-down removes no node.
    ///
    /// - Parameter cutoff: leases that were admitted later are not limited; now by default.
    public func scaledDown(
        by scaleDown: ScaleDown, since cutoff: Timestamp? = nil, at now: Timestamp
    ) -> GPUNodePoolStatus? {
        guard let base = admittedBase, let admitted = whenOpen else { return nil }
        var next = self
        var scaleDown = scaleDown
        scaleDown.replicas = max(0, scaleDown.replicas)
        // Also limits a lease whose admission time is in the future because of clock skew.
        scaleDown.at = cutoff ?? activeLeases.compactMap(\.from).reduce(now, max)
        // A stricter scale-down is kept, because it limits earlier leases and takes effect when later leases end.
        next.scaleDowns.removeAll {
            $0.reason == scaleDown.reason && $0.policy == scaleDown.policy && $0.agent == scaleDown.agent
                && $0.task == scaleDown.task && $0.replicas >= scaleDown.replicas && !$0.isBudgetClosing
        }
        while next.scaleDowns.count >= Self.maximumScaleDowns {
            if let idle = next.scaleDowns.firstIndex(where: {
                $0.isForOneOwner && !$0.isBudgetClosing && $0.replicas >= base.desiredReplicas
            }) {
                // This scale-down only ended leases and no longer limits anything.
                next.scaleDowns.remove(at: idle)
            } else {
                let oldest = next.scaleDowns.remove(at: next.scaleDowns.firstIndex { !$0.isBudgetClosing } ?? 0)
                scaleDown.replicas = min(scaleDown.replicas, oldest.replicas)
                (scaleDown.agent, scaleDown.task) = (nil, nil)
            }
        }
        next.endLeases(by: scaleDown, at: now)
        next.scaleDowns.append(scaleDown)
        next.setBase(base, at: now)
        guard let effective = next.whenOpen, effective.desiredReplicas <= admitted.desiredReplicas,
            effective.desiredReplicas < admitted.desiredReplicas || next.activeLeases != activeLeases
                // The size is unchanged, but a lease regains ownership of nodes that the base had taken over.
                || scaleDown.isForOneOwner && next.withoutLeases != withoutLeases
        else { return nil }
        return next
    }

    /// The lease in the pool's own spec; nil if there is none, or where a scale-down has ended it.
    public var ownLease: LeaseTerm? {
        guard let length = admittedBase?.lease, let from = admittedBy?.at,
            !scaleDowns.contains(where: { $0.reason == .leaseEnded })
        else { return nil }
        return LeaseTerm(from: from, lasting: length)
    }

    /// When a lease ends next, or its warning is due; nil if there is none.
    public func nextLeaseEvent(after now: Timestamp) -> Timestamp? {
        (activeLeases.map(\.term) + [ownLease]).compactMap { $0?.nextEvent(after: now) }.min()
    }
}
