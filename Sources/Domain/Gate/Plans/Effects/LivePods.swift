import InterlockAPI
import JSON
import KubeCore

/// The pods of the workload that a change is about, and what happens to them with and without that change.
struct LivePods {
    let pods: [PodTurnover.Pod]
    private let change: TargetChange
    /// The revisions that have the workload's template, before and after the change.
    private let current: (before: Set<String>, after: Set<String>)
    /// The ready pods of a DaemonSet that its controller may delete as duplicates.
    private var duplicates: Int = 0
    /// The ready pods of a Deployment that may not have been ready for `minReadySeconds`.
    private var young: Int = 0
    /// See `WorkloadRevisions.totalOfPair`.
    private var totalOfPair: Int?
    /// Whether a rollout is under way whose pods have shown no failure, so that one can become ready at any moment.
    private(set) var awaitsNewPods: Bool = false

    /// For a workload whose status is all that is known, or needs to be: so many ready pods of its present template.
    init(ready count: Int, of change: TargetChange) {
        let labels: [String: String] = PodView.template(in: change.before).labels
        let first: Int = change.before?[path: "ordinals", "start"].podCount ?? 0
        pods = (first..<first + count).map { PodTurnover.Pod(labels: labels, ordinal: $0) }
        self.change = change
        current = ([""], change.changesTemplate ? [] : [""])
    }

    init(_ found: [PodView], _ revisions: WorkloadRevisions, of change: TargetChange) {
        pods = found.filter(\.isActive).map(PodTurnover.Pod.init)
        self.change = change
        let before: Set<String> =
            revisions.isEmpty ? Set(pods.map(\.revision)) : revisions.names(with: change.before?["template"])
        current = (before, change.changesTemplate ? revisions.names(with: change.after?["template"]) : before)
        totalOfPair = revisions.totalOfPair(with: before)
        // With OrderedReady, a StatefulSet removes and replaces no pod while a lower one is unready.
        awaitsNewPods =
            pods.contains { !before.contains($0.revision) } && change.before?["podManagementPolicy"] != "OrderedReady"
            && RolloutStrategy(of: change.kind, change.before, replicas: replicas).replacesPods
            && !found.contains { $0.isActive && before.contains($0.revision ?? "") && $0.isStuck }
        let waits: Bool = change.before?["minReadySeconds"].podCount ?? 0 > 0
        if change.kind == .deployment, waits || revisions.haveMinReadySeconds {
            let isKnown: Bool = change.state.isStatusCurrent || !waits
            young = max(0, ready - (isKnown ? change.state.status?["availableReplicas"].podCount ?? 0 : 0))
        }
        guard change.kind == .daemonSet else { return }
        let strategy = RolloutStrategy(of: .daemonSet, change.before, replicas: replicas)
        // When its surge ends, the pods of the current revision compete for their nodes too.
        let endsSurge: Bool =
            strategy.surge > 0 && RolloutStrategy(of: .daemonSet, change.after, replicas: replicas).surge == 0
        let outdated: [PodView] = found.filter {
            $0.isActive && (endsSurge || !current.after.contains($0.revision ?? ""))
        }
        let isSurgeDue: Bool =
            (change.changesTemplate || endsSurge) && strategy.surge > 0
            && !pods.contains { before.contains($0.revision) }
        duplicates = outdated.count { $0.isReady && $0.mayLoseNode(among: outdated, isSurgeDue: isSurgeDue) }
    }

    var ready: Int { pods.count(where: \.isReady) }
    var hasOutdated: Bool { pods.contains { !current.after.contains($0.revision) } }

    /// Before the change. For a change through an autoscaler, its specs have the autoscaler's maximum instead.
    var replicas: Int {
        let written: Int? = change.through == nil ? change.before?["replicas"].podCount : change.state.replicas
        return written ?? max(pods.count, change.state.status?["desiredNumberScheduled"].podCount ?? 0)
    }

    /// What happens anyway. A new template replaces the rollout that is under way, so that one is no excuse for it.
    func turnover(withoutChangeAt size: Int) -> PodTurnover {
        turnover(to: change.before, size, current: change.changesTemplate ? Set(pods.map(\.revision)) : current.before)
    }

