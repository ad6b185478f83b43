import InterlockAPI
import KubeCore

extension GateContext {
    /// The pods and workloads of some namespaces.
    func ownerTrees(where isNeeded: (String) -> Bool) -> [OwnerTree] {
        let sections = commitments.existing.sections.filter { isNeeded($0.namespace) }
        let raised = sections.isEmpty ? [:] : commitments.raised
        return sections.map { section in
            let basis = WorkloadInventory.Basis(
                prices: prices, pools: PoolRoom(commitments).basis, raised: raised[section.namespace] ?? [])
            return section.tree(basis, pricing: PodPricing(section.workloads, commitments, prices: prices))
        }
    }

    /// The workloads of one namespace, as if no other took room in a pool.
    func workloads(in namespace: String) -> [WorkloadID: NamespaceSums.Workload] {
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
        return GateContext(
            policies: policies, prices: prices, commitments: commitments, spend: spend, signers: signers, now: now)
    }
}
