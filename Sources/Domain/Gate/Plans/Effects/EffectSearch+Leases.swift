import InterlockAPI
import JSON
import KubeCore

/// Nothing holds a sync, or the end of a workload that an agent has created, so the writes before them must allow for them.
extension EffectSearch {
    /// Leases that end within this time of each other end together, as those of one deployment of several workloads do.
    private static let sameEnd: Duration = .seconds(900)

    /// A first or a shorter lease on a running workload stops its pods as its deletion does, only later.
    mutating func searchLateLease() {
        let isAnnotated: Bool =
            change.direct?.otherFields.contains { $0.path == PlannedLease.annotationPath && $0.to != nil } == true
        guard isAnnotated || change.state.endsWithLease, kinds.mayRunPods(change.kind),
            change.state.grantedUIDs?.contains(change.targetUID ?? "") != true
        else { return }
        let losses: [FoundEffect] = effectsOfDeletion()
        // The lease is planned after the neighbors were read, so only now does it matter what its end does.
        guard let lease = change.state.lease, lease.start == .new || lease.isShortened, lease.ending.isCreated == true
        else { return }
        for loss in losses where loss.objectsToEarlyEnd {
            let effect: PlannedEffect = loss.effect
            add(
                effect.type, "\(effect.text) when its lease ends", otherOutage: effect.otherOutage,
                affected: effect.affected, remainingPods: effect.remainingPods)
        }
    }

    /// The rollout with which a sync tool takes back the template of this change or of an earlier one. It has the strategy and the replicas
    /// of the manifest, and those that the agent has set where the manifest has none.
    mutating func lossInSync(of live: LivePods) -> PodLoss? {
        // The earlier changes become known only after the neighbors were read.
        if change.state.managers.isSynced, change.through == nil, !isDeletion { _ = answer(to: .budgets) }
        let strategy: RolloutStrategy = RolloutStrategy(of: change.kind, change.after, replicas: live.replicas)
        // A sync can also release a rollout that is held back, whoever has changed the template.
        let isHeld: Bool =
            change.state.managers.isSynced && live.hasOutdated && (!strategy.replacesPods || strategy.partition > 0)
        guard !isDeletion,
            isHeld || change.synced?.restoresTemplate == true
                || (change.changesTemplate && change.takesSynced("template"))
        else { return nil }
        func reversal(from spec: JSONValue?, least: Int?) -> (pods: LivePods, size: Int) {
            var reversal: TargetChange = change
            reversal.after = change.withSyncedStrategy(spec)?.merging(patch: Self.reload)
            // The manifest can resume the rollout too.
            reversal.after?["paused"] = nil
            let written: Int? =
                change.through == nil ? spec?["replicas"].podCount : least.map { min($0, live.replicas) }
            let size: Int = min(written ?? live.replicas, change.restoredReplicas ?? .max)
            return (LivePods(ready: change.changesTemplate ? live.ready : min(live.ready, size), of: reversal), size)
        }
        let (pods, size) = reversal(from: change.after, least: change.state.minReplicasAfter)
        var baseline: PodTurnover = pods.turnover(withoutChangeAt: size)
        if change.changesTemplate {
            // With the same strategy, it loses no more than the rollout of the change itself.
            if change.withSyncedStrategy(change.after) == change.after, change.after?["paused"] != true { return nil }
        } else {
            // The sync is due without this change too.
            let earlier = reversal(from: change.before, least: change.state.minReplicasBefore)
            baseline = earlier.pods.turnover(withChangeAt: earlier.size)
        }
        var loss: PodLoss = PodLoss(
            cause: .rollout, kind: change.kind, pods: pods.pods, turnover: pods.turnover(withChangeAt: size),
            baseline: baseline, replicas: size, isCertain: false, isAfterSync: true)
        loss.revertsEarlierWrite = !change.changesTemplate
        return loss
    }

    /// The replicas that a sync tool removes again take their volumes with them, like those of a lease.
    mutating func searchClaimsInSync() {
        let isScaled: Bool = change.through != nil
        let (old, new): (Int?, Int?) =
            isScaled
            ? (change.state.replicas, change.state.minReplicasAfter)
            : (change.before?["replicas"].podCount, change.after?["replicas"].podCount)
        guard change.kind == .statefulSet, let old, let new, new > old,
            change.state.hasSyncedMinimum || change.restoredReplicas != nil
        else { return }
        searchClaims(
            from: change.after?.merging(patch: ["replicas": new.json]), downTo: max(old, change.synced?.replicas ?? 0),
            when: " when a sync tool reverts it")
    }

