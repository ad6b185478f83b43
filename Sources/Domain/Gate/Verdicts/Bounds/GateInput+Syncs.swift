import InterlockAPI
import JSON

/// A sync tool reverts a new size without asking anybody, so other workloads can count neither on the GPUs that it frees, nor on the pods
/// that it adds.
extension GateInput {
    /// The write takes the fields from the sync tool, so afterward only a record can tell what it will restore.
    var syncedSizes: [History.Step] {
        changes.compactMap { decoded -> History.Step? in
            let (change, sizes) = (decoded.change, decoded.workload?.most)
            let (old, new): (Int?, Int?) =
                change.through == nil
                ? (change.before?["replicas"].podCount, change.after?["replicas"].podCount)
                : (change.state.minReplicasBefore, change.state.minReplicasAfter)
            // An autoscaler's range is a field of the autoscaler.
            guard old != new || sizes?.after.gpusOutside != sizes?.before.gpusOutside,
                request.changes.first(where: { $0.name == change.stepName })?.takesSyncedField == true
            else { return nil }
            var step: History.Step = History.Step(.operation(.scale), by: request, at: context.now)
            (step.countedKind, step.name) = (change.kind, change.target)
            (step.restoredGPUs, step.restoredReplicas) = (sizes?.before.gpusOutside ?? 0, old)
            return step
        }
    }

    /// What sync tools have yet to give back after this request and those of the last hour.
    func gpusAfterSyncs(under policy: CompiledPolicy, in scope: SpendScope) -> Int {
        var restored: [String: [WorkloadID: Int]] = [:]
        for (id, step) in context.recentSyncedSizes + syncedSizes.compactMap(\.withSyncedTarget) {
            restored[step.namespace, default: [:]].merge([id: step.restoredGPUs ?? 0], uniquingKeysWith: max)
        }
        var missing: Int = 0
        for tree in restored.isEmpty ? [] : ownerTrees(under: policy, in: scope) {
            for (id, gpus) in restored[tree.namespace] ?? [:] where tree.counts(id, under: policy, in: scope) {
                missing += max(0, gpus - size(of: id, in: tree).gpusOutside)
            }
        }
        return missing
    }

    /// After the request.
    private func size(of id: WorkloadID, in tree: OwnerTree) -> WorkloadSize {
        let changed: WorkloadChange? = workloads.changed.last {
            tree.namespace == request.namespace && WorkloadID($0.change.kind, $0.change.target) == id
        }
        return changed?.most.after
            ?? WorkloadSize(
                of: tree.branches[id]?.shape, in: tree.namespace, PoolRoom(context.commitments), prices: context.prices)
    }
}

extension GateContext {
    var recentSyncedSizes: [(id: WorkloadID, step: History.Step)] {
        History(steps: commitments.operations.filter { $0.restoredGPUs != nil }.map(\.step))
            .within(AllowanceReview.window, at: now).steps.compactMap(\.withSyncedTarget)
    }
}

extension History.Step {
    fileprivate var withSyncedTarget: (id: WorkloadID, step: History.Step)? {
        guard let countedKind, let name else { return nil }
        return (WorkloadID(countedKind, name), self)
    }
}

extension TargetChange {
    /// False for a field that an earlier write has taken, whose value is no longer the one in the manifest.
    fileprivate var takesSyncedField: Bool {
        owners.contains { $0.restores == .onSync }
            && changedPaths.contains {
                state.managers.managers(of: $0, in: [kind.contentField: before ?? [:]]).contains(where: \.hasManifest)
            }
    }
}
