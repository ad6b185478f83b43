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
            let peak: Int = decoded.workload?.gpusDuringSync ?? 0
            let changesStrategy: Bool = change.before?[change.strategyField] != change.after?[change.strategyField]
            // For a workload's range, the written object is its autoscaler.
            guard old != new || changesStrategy || peak > 0 || sizes?.after.gpusOutside != sizes?.before.gpusOutside,
                let taken = request.changes.first(where: { $0.name == change.stepName })?.takenSyncedPaths,
                !taken.isEmpty
            else { return nil }
            var step: History.Step = History.Step(.operation(.scale), by: request, at: context.now)
            (step.countedKind, step.name) = (change.kind, change.target)
            step.restoredGPUs = max(sizes?.before.gpusOutside ?? 0, peak)
            if taken.contains("/spec/replicas") || taken.contains("/spec/minReplicas") { step.restoredReplicas = old }
            if taken.contains(where: { $0.hasPrefix("/spec/\(change.strategyField)") }) {
                step.restoredStrategy = change.before?[change.strategyField]?.objectValue
            }
            return step
        }
    }
}

extension WorkloadChange {
    /// The most GPUs while a sync tool restores the earlier template, with the replicas and the strategy of its manifest. Zero if that
    /// starts no pods beside the present ones.
    fileprivate var gpusDuringSync: Int {
        guard change.changesTemplate else { return 0 }
        let alone: Int = rollbackSurgeGPUs > 0 ? most.after.gpusOutside + rollbackSurgeGPUs : 0
        guard change.kind == .deployment, let synced = change.state.synced, most.after.pods > 0 else { return alone }
        let replicas: Int = synced.replicas ?? most.before.pods
        let strategy: RolloutStrategy = RolloutStrategy(
            of: .deployment, change.withSyncedStrategy(change.before), replicas: replicas)
        let extra: Int = change.keepsOldPods ? most.after.pods : min(most.after.pods, strategy.surge + strategy.overlap)
        return max(alone, most.before.gpusOutside(ofPods: replicas) + most.after.gpusOutside(ofPods: extra))
    }
}

extension GateContext {
    var recentSyncedSizes: [(id: WorkloadID, step: History.Step)] {
        History(steps: commitments.operations.filter { $0.restoredGPUs != nil }.map(\.step))
            .within(AllowanceReview.window, at: now).steps.compactMap(\.withSyncedTarget)
    }

    /// What the recent writes to each workload have taken from its sync tool.
    func syncedSpecs(in namespace: String) -> [WorkloadID: WorkloadState.SyncedSpec] {
        let steps: [(WorkloadID, History.Step)] = recentSyncedSizes.filter { $0.step.namespace == namespace }
        return Dictionary(steps) { $0.merged(with: $1) }.mapValues {
            WorkloadState.SyncedSpec(replicas: $0.restoredReplicas, strategy: $0.restoredStrategy)
        }
    }
}

extension History.Step {
    var withSyncedTarget: (id: WorkloadID, step: History.Step)? {
        guard let countedKind, let name else { return nil }
        return (WorkloadID(countedKind, name), self)
    }
}

extension TargetChange {
    /// Without a field that an earlier write has taken, whose value is no longer the one in the manifest.
    var takenSyncedPaths: [String] {
        guard owners.contains(where: { $0.restores == .onSync }) else { return [] }
        return changedPaths.filter {
            state.managers.managers(of: $0, in: [kind.contentField: before ?? [:]]).contains(where: \.hasManifest)
        }
    }

    var strategyField: String { kind == .deployment ? "strategy" : "updateStrategy" }

    /// The spec with the strategy from before this change and the earlier ones that a sync tool will revert.
    func withSyncedStrategy(_ spec: JSONValue?) -> JSONValue? {
        var spec: JSONValue? = spec
        spec?[strategyField] = state.synced?.strategy.map(JSONValue.object) ?? before?[strategyField]
        return spec
    }
}