    /// Nil unless a sync tool is about to replace the pods of this one's workload.
    func syncedRollout(of pod: PodView) -> WorkloadState.SyncedSpec? {
        change.state.later.syncs.first {
            $0.value.restoresTemplate && ($0.key.kind.name, $0.key.name) == pod.workload ?? ("", "")
        }?.value
    }

    /// The same pods after the ends of leases and the next syncs. If a lease stops the target too, it needs the others only until then.
    func lasting(_ pods: [PodView]) -> [PodView] {
        func owner(of pod: PodView) -> (kind: String, name: String) { pod.workload ?? (TargetKind.pod.name, pod.name) }
        let own: (kind: String, name: String) =
            (change.kind == .pod ? pods.first(where: isOfTarget).map(owner) : nil) ?? (change.kind.name, change.target)
        var gone: Set<String> = []
        let ends: [WorkloadID: Timestamp] = change.state.later.leases
        let ownEnd: Timestamp? = ends.first { ($0.key.kind.name, $0.key.name) == own }?.value
        var remaining: [WorkloadID: Int] = change.state.later.syncs.compactMapValues(\.replicas)
        for (id, end) in ends where ownEnd.map({ end + Self.sameEnd < $0 }) ?? true { remaining[id] = 0 }
        for (id, replicas) in remaining {
            if (id.kind.name, id.name) == own {
                if replicas == 0 { return pods }
                // `searchWorkload` judges the smaller size, and only a StatefulSet keeps the replacement of a deleted pod instead.
                guard change.kind == .pod, id.kind == .statefulSet else { continue }
            }
            // A StatefulSet removes its highest ordinals, and other controllers their unready pods first.
            func rank(_ pod: PodView) -> Int { id.kind == .statefulSet ? pod.ordinal : pod.isServing ? 0 : 1 }
            let group: [PodView] = pods.filter { owner(of: $0) == (id.kind.name, id.name) }
            gone.formUnion(group.sorted { rank($0) < rank($1) }.dropFirst(replicas).map(\.name))
        }
        return pods.filter { !gone.contains($0.name) }
    }
}

extension FoundEffect {
    /// The pods of a leased workload, and a Service that is only theirs, are the agent's to lose.
    fileprivate var objectsToEarlyEnd: Bool {
        service.map { $0.isShared || !$0.routes.isEmpty } ?? (effect.remainingPods != nil || effect.type == .unknown)
    }
}

extension Snapshot {
    /// What others lose if a leased workload stops now; nil if nothing.
    ///
    /// - Parameter deletion: of that workload, with its neighbors.
    package func lossOfEarlyEnd(like deletion: TargetChange, in namespace: String) -> String? {
        context.withLaterEnds([deletion], in: namespace).flatMap {
            EffectSearch(DecodedChange($0.endingEarly), under: context.policies).found
        }.first(where: \.objectsToEarlyEnd)?.effect.text
    }
}

extension TargetChange {
    /// Other leases can end early at the same time, so the target cannot count on their pods, although it has a lease too.
    var endingEarly: TargetChange {
        var change: TargetChange = self
        change.state.later.leases[WorkloadID(kind, target)] = nil
        return change
    }

    /// Nil unless a sync tool is about to restore them.
    func syncedReplicas(of kind: TargetKind, _ name: String) -> Int? {
        state.later.syncs[WorkloadID(kind, name)]?.replicas.flatMap { $0 > 0 ? $0 : nil }
    }
}

extension GateContext {
    /// The changes with what the ends of leases and the next syncs will leave of each workload, whatever depends on its pods by then.
    func withLaterEnds(_ changes: [TargetChange], in namespace: String) -> [TargetChange] {
        var later: WorkloadState.LaterEnds = WorkloadState.LaterEnds(syncs: syncedSpecs(in: namespace))
        for lease in commitments.leases
        where lease.namespace == namespace && lease.endedAt == nil && lease.isForeign != true
            && lease.ending.isCreated == true
        {
            // A lease has no end until its workload has been read.
            later.leases[lease.id] = lease.until ?? now + (lease.duration?.duration ?? .zero)
        }
        return changes.map { change in
            var result: TargetChange = change
            result.state.later = later
            if change.through != nil {
                result.state.hasSyncedMinimum =
                    change.autoscalesSyncedReplicas
                    || changes.contains { $0.name == change.stepName && $0.takesSynced("minReplicas") }
            }
            return result
        }
    }
}
