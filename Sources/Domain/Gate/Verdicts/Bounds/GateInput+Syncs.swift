import InterlockAPI

extension GateInput {
    /// What sync tools have yet to give back after this request and those of the last hour.
    func gpusAfterSyncs(under policy: CompiledPolicy, in scope: SpendScope) -> Int {
        var restored: [String: [WorkloadID: Int]] = [:]
        for (id, step) in context.recentSyncedSizes + syncedSizes.compactMap(\.withSyncedTarget) {
            restored[step.namespace, default: [:]].merge([id: step.restoredGPUs ?? 0], uniquingKeysWith: max)
        }
        var missing: Int = 0
        for tree in restored.isEmpty ? [] : ownerTrees(under: policy, in: scope) {
            for (id, gpus) in restored[tree.namespace] ?? [:] where tree.counts(id, under: policy, in: scope) {
                missing += max(0, gpus - countedGPUs(of: id, in: tree))
            }
        }
        return missing
    }

    /// After the request. A rollout and its reversal follow each other, so they share their room.
    private func countedGPUs(of id: WorkloadID, in tree: OwnerTree) -> Int {
        let changed: WorkloadChange? = (workloads.changed + workloads.reloaded).last {
            tree.namespace == request.namespace && WorkloadID($0.change.kind, $0.change.target) == id
        }
        if let changed { return changed.most.after.gpusOutside + changed.surgeGPUs }
        let pools: PoolRoom = PoolRoom(context.commitments)
        return WorkloadSize(of: tree.branches[id]?.shape, in: tree.namespace, pools, prices: context.prices).gpusOutside
    }
}
