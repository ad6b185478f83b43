import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

extension Controllers {
    /// Reconciles pools when an object of their provider changes, and when a provider is installed or removed.
    func connect(to capacity: ProviderCache, _ cluster: ClusterCache) {
        for (kind, informer) in capacity.informers {
            pools.watch(informer) { change in
                guard let object = change.object.value else { return [] }
                let target =
                    MachineProviders.target(ofMachine: object) ?? ResourceReference(kind: kind, key: change.key)
                return cluster.pools(at: target)
            }
        }
        for warnings in capacity.warnings.values.joined() {
            pools.watch(warnings) { change in
                guard let event = change.object.value else { return [] }
                return MachineProviders.all.compactMap { $0.target(ofWarning: event) }.flatMap(cluster.pools(at:))
            }
        }
        pools.watch(capacity.nodes) { [weak capacity] change in
            guard NodeChange.isRelevant(change), let node = change.object.value else { return [] }
            return capacity?.targets(ofMachine: node).flatMap(cluster.pools(at:)) ?? []
        }
        // The notice before a budget closing starts, moves and ends with the ledger's forecast.
        pools.watch(cluster.ledgers) { change in
            var versions = [change.object]
            if case .updated(let old, _) = change { versions.append(old) }
            let closings = versions.flatMap { $0.document["status"]?["closings"]?.elements ?? [] }
            guard closings.contains(where: { $0.string(at: "warnedAt") != nil }),
                let policy = change.object.document.string(at: "spec", "policy").flatMap(cluster.compiledPolicy)
            else { return [] }
            return cluster.pools(inNamespacesOf: policy).filter(\.status.isClosable).map(\.key)
        }
        capacity.onChange { [pools] in
            for pool in cluster.pools.store.objects where pool.hasProvider { pools.enqueue(pool.key) }
        }
        for (kind, controller) in unmanaged { connect(controller, for: kind, capacity: capacity, cluster: cluster) }
    }

    /// Reconciles a target when it, one of its machines, or a pool that names it changes.
    private func connect(
        _ controller: Controller, for kind: ResourceKind, capacity: ProviderCache, cluster: ClusterCache
    ) {
        guard let targets = capacity.informers[kind] else { return }
        controller.watch(targets)
        for machines in MachineProviders.machineKinds.compactMap({ capacity.informers[$0] }) {
            controller.watch(machines) { change in
                guard let object = change.object.value,
                    let target = MachineProviders.target(ofMachine: object), target.kind == kind
                else { return [] }
                return [target.key]
            }
        }
        if MachineProviders.provider(ofTargets: kind)?.machineKind == nil {
            controller.watch(capacity.nodes) { [weak capacity] change in
                guard NodeChange.isRelevant(change), let node = change.object.value else { return [] }
                return capacity?.targets(ofMachine: node).filter { $0.kind == kind }.map(\.key) ?? []
            }
        }
        controller.watch(cluster.pools) { change in
            var references = ProviderIndex.targets(of: change.object)
            if case .updated(let old, _) = change { references.formUnion(ProviderIndex.targets(of: old)) }
            return references.filter { $0.kind == kind }.map(\.key)
        }
        controller.watch(cluster.prices) { $0.changesSpec ? targets.store.objects.map(\.key) : [] }
    }
}

extension CachedObject<GPUNodePool> {
    fileprivate var hasProvider: Bool {
        guard let pool = value else { return false }
        return pool.spec.hasMachines || pool.status.provider != nil
    }
}

/// Filters changes of Nodes: each Node updates its own status every few minutes.
enum NodeChange {
    static func isRelevant(_ change: Change<JSONValue>) -> Bool {
        guard case .updated(let old, let new) = change, let before = old.value,
            let after = new.value
        else { return true }
        return relevantValues(before) != relevantValues(after)
    }

    private static func relevantValues(_ node: JSONValue) -> [JSONValue?] {
        let ready = node.condition("Ready")?.status
        return [
            node[path: "metadata", "labels"], node[path: "metadata", "deletionTimestamp"], ready?.rawValue.json,
            node[path: "status", "capacity"], node[path: "spec", "taints"],
        ]
    }
}
