import InterlockAPI
import JSON

/// A sync tool reverts a change without asking anybody, so other workloads can count neither on the GPUs that it frees, nor on the pods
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
            let surge: Int = change.changesTemplate ? decoded.workload?.rollbackSurgeGPUs ?? 0 : 0
            // For a workload's range, the written object is its autoscaler.
            guard old != new || surge > 0 || sizes?.after.gpusOutside != sizes?.before.gpusOutside,
                request.changes.first(where: { $0.name == change.stepName })?.takesSyncedField == true
            else { return nil }
            var step: History.Step = History.Step(.operation(.scale), by: request, at: context.now)
            (step.countedKind, step.name) = (change.kind, change.target)
            step.restoredGPUs =
                sizes.map { max($0.before.gpusOutside, surge > 0 ? $0.after.gpusOutside + surge : 0) } ?? 0
            step.restoredReplicas = old
            return step
        }
    }
}

extension GateContext {
    var recentSyncedSizes: [(id: WorkloadID, step: History.Step)] {
        History(steps: commitments.operations.filter { $0.restoredGPUs != nil }.map(\.step))
            .within(AllowanceReview.window, at: now).steps.compactMap(\.withSyncedTarget)
    }
}

extension History.Step {
    var withSyncedTarget: (id: WorkloadID, step: History.Step)? {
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