    func turnover(withChangeAt size: Int) -> PodTurnover {
        let result: PodTurnover = turnover(to: change.after, size, current: current.after)
        guard change.kind == .daemonSet else {
            return result.leaving(atMost: podsThatOutlastCleanup(at: size), of: pods)
        }
        var most: Int = min(daemonsThatStay, ready - duplicates)
        let strategy = RolloutStrategy(of: .daemonSet, change.after, replicas: size)
        // Without a surge, a DaemonSet keeps only the oldest pod of each node, and then replaces that one.
        if let nodes = change.state.status?["desiredNumberScheduled"].podCount, pods.count > nodes, hasOutdated,
            strategy.surge == 0, strategy.replacesPods
        {
            most = min(most, nodes - strategy.unavailable)
        }
        return result.leaving(atMost: most, of: pods)
    }

    private func turnover(to spec: JSONValue?, _ size: Int, current revisions: Set<String>) -> PodTurnover {
        let result = PodTurnover(of: pods, to: spec, of: change.kind, replicas: size, current: revisions)
        guard change.kind == .deployment, size != replicas else { return result }
        // The rollout can begin before the size changes if an autoscaler chooses that size, or a reloader starts the rollout.
        let written: Int = change.through == nil ? spec?["replicas"].podCount ?? replicas : replicas
        let rollsFirst: Bool =
            (size != written || change.awaitsRestart) && revisions == current.after && change.changesTemplate
        let (rolling, updated): (JSONValue?, Set<String>) =
            rollsFirst ? (spec, revisions) : (change.before, current.before)
        let rollout = PodTurnover(of: pods, to: rolling, of: .deployment, replicas: replicas, current: updated)
        guard
            Set(pods.map(\.revision)).count > 1 || rollout.stopped.contains(where: { !updated.contains($0.revision) })
        else { return result }
        // During a rollout, a Deployment resizes all its ReplicaSets in proportion, including the one with the ready pods.
        let old: Int = max(
            1, pods.count, replicas + RolloutStrategy(of: .deployment, rolling, replicas: replicas).surge)
        let new: Int = size + RolloutStrategy(of: .deployment, spec, replicas: size).surge
        guard new < old else { return result }
        // It rounds each share, and takes what is then too much from the largest ReplicaSet. Among two, that only affects a half.
        let isPair: Bool =
            !rollsFirst && change.state.isStatusCurrent && totalOfPair == old
        return result.leaving(atMost: (rollout.remaining * new + (isPair ? (old - 1) / 2 : 0)) / old, of: pods)
    }

    /// A Deployment first removes its outdated pods that are not available, from the oldest revision on. So the young pods of a
    /// working revision go before the unready ones of a later one.
    private func podsThatOutlastCleanup(at size: Int) -> Int {
        let replacesRollout: Bool = change.changesTemplate && pods.contains { !current.before.contains($0.revision) }
        let outdated: [PodTurnover.Pod] = pods.filter { !current.after.contains($0.revision) }
        let isMixed: Bool = Set(outdated.map(\.revision)).count > 1 && outdated.contains { !$0.isReady }
        guard young > 0, replacesRollout || isMixed,
            RolloutStrategy(of: .deployment, change.after, replicas: size).replacesPods
        else { return ready }
        return ready - min(young, outdated.count(where: \.isReady))
    }

    /// Whatever its strategy allows, a DaemonSet stops the pods on nodes that it no longer selects, and outdated pods that have not
    /// been ready for `minReadySeconds`.
    private var daemonsThatStay: Int {
        guard hasOutdated else { return ready }
        let (old, new) = (PodView.template(in: change.before), PodView.template(in: change.after))
        let tolerations: [JSONValue] = new.spec["tolerations"]?.arrayValue ?? []
        if ["nodeName", "nodeSelector", "affinity"].contains(where: { old.spec[$0] != new.spec[$0] })
            || old.spec["tolerations"]?.arrayValue?.allSatisfy(tolerations.contains) == false
        {
            return pods.count { $0.isReady && current.after.contains($0.revision) }
        }
        let seconds: Int = change.after?["minReadySeconds"].podCount ?? 0
        guard seconds > 0, RolloutStrategy(of: .daemonSet, change.after, replicas: replicas).replacesPods else {
            return ready
        }
        let isKnown: Bool = change.state.isStatusCurrent && seconds <= change.before?["minReadySeconds"].podCount ?? 0
        return isKnown ? change.state.status?["numberAvailable"].podCount ?? 0 : 0
    }
}

