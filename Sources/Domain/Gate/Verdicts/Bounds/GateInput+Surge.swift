import Findings
import InterlockAPI

extension GateInput {
    /// Whether the GPUs of other workloads can decide its verdict.
    package var takesMoreGPUs: Bool {
        workloads.changed.contains { $0.raises || $0.surgeGPUs > 0 || $0.advancesSchedule }
    }

    /// The first GPU limit that the extra pods of rollouts exceed, including the unfinished ones of other workloads. They are
    /// usually gone within minutes, so that requires approval and is no denial.
    func surge(beyondLimitsOf policies: [CompiledPolicy]) -> Finding? {
        [surgeOfAllChanges(beyondLimitsOf: policies), surgeOfFirstHooks(beyondLimitsOf: policies)].compactMap(\.self)
            .max { $0.surgeGPUs < $1.surgeGPUs }
    }

    /// Helm runs these hooks before it changes the workloads, so they start beside a stuck rollout that the command would end.
    private func surgeOfFirstHooks(beyondLimitsOf policies: [CompiledPolicy]) -> Finding? {
        guard request.grant == nil, workloads.changed.contains(where: { $0.addsGPUs && request.runsFirst($0.change) }),
            workloads.changed.contains(where: { !$0.change.createsHook })
        else { return nil }
        var first: ChangeRequest = asked
        first.changes = asked.changes.filter(request.runsFirst)
        return GateInput(first, in: context).surgeOfAllChanges(beyondLimitsOf: policies, isTemporary: true)
    }

    /// - Parameters:
    ///   - isTemporary: whether the total itself only lasts until later writes lower it.
    ///   - extraGPUs: of each changed workload.
    func surgeOfAllChanges(
        beyondLimitsOf policies: [CompiledPolicy], isTemporary: Bool = false,
        extraGPUs: (WorkloadChange) -> Int = \.surgeGPUs
    ) -> Finding? {
        let surging: [WorkloadChange] = (workloads.changed + workloads.reloaded).filter {
            extraGPUs($0) > 0 || $0.advancesSchedule || ($0.unusedRangeGPUs != nil && $0.most.after.gpusOutside > 0)
                || $0.most.after.gpusOutside > $0.most.before.gpusOutside
        }
        for policy in surging.isEmpty ? [] : policies {
            let bounds: PolicyBounds? = policy.content.bounds
            let limits: [(Int?, BudgetDivision)] = [
                (bounds?.maxGPUs, .policy), (bounds?.maxGPUsPerNamespace, .namespace),
                (bounds?.maxGPUsPerAgent, .agent),
            ]
            for case (let limit?, let division) in limits {
                guard let scope = request.scope(division, of: policy) else { continue }
                let own: [WorkloadChange] = surging.filter {
                    policy.counts($0.change, of: request)
                        && ($0.raises
                            || scope.counts(
                                namespace: request.namespace, agent: $0.counted?.agent, task: $0.counted?.task))
                }
                guard !own.isEmpty else { continue }
                let others: Int =
                    gpusOfOtherRollouts(under: policy, in: scope) + gpusAfterSyncs(under: policy, in: scope)
                    + workloads.idleGPUs(of: policy, for: scope, in: context)
                let extra: Int = own.reduce(others) { $0 + extraGPUs($1) }
                let uncounted: Int = own.filter(isCountedTwice).reduce(extra) { $0 - extraGPUs($1) }
                // No limit denies replicas within an autoscaler's range, although a person may have given its room to others.
                let unused: [Int] = own.compactMap(\.unusedRangeGPUs)
                guard isTemporary || extra > 0 || !unused.isEmpty || own.contains(where: \.advancesSchedule) else {
                    continue
                }
                let peak: Int128 =
                    PolicyTotal(of: policy, .count(.gpus), for: scope, input: self).after
                    + Int128(extra > 0 ? uncounted : -unused.reduce(0, +))
                if peak > limit {
                    return .surgeExceedsGPUs(found: Int(clamping: peak), limit: limit, policy: policy.name)
                }
            }
        }
        return nil
    }

    /// A total has a deleted pod both as a change and under its owner, and so already includes its replacement.
    private func isCountedTwice(_ workload: WorkloadChange) -> Bool {
        workload.change.isReplacedWhileStopping && workload.present == nil
            && context.commitments.existing[request.namespace]?.workloads.pods[workload.change.target] != nil
    }

    func ownerTrees(under policy: CompiledPolicy, in scope: SpendScope) -> [OwnerTree] {
        context.ownerTrees { scope.isAbout($0) && policy.covers(namespace: $0, labels: workloads.labels($0, context)) }
    }

    /// What the unfinished rollouts and the autoscalers of the workloads that the request does not change can still start.
    private func gpusOfOtherRollouts(under policy: CompiledPolicy, in scope: SpendScope) -> Int {
        var gpus: Int = 0
        for tree in ownerTrees(under: policy, in: scope) {
            var extra: [WorkloadID: Int] = otherReplacements(in: tree)
            for (id, rollout) in otherRollouts(in: tree) {
                let most: Int = tree.branches[id]?.shape?.replicas?.most ?? rollout.replicas
                let pods: Int = rollout.peak(scaledTo: most) - max(most, presentPods(of: rollout, id, in: tree))
                extra[id] = max(extra[id] ?? 0, pods)
            }
            for (id, pods) in extra {
                guard let branch = tree.branches[id], tree.counts(id, under: policy, in: scope) else { continue }
                let pools = PoolRoom(context.commitments)
                let size = WorkloadSize(of: branch.shape, in: tree.namespace, pools, prices: context.prices)
                gpus += size.gpusOutside(ofPods: max(0, pods))
                // An autoscaler also adds pods to the old ReplicaSet, which can be larger than those of the spec.
                let held: [Int] = context.podGPUs(of: id, in: tree.namespace, pools)
                if let largest = held.max(), largest > size.gpusOutside(ofPods: 1) {
                    gpus += max(0, largest * size.pods - max(size.gpusOutside, held.reduce(0, +)))
                }
            }
        }
        return gpus
    }

