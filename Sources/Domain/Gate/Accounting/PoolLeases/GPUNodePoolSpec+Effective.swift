import InterlockAPI
import KubeCore

extension GPUNodePoolSpec {
    /// The effective spec: this admitted spec, plus active leases, minus scale-downs.
    ///
    /// The size is the largest of the spec's own size and that of each lease, clamped to the minimum and maximum size.
    /// A scale-down limits the spec and the leases that were admitted before it. Only `NoCapacity` can go below the
    /// minimum size, in which case it also lowers `floor` in the result. See `docs/contributing/decisions/0023`.
    public func effectiveSpec(
        leases: [ActiveLease], scaleDowns: [ScaleDown], at now: Timestamp
    ) -> GPUNodePoolSpec {
        let running = leases.filter { $0.isRunning(at: now) }
        if running.isEmpty, scaleDowns.isEmpty { return self }
        let nodes = running.reduce(limited(desiredReplicas, by: scaleDowns)) { most, lease in
            max(most, limited(lease.replicas, by: scaleDowns.filter { $0.binds(lease) }))
        }
        guard nodes != desiredReplicas else { return self }
        var effective = self
        effective.replicas = nodes
        effective.floor = min(floor, nodes)
        return effective
    }

    private func limited(_ nodes: Int, by scaleDowns: [ScaleDown]) -> Int {
        func lowest(_ nodes: Int, where isIncluded: (ScaleDownReason) -> Bool) -> Int {
            scaleDowns.reduce(nodes) { isIncluded($1.reason) ? min($0, $1.replicas) : $0 }
        }
        let wanted = lowest(min(nodes, ceiling ?? .max)) { $0 != .noCapacity }
        return max(0, lowest(max(wanted, floor)) { $0 == .noCapacity })
    }

    /// Whether two specs differ only in how many nodes there may be.
    public func hasSameNodes(as other: GPUNodePoolSpec) -> Bool {
        func withoutSize(_ spec: GPUNodePoolSpec) -> GPUNodePoolSpec {
            var spec = spec
            spec.replicas = nil
            spec.initialReplicas = nil
            spec.floor = 0
            spec.ceiling = nil
            return spec
        }
        return withoutSize(self) == withoutSize(other)
    }
}

extension ScaleDown {
    /// Whether this scale-down limits a lease. It limits leases of its agent or task that were admitted before it. A
    /// budget closing also limits later leases.
    public func binds(_ activeLease: ActiveLease) -> Bool {
        guard concerns(agent: activeLease.agent, task: activeLease.task) else { return false }
        guard !isBudgetClosing, let at, let from = activeLease.from else { return true }
        return from <= at
    }
}