extension PodView {
    /// Of the outdated pods on a node, a DaemonSet keeps the oldest, ready or not. Within one second, the name decides.
    ///
    /// - Parameter isSurgeDue: whether an earlier rollout can add a pod at any moment.
    fileprivate func mayLoseNode(among outdated: [PodView], isSurgeDue: Bool) -> Bool {
        guard let createdAt else { return false }
        // Only a later readiness proves that the second of its creation is over.
        if isSurgeDue, readinessChangedAt == createdAt { return true }
        return outdated.contains {
            !$0.isReady && [nil, spec["nodeName"]].contains($0.spec["nodeName"])
                && $0.createdAt ?? createdAt <= createdAt
        }
    }
}

extension EffectSearch {
    /// Nil in a file, which has no status.
    ///
    /// - Parameter isRestarted: whether a reloader restarts the workload too.
    mutating func livePods(isRestarted: Bool = false) -> LivePods? {
        var change: TargetChange = change.besideOtherTransitions
        if isRestarted { change.after = change.after?.merging(patch: Self.reload) }
        guard let status = change.state.status else { return nil }
        let ready: Int = (status["readyReplicas"] ?? status["numberReady"]).podCount ?? 0
        // The other controllers count a pod as ready during its grace period, so their status never suffices.
        let isSettled: Bool =
            change.kind == .deployment && change.state.isStatusCurrent
            && ["replicas", "updatedReplicas"].allSatisfy { status[$0].podCount == ready }
        // The pods of a new workload can be ready before a busy controller has written its first status.
        let isInCluster: Bool = status["observedGeneration"] != nil || (ready == 0 && change.targetUID != nil)
        guard !isSettled || mayHaveSelectedPods(), isInCluster, let query = change.revisionQuery else {
            return LivePods(ready: ready, of: change)
        }
        let found: [PodView] = pods(labelled: query.labels).filter(isOfTarget)
        return found.isEmpty ? LivePods(ready: ready, of: change) : LivePods(found, revisions(), of: change)
    }

    /// Whether a budget or a Service can select pods that the change stops by a label that their template lacks, such as that of a leader.
    private mutating func mayHaveSelectedPods() -> Bool {
        guard isDeletion || firstStoppedOrdinal != nil, change.targetUID != nil else { return false }
        let labels: [String: String] = PodView.template(in: change.before).labels
        let budgets: [JSONValue] = answer(to: .budgets) ?? []
        return !partialServices().isEmpty || budgets.contains { !$0[path: "spec", "selector"].selects(labels) }
    }

    mutating func revisions() -> WorkloadRevisions {
        guard let query = change.revisionQuery else { return WorkloadRevisions([], ownedBy: "") }
        return WorkloadRevisions(answer(to: query) ?? [], ownedBy: change.targetUID ?? "")
    }
}

extension TargetChange {
    /// Whether a reloader has yet to restart the target for an earlier change of a ConfigMap.
    var awaitsRestart: Bool {
        guard let template = before?["template"] else { return false }
        return state.otherTransitions.contains { $0.isAbout(self) && $0.restartedTemplate == template }
    }

    /// Whether the return to the earlier template would stop all of the new pods before an earlier one is ready.
    var stopsAllPodsInRollback: Bool {
        guard changesTemplate, before != nil, through == nil, !isOnlyInRollback, revisionQuery != nil else {
            return false
        }
        func size(_ spec: JSONValue?) -> Int {
            min((spec?["replicas"] ?? state.status?["desiredNumberScheduled"]).podCount ?? 1, 1 << 12)
        }
        var undoing: TargetChange = self
        (undoing.before, undoing.after) = (after, before)
        return min(size(before), size(after)) > 0
            && LivePods(ready: size(after), of: undoing).turnover(withChangeAt: size(before)).remaining == 0
    }

    /// The change in the worst order with those that are not stored yet.
    fileprivate var besideOtherTransitions: TargetChange {
        var change: TargetChange = self
        if through != nil, let spec = state.otherTransitions.pendingSpec(of: self) { change.after = spec }
        // The rollout of a StatefulSet does not wait for a pod whose deletion comes a moment later.
        if kind == .statefulSet,
            state.otherTransitions.contains(where: { $0.uid != nil && $0.name.hasPrefix(target + "-") })
        {
            change.after?["podManagementPolicy"] = "Parallel"
        }
        return change
    }
}
