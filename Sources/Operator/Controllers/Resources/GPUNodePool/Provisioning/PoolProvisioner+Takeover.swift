import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Takes over the target of a pool that no longer exists, such as after a restore with new UIDs.
///
/// Only an admitted pool does this, and it owns the target only after its status records it. So deleting a pool that was
/// never admitted removes no node.
extension PoolProvisioner {
    /// The UID of the earlier pool whose target this pool may take over; nil once this pool has written the target.
    func predecessor(on object: JSONValue?, at target: ResourceReference) -> String? {
        let cluster = providers.context.cluster
        guard let object, !records(object) || admitted.writtenSize == nil,
            let owner = object[path: "metadata", "annotations", PoolKey.uid]?.stringValue, !owner.isEmpty,
            owner != pool.metadata.uid, !cluster.pools.store.objects.contains(where: { $0.uid == owner }),
            cluster.conflict(over: object, at: target, with: pool) == nil
        else { return nil }
        // Other targets are in the pool's namespace, where any pool may name an object without an owner.
        guard target.kind == .nodePool else { return owner }
        return provider is KarpenterProvider && KarpenterProvider.wasCreated(object, for: pool.key) ? owner : nil
    }

    /// Records the takeover of a target, which has to be stored before anything is written there.
    ///
    /// - Returns: whether one begins. A pool that only refers to its target has its own check that no node is removed.
    func beginTakeover(
        of target: ResourceReference, _ observed: CapacityObservation, _ status: inout GPUNodePoolStatus
    ) -> Bool {
        guard admitted.predecessor != nil, !admitted.spec.isReference, let object = observed.target, !records(object)
        else { return false }
        var record = newRecord(of: target)
        record.uid = object[path: "metadata", "uid"]?.stringValue
        record.isAutoscaled = status.provider?.isAutoscaled
        record.takeover = Takeover(by: status, at: now)
        status.provider = record
        var owner = self
        owner.admitted.recordedUID = record.uid
        owner.followTakeover(observed, &status)
        count(provider.machines(of: owner.admitted, observed: observed), &status)
        return true
    }

    /// Updates how many nodes from a takeover the pool keeps above its admitted size.
    func followTakeover(_ observed: CapacityObservation, _ status: inout GPUNodePoolStatus) {
        // A restored pool can create its NodePool before the backup tool gets to the NodePool and its machines.
        if provider is KarpenterProvider, observed.target == nil, status.provider?.uid == nil,
            status.provider?.takeover == nil, pool.metadata.isRestored || !observed.machines.isEmpty
        {
            let takeover = Takeover(by: status, at: now)
            status.provider?.takeover = takeover
        }
        guard let takeover = status.provider?.takeover else { return }
        // A node that was restored without its status is not known to be running, but must still be kept.
        let objects = observed.machines.count { $0[path: "metadata", "deletionTimestamp"] == nil }
        let running = provider.machines(of: admitted, observed: observed).count { !$0.isDraining }
        let requested = observed.target?[path: "spec", "replicas"]?.integerValue.map { Int(Int32(clamping: $0)) }
        // With a fixed size, the provider temporarily adds a node to replace another, so prefer the target's replicas
        // to the node count.
        let existing = requested.map { admitted.writtenSize == nil ? $0 : min($0, takeover.kept ?? 0) }
        let next = takeover.following(status, existing: existing ?? max(objects, running), at: now)
        status.provider?.takeover = next
    }

    /// The error if the pool's first write would have Karpenter replace all nodes of the earlier pool.
    func replacementError(_ observed: CapacityObservation, at target: ResourceReference) -> ProvisioningError? {
        guard admitted.predecessor != nil, provider is KarpenterProvider else { return nil }
        let states = provider.fleet(of: admitted, observed: observed).machines.filter { !$0.isDraining }.map(\.state)
        guard !states.isEmpty, states.allSatisfy({ $0 == .outdated || $0 == .ofEarlierType }) else { return nil }
        return ProvisioningError(
            .conflict,
            """
            the nodes of NodePool \(target.key.name) were created for an earlier pool with a different spec, and \
            taking it over would replace them; give the pool their instance type, capacity type, zones, labels and \
            taints first
            """)
    }

    /// The state that asks the user to decide about nodes that are not admitted.
    func state(keeping nodes: Int) -> ReadyState {
        ReadyState(
            progress: .stalled, reason: ConditionReason.nodesKept,
            message: """
                the pool took over more nodes from an earlier pool (\(nodes)) than are admitted \
                (\(admitted.spec.desiredReplicas)), and keeps them; change spec.replicas to the size that you want, or \
                recover its leases from a backup with interlock restore
                """, retry: ProviderCache.interval)
    }

    private func records(_ object: JSONValue) -> Bool {
        admitted.recordedUID != nil && object[path: "metadata", "uid"]?.stringValue == admitted.recordedUID
    }
}
