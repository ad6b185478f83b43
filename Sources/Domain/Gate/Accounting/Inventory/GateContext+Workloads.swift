import InterlockAPI
import KubeCore
import Synchronization

extension GateContext {
    /// Some namespaces, each with the payers of its workloads.
    func sections(where isNeeded: (String) -> Bool) -> [(WorkloadInventory.Section, [RaisedWorkload])] {
        let sections = commitments.existing.currentSections.filter { isNeeded($0.namespace) }
        let raised = sections.isEmpty ? [:] : commitments.raised(in: Set(sections.map(\.namespace)))
        return sections.map { ($0, raised[$0.namespace] ?? []) }
    }

    /// The pods and workloads of some namespaces.
    func ownerTrees(where isNeeded: (String) -> Bool) -> [OwnerTree] {
        if let all = knownTrees.withLock({ $0 }) { return all.filter { isNeeded($0.namespace) } }
        return sections(where: isNeeded).map { section, raised in section.tree(raised: raised, in: self) }
    }

    var allOwnerTrees: [OwnerTree] {
        let all: [OwnerTree] = ownerTrees { _ in true }
        knownTrees.withLock { $0 = all }
        return all
    }

    /// The workloads of one namespace, as if no other took room in a pool.
    ///
    /// - Parameter kind: of those that the caller looks up.
    /// - Returns: nil if they depend on something unread, so that a missing one may still exist.
    func workloads(of kind: TargetKind, in namespace: String) -> [WorkloadID: NamespaceSums.Workload]? {
        guard unread(forWorkloadOf: kind, in: namespace).isEmpty else { return nil }
        var pools = PoolRoom(commitments)
        return ownerTrees { $0 == namespace }.first?.sums(&pools, prices: prices).workloads ?? [:]
    }

    /// The same with the GPUs that pods hold on each pool, in all and for each of some workloads.
    func withHoldings(in trees: [OwnerTree], of workloads: [WorkloadID], in namespace: String) -> GateContext {
        let held = trees.reduce(into: [:]) { $0.merge($1.gpuUnitsOnPools, uniquingKeysWith: +) }
        guard !held.isEmpty else { return self }
        var tenants: [PoolTenant: Int] = [:]
        for id in workloads {
            let key = ObjectKey(namespace: namespace, name: id.name)
            for (pool, units) in trees.first(where: { $0.namespace == namespace })?.gpuUnitsOnPools(of: id) ?? [:] {
                tenants[PoolTenant(pool: pool, kind: id.kind, workload: key)] = Accelerators.gpus(inUnits: units)
            }
        }
        var commitments = commitments
        commitments.gpusHeld = held.mapValues(Accelerators.gpus(inUnits:))
        commitments.gpusHeldByWorkload = tenants
        return with(commitments)
    }
}
