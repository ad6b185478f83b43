import InterlockAPI
import JSON

/// A sync tool reverts a reduction without asking anybody, so the GPUs that it frees are no room for other workloads.
extension GateInput {
    /// The write takes the fields from the sync tool, so afterward only a record can tell what it will restore. That includes
    /// an increase, after which a reduction no longer shows the size in the manifest.
    var syncedSizes: [History.Step] {
        workloads.changed.compactMap { workload in
            // An autoscaler's range is a field of the autoscaler.
            guard workload.most.after.gpusOutside != workload.most.before.gpusOutside,
                request.changes.first(where: { $0.name == workload.change.stepName })?.takesSyncedField == true
            else { return nil }
            var step: History.Step = History.Step(.operation(.scale), by: request, at: context.now)
            (step.countedKind, step.name) = (workload.change.kind, workload.change.target)
            step.restoredGPUs = workload.most.before.gpusOutside
            return step
        }
    }

    /// What sync tools have yet to give back after this request and those of the last hour.
    func gpusAfterSyncs(under policy: CompiledPolicy, in scope: SpendScope) -> Int {
        let recent: History = context.commitments.operations.history.within(AllowanceReview.window, at: context.now)
        var restored: [String: [WorkloadID: Int]] = [:]
        for step in recent.steps + syncedSizes {
            guard let gpus = step.restoredGPUs, let kind = step.countedKind, let name = step.name else { continue }
            restored[step.namespace, default: [:]].merge([WorkloadID(kind, name): gpus], uniquingKeysWith: max)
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

extension TargetChange {
    /// False for a field that an earlier write has taken, whose value is no longer the one in the manifest.
    fileprivate var takesSyncedField: Bool {
        owners.contains { $0.restores == .onSync }
            && changedPaths.contains {
                state.managers.managers(of: $0, in: [kind.contentField: before ?? [:]]).contains(where: \.hasManifest)
            }
    }
}