    /// The pods that autoscalers, queues, or the owners of deleted pods, can start beside those that stop slowly, as far as the total does
    /// not have them.
    private func otherReplacements(in tree: OwnerTree) -> [WorkloadID: Int] {
        guard let objects = context.commitments.existing[tree.namespace]?.workloads else { return [:] }
        let changes: [TargetChange] = tree.namespace == request.namespace ? request.changes : []
        let transitions: Set<PodTransition> = Set(changes.flatMap(\.state.otherTransitions).filter { $0.restored > 0 })
        func workload(of pod: PodRecord) -> WorkloadID? {
            pod.owner.map { $0.kind == .replicaSet ? objects.owner(of: $0) ?? $0 : $0 }
        }
        // The cache may not show yet that the pods of the latest deletions and scale-downs are terminating.
        let deleted: [PodRecord] = transitions.filter { $0.uid != nil && !changes.contains(where: $0.isAbout) }
            .compactMap { objects.pods[$0.name] }.filter { $0.until == nil }
        let scaled: [WorkloadID] = objects.scalers.values.map(\.target).filter { $0.kind == .deployment }
        let queued: [WorkloadID] = transitions.filter { $0.kind == TargetKind.job.name }.map {
            WorkloadID(.job, $0.name)
        }
        let ids: Set<WorkloadID> = Set(scaled + queued + deleted.compactMap(workload))
        guard !ids.isEmpty else { return [:] }
        let pods: [WorkloadID?: [PodRecord]] = Dictionary(
            grouping: objects.pods.values.filter { $0.until == nil }, by: workload)
        var extra: [WorkloadID: Int] = [:]
        for id in ids {
            guard let own = pods[id] else { continue }
            let recent: Int = transitions.filter { $0.name == id.name }.map(\.restored).reduce(0, +)
            let most: Int =
                queued.contains(id)
                ? recent : tree.branches[id]?.shape?.replicas?.most ?? own.count { $0.stopsWithin == nil }
            let unseen: Int = deleted.count { $0.stopsWithin == nil && workload(of: $0) == id }
            let slow: Int = unseen + max(recent, own.count { $0.stopsWithin ?? 0 > RolloutProgress.briefGrace })
            if slow > 0 { extra[id] = most + slow - max(most, own.count) }
        }
        for change in changes { extra[WorkloadID(change.kind, change.target)] = nil }
        return extra
    }

    /// The pods of its peak that the total has already. They are counted in the cache, because a status lags behind them.
    private func presentPods(of rollout: RolloutProgress, _ id: WorkloadID, in tree: OwnerTree) -> Int {
        let owners: Set<WorkloadID?> = Set([id] + (tree.branches[id]?.children ?? []))
        // A status no longer has the pods that stop slowly, so those come on top of its peak.
        let includesStopping: Bool = !rollout.hasSlowPods || rollout != tree.rollouts[id]
        guard let objects = context.commitments.existing[tree.namespace]?.workloads else { return 0 }
        let pods: [PodRecord] = objects.pods.values.filter { $0.until == nil && owners.contains($0.owner) }
        // If a policy names ReplicaSets, the total also has the pods that they have yet to create.
        let coming: [Int] = (tree.branches[id]?.children ?? []).map { set in
            max(0, (tree.branches[set]?.shape?.replicas?.most ?? 0) - pods.count { $0.owner == set })
        }
        return coming.reduce(pods.count { includesStopping || $0.stopsWithin == nil }, +)
    }

    private func otherRollouts(in tree: OwnerTree) -> [WorkloadID: RolloutProgress] {
        var rollouts: [WorkloadID: RolloutProgress] = tree.rollouts
        guard tree.namespace == request.namespace else { return rollouts }
        for transition in request.changes.flatMap(\.state.otherTransitions) {
            guard let rollout = transition.rollout else { continue }
            let id = WorkloadID(rollout.kind, transition.name)
            let seen: Int64? = context.commitments.existing[tree.namespace]?.workloads.objects[id]?.observedGeneration
            if seen ?? 0 <= transition.generation ?? 0 { rollouts[id] = rollout }
        }
        for change in request.changes + workloads.reloaded.map(\.change) {
            rollouts[WorkloadID(change.kind, change.target)] = nil
        }
        return rollouts
    }
}

extension OwnerTree {
    /// Whether the total of a limit has this workload.
    func counts(_ id: WorkloadID, under policy: CompiledPolicy, in scope: SpendScope) -> Bool {
        policy.selects(branches[id]?.labels ?? [:])
            && scope.counts(namespace: namespace, agent: raised[id]?.agent, task: raised[id]?.task)
    }
}

extension Finding {
    /// The GPUs by which extra pods can exceed a limit; zero for any other finding.
    var surgeGPUs: Int {
        guard case .surgeExceedsGPUs(let found, let limit, _) = self else { return 0 }
        return found - limit
    }
}
