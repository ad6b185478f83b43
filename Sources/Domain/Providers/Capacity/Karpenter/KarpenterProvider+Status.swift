import InterlockAPI
import JSON
import KubeCore
import Text

extension KarpenterProvider {
    public func status(of pool: AdmittedPool, observed: CapacityObservation) -> ProviderStatus {
        // The nodes of another owner's NodePool do not cost this pool anything. Those of its predecessor do.
        let isForeign =
            observed.target.map { Self.isForeign($0, to: pool) && !Self.wasCreated($0, for: pool.key) } == true
        let inventory =
            isForeign
            ? KarpenterInventory(claims: [], nodes: [])
            : KarpenterInventory(claims: observed.machines, nodes: observed.nodes)
        let error = error(for: pool, observed)
        let progress =
            error.map { ProviderProgress($0.reason.rawValue, $0.message) } ?? progress(of: pool, observed, inventory)
        let wanted = max(0, pool.spec.desiredReplicas)
        // With limits, Karpenter makes nodes only for pods, so none is missing.
        let mustMakeAll = isStatic(observed) || error != nil
        return ProviderStatus(
            isReady: progress.isReady, reason: progress.reason, replicas: wanted, readyReplicas: inventory.ready,
            nodes: inventory.machines, missing: mustMakeAll ? max(0, wanted - inventory.joined) : 0,
            message: progress.message, providerMessage: progress.providerMessage.map(ProviderConditions.bounded))
    }

    private func progress(
        of pool: AdmittedPool, _ observed: CapacityObservation, _ inventory: KarpenterInventory
    ) -> ProviderProgress {
        let name = name(of: pool)
        let wanted = max(0, pool.spec.desiredReplicas)
        guard let target = observed.target else {
            return ProviderProgress(ConditionReason.provisioning, "NodePool \(name) does not exist yet")
        }
        if let refusal = Self.refusal(of: target, named: name) { return refusal }
        let isStatic = isStatic(observed)
        let failure = Self.failure(of: pool, observed, inventory, isStatic: isStatic)
        if var progress = leaving(of: pool, observed, inventory) {
            if let failure { progress.message += "; \(failure.message)" }
            return progress
        }
        guard Self.isAccepted(target) else {
            return ProviderProgress(
                ConditionReason.provisioning,
                "Karpenter has not accepted NodePool \(name) yet; if this persists, check that Karpenter is running"
                    + (wanted == 0 ? "; \(Self.withoutNodes(pool))" : ""))
        }
        let draining = Self.draining(inventory.machines.count - inventory.staying)
        guard wanted > 0 else {
            return ProviderProgress(ConditionReason.ready, Self.withoutNodes(pool) + draining, isReady: true)
        }
        let count =
            "\(inventory.ready) of \(isStatic ? "" : "at most ")\(NumberText.count(wanted, "node is", plural: "nodes are")) ready"
        if inventory.ready < wanted, var failure {
            failure.message = ProviderConditions.bounded("\(count); \(failure.message)")
            return failure
        }
        guard isStatic else {
            return ProviderProgress(
                ConditionReason.ready, "\(count); Karpenter provisions nodes when pods need them\(draining)",
                isReady: true)
        }
        if inventory.ready >= wanted { return ProviderProgress(ConditionReason.ready, count + draining, isReady: true) }
        let waited = pool.waitingSince.flatMap { since in observed.now.map { $0 - since } } ?? .zero
        let isIdle = observed.machines.isEmpty && inventory.machines.isEmpty && waited >= .seconds(60)
        let advice = "; Karpenter has not launched any nodes, so check that its StaticCapacity feature gate is enabled"
        return ProviderProgress(ConditionReason.provisioning, count + (isIdle ? advice : ""))
    }

    /// Why Karpenter does not use a NodePool; nil if it names no reason.
    static func refusal(of target: JSONValue, named name: String) -> ProviderProgress? {
        guard let failure = ProviderConditions.failed(["ValidationSucceeded", "NodeClassReady"], of: target) else {
            return nil
        }
        let reason =
            failure.type == "NodeClassReady" ? ConditionReason.nodeClassNotReady : ConditionReason.validationFailed
        return ProviderProgress(
            reason, "Karpenter cannot use NodePool \(name): \(failure.summary)", providerMessage: failure.summary)
    }

    /// After each change of a NodePool, Ready is Unknown until Karpenter has confirmed both conditions again.
    static func isAccepted(_ target: JSONValue) -> Bool {
        target.isTrue(condition: "Ready")
            || ["ValidationSucceeded", "NodeClassReady"].allSatisfy { target.isTrue(condition: $0) }
    }

    /// People take `floor` and `ceiling` for the bounds of an autoscaler.
    static func withoutNodes(_ pool: AdmittedPool) -> String {
        let ceiling = pool.spec.ceiling.map { ", up to the maximum size of \($0)" } ?? ""
        return "no nodes are admitted, so pods cannot be scheduled; add nodes with a task or spec.replicas\(ceiling)"
    }

    /// Nil unless the pool has nodes that are not admitted.
    private func leaving(
        of pool: AdmittedPool, _ observed: CapacityObservation, _ inventory: KarpenterInventory
    ) -> ProviderProgress? {
        let wanted = max(0, pool.spec.desiredReplicas)
        let outdated = observed.machines.count { isOutdated($0, in: pool, observed.target) }
        if outdated > 0, wanted > 0 {
            let nodes = NumberText.count(outdated, "node differs", plural: "nodes differ")
            return ProviderProgress(ConditionReason.replacing, "\(nodes) from the admitted spec, and must be replaced")
        }
        let replaced = observed.machines.count { state(of: $0, in: pool, observed) == .beingReplaced }
        guard inventory.staying - (wanted > 0 ? replaced : 0) > wanted else { return nil }
        return ProviderProgress(
            ConditionReason.draining,
            "\(NumberText.count(inventory.staying, "node exists", plural: "nodes exist")), but \(wanted) \(wanted == 1 ? "is" : "are") admitted"
        )
    }

    /// Why Karpenter makes no further node; nil if nothing is known to prevent it.
    static func failure(
        of pool: AdmittedPool, _ observed: CapacityObservation, _ inventory: KarpenterInventory,
        isStatic: Bool
    ) -> ProviderProgress? {
        // A node that is starting is no failure of a pool that need not have any.
        let own = isStatic ? inventory.failure : inventory.launchFailure
        let health = observed.target.flatMap { ProviderConditions.failed(["NodeRegistrationHealthy"], of: $0) }
        if let failure = own ?? health {
            let reason =
                failure.type == "Launched" && !isStatic ? ConditionReason.launchFailed : ConditionReason.provisioning
            return ProviderProgress(
                failure.reason.contains("InsufficientCapacity") ? ConditionReason.insufficientCapacity : reason,
                "Karpenter reports: \(failure.summary)",
                providerMessage: failure.summary)
        }
        guard inventory.staying < pool.spec.desiredReplicas, let warning = KarpenterWarning.latest(for: pool, observed)
        else { return nil }
        return ProviderProgress(warning.reason, warning.message(for: pool))
    }

    /// Karpenter's limits do not include draining nodes, so their replacements run at the same time.
    static func draining(_ count: Int) -> String {
        switch count {
        case ...0: ""
        case 1: "; 1 more node is draining and incurs cost until it is removed"
        default: "; \(count) more nodes are draining and incur cost until they are removed"
        }
    }
}
