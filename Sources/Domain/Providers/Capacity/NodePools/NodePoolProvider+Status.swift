import InterlockAPI
import JSON
import KubeCore
import Text

extension NodePoolProvider {
    public func machines(of pool: AdmittedPool, observed: CapacityObservation) -> [PoolMachine] {
        governs(pool, observed) ? AcceleratorMachines(of: pool, observed).inventory.machines : []
    }

    public func status(of pool: AdmittedPool, observed: CapacityObservation) -> ProviderStatus {
        let error = error(for: pool, observed)
        let accelerators = AcceleratorMachines(of: pool, observed)
        let inventory = accelerators.inventory
        let machines = governs(pool, observed) ? inventory.machines : []
        let ready = machines.filter { $0.isReady && !$0.isDraining }.reduce(0) { $0 + $1.size }
        let widening = error == nil ? observed.target.flatMap { self.widening(of: $0, beyond: pool) } : nil
        let progress =
            error.map { ProviderProgress($0.reason.rawValue, $0.message) }
            ?? widening.map {
                let effect = pool.correctsDrift ? "the pool gets no new nodes" : "its limit is not increased"
                return ProviderProgress(
                    ProvisioningError.Reason.unconfirmedType.rawValue, "\($0); until then \(effect)")
            } ?? progress(of: pool, accelerators, inventory.karpenter, ready: ready)
        var status = ProviderStatus(
            isReady: progress.isReady, reason: progress.reason, replicas: max(0, pool.spec.desiredReplicas),
            readyReplicas: ready, nodes: machines, message: ProviderConditions.bounded(progress.message),
            providerMessage: progress.providerMessage.map(ProviderConditions.bounded))
        status.drift = widening
        return status
    }

    public func fleet(of pool: AdmittedPool, observed: CapacityObservation) -> Fleet {
        guard hasTakenOver(pool), let target = observed.target else { return Fleet(machines: []) }
        let accelerators = AcceleratorMachines(of: pool, observed)
        let machines = Fleet.machines(ofClaims: accelerators.launched, nodes: observed.nodes) { claim, machine in
            machine.size = accelerators.size(of: claim)
        }
        // Below a higher limit, Karpenter would make a deleted machine again.
        let limits = NodePoolLimits(of: target, for: pool, size: pool.spec.desiredReplicas, accelerators)
        return Fleet(
            machines: machines, removesSurplus: error(for: pool, observed) == nil && limits.areSatisfied(by: target))
    }

    /// Whether the machines are the pool's. Those of a NodePool that it has not taken over cost it nothing.
    private func governs(_ pool: AdmittedPool, _ observed: CapacityObservation) -> Bool {
        hasTakenOver(pool) || observed.target.map { Self.isMarked($0, by: pool) } == true
    }

    private func progress(
        of pool: AdmittedPool, _ accelerators: AcceleratorMachines, _ inventory: KarpenterInventory, ready: Int
    ) -> ProviderProgress {
        let (spec, observed) = (pool.spec, accelerators.observed)
        let wanted = max(0, spec.desiredReplicas)
        guard let target = observed.target else {
            return ProviderProgress(ConditionReason.provisioning, "\(title) does not exist")
        }
        if let refusal = KarpenterProvider.refusal(of: target, named: settings.name) { return refusal }
        let staying = accelerators.stayingSize
        if staying > wanted {
            return ProviderProgress(
                ConditionReason.draining,
                "\(title) has \(spec.sizeText(staying)), but \(wanted) \(wanted == 1 ? "is" : "are") admitted")
        }
        guard KarpenterProvider.isAccepted(target) else {
            return ProviderProgress(
                ConditionReason.provisioning,
                "Karpenter has not accepted \(title) yet; if this persists, check that Karpenter is running")
        }
        let draining = KarpenterProvider.draining(inventory.machines.count - inventory.staying)
        guard wanted > 0 else {
            return ProviderProgress(
                ConditionReason.ready, KarpenterProvider.withoutNodes(pool) + draining, isReady: true)
        }
        let place = spec.countsGPUs && ready > 0 ? ", in \(NumberText.count(inventory.ready, "node"))" : ""
        let count = "\(ready) of at most \(spec.sizeText(wanted)) \(wanted == 1 ? "is" : "are") ready\(place)"
        if staying < wanted, var failure = KarpenterProvider.failure(of: pool, observed, inventory, isStatic: false) {
            failure.message = "\(count); \(failure.message)"
            return failure
        }
        let growth =
            KarpenterProvider.isStatic(target)
            ? "spec.replicas of \(title) sets the number of nodes" : "Karpenter provisions nodes when pods need them"
        return ProviderProgress(ConditionReason.ready, "\(count); \(growth)\(draining)", isReady: true)
    }
}
