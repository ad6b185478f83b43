import InterlockAPI
import JSON

/// A sync tool reverts a change without asking anybody, so other workloads can count neither on the GPUs that it frees, nor on the pods
/// that it adds.
extension GateInput {
    /// The write takes the fields from the sync tool, so afterward only a record can tell what it will restore.
    var syncedSizes: [History.Step] { changes.compactMap(syncedSize) + request.changes.flatMap(syncedRestarts) }

    private func syncedSize(of decoded: DecodedChange) -> History.Step? {
        let (change, sizes) = (decoded.change, decoded.workload?.most)
        let (old, new): (Int?, Int?) =
            change.through == nil
            ? (change.before?["replicas"].podCount, change.after?["replicas"].podCount)
            : (change.state.minReplicasBefore, change.state.minReplicasAfter)
        let peak: Int = decoded.workload?.gpusDuringSync ?? 0
        let changesStrategy: Bool = change.before?[change.strategyField] != change.after?[change.strategyField]
        let changesTemplate: Bool = change.revisionQuery != nil && change.changesTemplate
        // For a workload's range, the written object is its autoscaler.
        guard
            old != new || changesStrategy || changesTemplate || peak > 0
                || sizes?.after.gpusOutside != sizes?.before.gpusOutside,
            let taken = request.changes.first(where: { $0.name == change.stepName })?.takenSyncedPaths,
            !taken.isEmpty || change.autoscalesSyncedReplicas
                || (peak > 0 && change.synced?.restoresTemplate == true)
        else { return nil }
        var step: History.Step = syncStep(for: change, gpus: max(sizes?.before.gpusOutside ?? 0, peak))
        if taken.contains("/spec/replicas") || taken.contains("/spec/minReplicas") { step.restoredReplicas = old }
        if change.takesSynced(change.strategyField) {
            step.restoredStrategy = change.before?[change.strategyField]?.objectValue
        }
        if changesTemplate, change.takesSynced("template") {
            step.restoredPodGPUs = sizes?.before.gpusOutside(ofPods: 1) ?? 0
        }
        return step
    }

    /// A reloader restarts its workloads again when the earlier values of a ConfigMap or a Secret return.
    private func syncedRestarts(after change: TargetChange) -> [History.Step] {
        guard change.kind.isReloadable, !change.takenSyncedPaths.isEmpty else { return [] }
        return change.reloads.map { restart in
            let workload: WorkloadChange? = workloads.reloaded.first {
                $0.change.kind == restart.kind && $0.change.target == restart.target
            }
            var step: History.Step = syncStep(
                for: restart, gpus: workload.map { $0.most.after.gpusOutside + $0.surgeGPUs } ?? 0)
            step.restoredPodGPUs = workload?.most.after.gpusOutside(ofPods: 1) ?? 0
            return step
        }
    }

    private func syncStep(for change: TargetChange, gpus: Int) -> History.Step {
        var step: History.Step = History.Step(.operation(.scale), by: request, at: context.now)
        (step.countedKind, step.name, step.restoredGPUs) = (change.kind, change.target, gpus)
        return step
    }
}

extension WorkloadChange {
    /// The most GPUs while a sync tool restores the earlier template, with the replicas and the strategy of its manifest. Zero if that
    /// starts no pods beside the present ones.
    fileprivate var gpusDuringSync: Int {
        guard change.changesTemplate || change.synced?.restoresTemplate == true else { return 0 }
        let alone: Int =
            change.changesTemplate && rollbackSurgeGPUs > 0 ? most.after.gpusOutside + rollbackSurgeGPUs : 0
        let replicas: Int = change.restoredReplicas ?? most.after.pods
        guard change.synced != nil || replicas > most.before.pods, most.after.pods > 0 else { return alone }
        let restored: Int = max(
            most.before.gpusOutside(ofPods: replicas), (change.synced?.podGPUs ?? 0) * min(replicas, 1 << 20))
        // Other kinds stop a pod before they start its replacement.
        guard change.kind == .deployment else { return max(alone, restored) }
        let strategy: RolloutStrategy = RolloutStrategy(
            of: .deployment, change.withSyncedStrategy(change.after), replicas: replicas)
        let extra: Int = change.keepsOldPods ? most.after.pods : min(most.after.pods, strategy.surge + strategy.overlap)
        return max(alone, restored + most.after.gpusOutside(ofPods: extra))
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
            WorkloadState.SyncedSpec(
                replicas: $0.restoredReplicas, strategy: $0.restoredStrategy,
                podGPUs: $0.restoredPodGPUs)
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

    var synced: WorkloadState.SyncedSpec? { state.later.syncs[WorkloadID(kind, target)] }

    /// Those of the manifest, if this change or an earlier one has taken them from a sync tool.
    var restoredReplicas: Int? { synced?.replicas ?? (takesSynced("replicas") ? before?["replicas"].podCount : nil) }

    func takesSynced(_ field: String) -> Bool {
        takenSyncedPaths.contains { $0 == "/spec/\(field)" || $0.hasPrefix("/spec/\(field)/") }
    }

    /// Whether it is the range of an autoscaler for replicas that a manifest sets too. Each sync then overrides the autoscaler.
    var autoscalesSyncedReplicas: Bool {
        through != nil
            && state.managers.managers(of: "/spec/replicas", in: ["spec": before ?? [:]]).contains {
                $0.restores == .onSync
            }
    }

    var strategyField: String { kind.strategyField }

    /// The spec with the strategy that a sync tool will restore after this change and the earlier ones.
    func withSyncedStrategy(_ spec: JSONValue?) -> JSONValue? {
        var spec: JSONValue? = spec
        if let strategy = synced?.strategy.map(JSONValue.object)
            ?? (takesSynced(strategyField) ? before?[strategyField] : nil)
        {
            spec?[strategyField] = strategy
        }
        return spec
    }
}

extension TargetKind {
    var strategyField: String { self == .deployment ? "strategy" : "updateStrategy" }
}
