import InterlockAPI
import KubeCore

extension GPUNodePoolStatus {
    /// The admitted spec, without leases and scale-downs.
    public var admittedBase: GPUNodePoolSpec? { base ?? admitted }

    /// The effective spec without leases and budget closings. Plans start from this spec, so that a change that makes
    /// leased nodes permanent pays for them. See `docs/contributing/decisions/0023`.
    public var withoutLeases: GPUNodePoolSpec? {
        admittedBase?.effectiveSpec(leases: [], scaleDowns: lastingScaleDowns, at: Self.always)
    }

    /// The spec that a plan shows if `spec` is admitted. This is `spec` itself, unless admitting it would give active
    /// leases more nodes or different ones.
    public func plannedSpec(of spec: GPUNodePoolSpec) -> GPUNodePoolSpec {
        guard let admitted = whenOpen else { return spec }
        let effective = spec.effectiveSpec(leases: activeLeases, scaleDowns: [], at: Self.always)
        let known = max(admitted.desiredReplicas, spec.desiredReplicas)
        return spec.hasSameNodes(as: admitted) && effective.desiredReplicas <= known ? spec : effective
    }

    /// A time at which every listed lease is active.
    static let always = Timestamp(microseconds: .min)

    /// Admits a spec: it becomes the base, and earlier scale-downs end, except budget closings.
    ///
    /// - Parameter uid: of the task that brought it. The task's own lease on the pool ends.
    public mutating func admit(_ spec: GPUNodePoolSpec, broughtBy uid: String?, at now: Timestamp) {
        recordStep(to: spec, at: now)
        scaleDowns = closingScaleDowns(over: spec)
        if let uid { activeLeases.removeAll { $0.taskUID == uid } }
        if let base = admittedBase, !spec.hasSameNodes(as: base) {
            // The leases were not admitted for this node type, so the owner of the new base pays for their nodes.
            for index in activeLeases.indices { activeLeases[index].over = activeLeases[index].replicas }
        }
        setBase(spec, at: now)
    }

    /// Begins a lease. It replaces an earlier lease of the same task.
    public mutating func take(_ activeLease: ActiveLease, at now: Timestamp) {
        guard let base = admittedBase else { return }
        activeLeases.removeAll { $0.taskUID == activeLease.taskUID }
        activeLeases.append(activeLease)
        setBase(base, at: now)
    }

    /// Ends the leases that are over, and those of `tasks`. This never adds nodes.
    ///
    /// - Parameter tasks: UIDs.
    public mutating func endLeases(of tasks: Set<String> = [], at now: Timestamp) -> [ActiveLease] {
        let ended = activeLeases.filter { !$0.isRunning(at: now) || tasks.contains($0.taskUID) }
        guard !ended.isEmpty, let base = admittedBase else { return [] }
        activeLeases.removeAll { activeLease in ended.contains { $0.taskUID == activeLease.taskUID } }
        let before = admitted
        setBase(base, at: now)
        if admitted != before, !scaling.isEmpty { scaling[0].leasedSince = ended.compactMap(\.from).min() }
        return ended
    }

    /// Sets the effective spec, and records a change of its nodes.
    mutating func setBase(_ spec: GPUNodePoolSpec, at now: Timestamp) {
        let before = admitted?.desiredReplicas
        let effective = spec.effectiveSpec(leases: activeLeases, scaleDowns: scaleDowns, at: now)
        admitted = effective
        base = effective == spec ? nil : spec
        if let before { scaling.record(from: before, to: effective.desiredReplicas, at: now) }
    }
}
