import InterlockAPI
import JSON
import KubeCore
import Text

/// The ready pods that a write stops, whether it deletes one, changes their workload, or changes its autoscaler.
struct PodLoss {
    enum Cause {
        case deletion
        case fewerReplicas
        case rollout
    }

    let cause: Cause
    /// Of the workload.
    let kind: TargetKind
    let pods: [PodTurnover.Pod]
    let turnover: PodTurnover
    /// What happens to the pods without the write.
    let baseline: PodTurnover
    /// Of the workload afterward; nil for the deletion of a pod.
    var replicas: Int?
    /// False if it depends on an autoscaler's choice, or on a sync.
    var isCertain: Bool = true
    /// Whether it takes the replicas or the strategy that a sync tool restores.
    var isAfterSync: Bool = false
    var revertsEarlierWrite: Bool = false

    var ready: Int { pods.count(where: \.isReady) }
    var stopsAll: Bool { turnover.remaining == 0 && baseline.remaining > 0 }
    fileprivate var isExact: Bool { isCertain && !turnover.isBound }
    fileprivate var condition: String {
        if revertsEarlierWrite { return " when a sync tool restores its earlier pod template" }
        return isCertain ? "" : isAfterSync ? " when a sync tool reverts it" : " at the minimum of its autoscaler"
    }
}

/// The one check for all of them, so that the same loss gets the same verdict.
extension EffectSearch {
    mutating func judge(_ loss: PodLoss) {
        transition = PodTransition(loss, of: change) ?? transition
        if let text = outage(in: loss) {
            add(.workLost, text + loss.condition, isOwnWork: loss.cause == .fewerReplicas, isOutage: loss.stopsAll)
        }
        // Last, because the check of a budget waits until nothing is left to read.
        defer { searchEmptiedServices(in: loss, isCertain: loss.isCertain) }
        let labels: [String: String]? = change.changesTemplate ? PodView.template(in: change.after).labels : nil
        // A pod can also have got a label at run time, which its replacement lacks.
        let isRelabeled: Bool =
            labels.map { new in
                loss.turnover.stopped.contains {
                    $0.labels.contains { new[$0.key] != $0.value && !Self.ownLabels.contains($0.key) }
                }
                    || new != PodView.template(in: change.before).labels
            } ?? false
        // Beside the deletion of one of its pods, which becomes known later, a StatefulSet's rollout can leave fewer pods.
        if loss.kind == .statefulSet, loss.cause == .rollout, !loss.turnover.stopped.isEmpty {
            _ = answer(to: .budgets)
        }
        guard loss.turnover.remaining < loss.baseline.remaining || (isRelabeled && !loss.turnover.stopped.isEmpty)
        else { return }
        for budget in answer(to: .budgets) ?? [] { judge(loss, against: budget, newLabels: labels) }
    }

    /// For pods that nothing replaces. An agent may stop its own, unless a disruption budget says that somebody needs them.
    mutating func judgeBudgets(of pods: [PodTurnover.Pod], keeping kept: Int = 0) {
        guard pods.count > kept else { return }
        let loss = PodLoss(
            cause: change.kind == .pod ? .deletion : .fewerReplicas, kind: change.kind, pods: pods,
            turnover: PodTurnover(stopping: pods, remaining: kept),
            baseline: PodTurnover(stopping: [], remaining: pods.count), replicas: kept)
        transition = PodTransition(loss, of: change)?.tentative
        for budget in answer(to: .budgets) ?? [] { judge(loss, against: budget, newLabels: nil) }
    }

    /// Nil if the workload keeps working.
    func outage(in loss: PodLoss) -> String? {
        let stops: String = loss.isExact ? "stops" : "can stop"
        if loss.stopsAll {
            let pods: String = loss.ready == 1 ? "its only ready pod" : "its \(loss.ready) ready pods"
            return switch loss.cause {
            case .deletion where loss.ready > 1 && loss.isCertain:
                "stops the last ready pod of its \(loss.kind.name) that other changes are certain to leave"
            case .deletion: "stops the last ready pod of its \(loss.kind.name)"
            case .fewerReplicas: "\(stops) \(pods)"
            case .rollout: "\(stops) \(pods) before a new one is ready"
            }
        }
        // The pods of other kinds have fixed identities, as the ranks of a training run or a sharded model do.
        guard !["Deployment", "DaemonSet", "ReplicaSet", "ReplicationController"].contains(loss.kind.name),
            loss.ready > 1,
            loss.turnover.stopped.count > loss.baseline.stopped.count,
            kinds.shapes(of: change).before?.podSets.contains(where: { !$0.devices.isEmpty }) == true
        else { return nil }
        return "\(loss.isCertain ? "interrupts" : "can interrupt") a run on \(loss.ready) pods with GPUs"
    }

    /// - Parameter isLater: whether only the `lasting` pods of other workloads count.
    mutating func judge(_ loss: PodLoss, against budget: JSONValue, newLabels: [String: String]?, isLater: Bool = false)
    {
        let selector: JSONValue? = budget[path: "spec", "selector"]
        let stopped: Int = loss.turnover.stopped.count { selector.selects($0.labels) }
        let isLeft: Bool = newLabels.map(selector.selects) == false
        let lost: Int = isLeft ? stopped : min(stopped, loss.ready - loss.turnover.remaining)
        guard lost > 0 else { return }
        // The status of a budget lags behind a series of writes, so the pods are counted here.
        let present: [PodView] = pods(labelled: selector?["matchLabels"].texts ?? [:], withTentativeStops: true)
            .filter { selector.selects($0.labels) }
        let later: [PodView] = lasting(present)
        let selected: [PodView] = isLater ? later : present
        var others: [PodView] = selected.filter { $0.isActive && !isOfTarget($0) }
        // Autoscalers of workloads that share a budget can all be at their minimum at once.
        if loss.cause != .deletion, !others.isEmpty, budget[path: "spec", "minAvailable"]?.integerValue != nil {
            others = others.atMinimum(of: answer(to: .autoscalers) ?? [])
        }
        let own: Int = loss.cause == .deletion ? 1 : loss.pods.count { $0.isReady && selector.selects($0.labels) }
        let future: (stops: Int, surplus: Int) = course(
            ofNeighborsAmong: others, beside: selected.first(where: isOfTarget), withSyncs: isLater)
        let left: Int = others.count(where: \.isReady) + own - lost - future.stops
        // The status does not show a scale-down immediately.
        let isOutdated: Bool =
            loss.replicas != nil
            && change.state.otherTransitions.contains { $0.spec?["replicas"].podCount == $0.remaining }
        var reported: Int = isOutdated ? 0 : budget[path: "status", "expectedPods"].podCount ?? 0
        reported -= present.count - selected.count
        // Kubernetes reports no size for a DaemonSet, which replaces a deleted pod only when that is gone.
        if loss.kind == .daemonSet, loss.cause == .deletion, let owner = selected.first(where: isOfTarget)?.workload {
            let set: JSONValue? = answer(to: .all(loss.kind))?.first {
                Self.name(of: $0) == owner.name
            }
            let nodes: Int = set?[path: "status", "desiredNumberScheduled"].podCount ?? 0
            reported = max(reported, nodes + others.count { $0.workload ?? ("", "") != owner })
        }
        let ownBefore: Int = max(
            selected.count(where: isOfTarget),
            (change.through == nil ? change.before?["replicas"].podCount : change.state.replicas) ?? 0)
        // Kubernetes measures a percentage and `maxUnavailable` against the new size, so these shrink with their workload.
        // The budget also expects the pods of other workloads that are terminating or missing.
        // Without any pod, every such budget is met. It still says that somebody needs the last ones.
        let size: Int? = loss.replicas == 0 && others.isEmpty ? max(ownBefore, loss.pods.count) : loss.replicas
        let planned: Int = change.state.neighbors.plannedPods.filter { selector.selects($0.labels) }.map(\.count)
            .reduce(0, +)
        // A task waits until the pods of one step are ready, but Helm does not.
        let added: Int = change.direct == nil ? 0 : planned
        let expected: Int =
            size.map {
                max($0, (loss.replicas ?? 0) + added) + max(others.count - future.surplus, reported - ownBefore)
            }
            ?? max(others.count - future.surplus + 1, reported)
        let needed: Int =
            budget[path: "spec", "minAvailable"]?.pods(of: expected, roundingUp: true)
            ?? expected - (budget[path: "spec", "maxUnavailable"]?.pods(of: expected, roundingUp: true) ?? expected)
        guard unasked.isEmpty else { return }
        guard left < needed else {
            let awaitsSync: Bool = !isLater && others.contains { syncedRollout(of: $0) != nil }
            return later.count < selected.count || awaitsSync
                ? judge(loss, against: budget, newLabels: newLabels, isLater: true) : ()
        }
        let qualifier: String = isLater ? ", without those that a lease or a sync removes," : ""
        let leaves: String = loss.isExact && loss.cause != .rollout && planned == 0 ? "leaves" : "can leave"
        add(
            .workLost,
            "\(leaves) \(NumberText.count(max(0, left), "ready pod"))\(qualifier) where PodDisruptionBudget \(Self.list([Self.name(of: budget)])) requires \(needed)\(loss.condition)",
            otherOutage: left > 0 ? nil : .budget, affected: ["PodDisruptionBudget \(Self.name(of: budget))"],
            remainingPods: max(0, left))
    }

    /// The other workloads of a budget can be in a rollout or a scale-down, which goes on whatever the budget says.
    ///
    /// - Parameter own: a pod of the workload that the change is about.
    /// - Parameter withSyncs: whether the rollouts count that sync tools have yet to start.
    /// - Returns: how many ready pods they have yet to lose, and how many pods they have beyond their replicas.
    private mutating func course(ofNeighborsAmong pods: [PodView], beside own: PodView?, withSyncs: Bool) -> (
        stops: Int, surplus: Int
    ) {
        var (stops, surplus) = (0, 0)
        for kind in [TargetKind.deployment, .statefulSet, .daemonSet] {
            let others: [PodView] = pods.filter {
                $0.workload?.kind == kind.name && $0.workload ?? ("", "") != own?.workload ?? ("", "")
            }
            let groups: [String?: [PodView]] = Dictionary(grouping: others, by: \.workload?.name)
            for workload in groups.isEmpty ? [] : answer(to: .all(kind)) ?? [] {
                guard let group = groups[Self.name(of: workload)] else { continue }
                let replicas: Int =
                    (workload[path: "spec", "replicas"] ?? workload[path: "status", "desiredNumberScheduled"]).podCount
                    ?? group.count
                let newest: PodView? = group.max { $0.createdAt?.second ?? 0 < $1.createdAt?.second ?? 0 }
                let current: String = workload[path: "status", "updateRevision"]?.stringValue ?? newest?.revision ?? ""
                var spec: JSONValue? = workload["spec"]
                let synced: WorkloadState.SyncedSpec? = withSyncs ? group.first.flatMap(syncedRollout) : nil
                if let strategy = synced?.strategy { spec?[kind.strategyField] = .object(strategy) }
                let turnover = PodTurnover(
                    of: group.map(PodTurnover.Pod.init), to: spec, of: kind,
                    replicas: min(replicas, synced?.replicas ?? .max),
                    current: synced == nil ? [current] : [])
                stops += group.count(where: \.isReady) - turnover.remaining
                surplus += max(0, group.count - replicas)
            }
        }
        return (stops, surplus)
    }

    /// Whether a pod is the target of the change, or belongs to it.
    func isOfTarget(_ pod: PodView) -> Bool {
        if change.kind == .pod { return pod.uid == change.targetUID }
        if change.kind == .cronJob {
            return pod.workload.map { $0.kind == "Job" && change.runningJobs.contains($0.name) } == true
        }
        if change.adoptionQuery != nil { return change.after?["selector"].selects(pod.labels) == true }
        if parts.contains(pod.uid ?? "") { return true }
        // An operator can put further owners in between, so its pods are also recognized by the labels of its template.
        guard change.revisionQuery != nil else {
            if let uid = change.targetUID, pod.controller?.uid == uid { return true }
            let labels: [String: String] = PodView.template(in: change.before).labels
            return (!labels.isEmpty || !change.kind.isCustom) && labels.allSatisfy { pod.label($0.key) == $0.value }
        }
        return pod.workload ?? ("", "") == (change.kind.name, change.target)
    }
}

extension PodTransition {
    /// Nil if the change stops no pod, and starts no rollout.
    fileprivate init?(_ loss: PodLoss, of change: TargetChange) {
        let leavesFewer: Bool = loss.turnover.remaining < loss.baseline.remaining
        let stopsMore: Bool = loss.turnover.stopped.count > loss.baseline.stopped.count
        guard leavesFewer || stopsMore || (change.changesTemplate && change.widenedRollout != nil) else { return nil }
        self.init(kind: change.kind.name, name: change.target, remaining: leavesFewer ? loss.turnover.remaining : .max)
        if loss.cause == .deletion {
            (uid, remaining, restored) = (change.targetUID, 0, change.isReplacedWhileStopping ? 1 : 0)
        } else if change.through == nil {
            (spec, generation) = (change.after, change.state.generation)
            (rollout, restored) = (change.widenedRollout, change.podsRestoredWhileStopping)
        } else if let least = change.state.minReplicasAfter {
            range = least...max(least, change.after?["replicas"].podCount ?? 0)
        }
    }
}

extension ChangeRequest {
    /// The request with each change knowing what the ones before it do to pods, so that their losses add up.
    ///
    /// - Parameter recent: of other requests.
    /// - Returns: also the transitions of its own changes, for other requests. If a change loses work, only limits count them,
    ///   because it waits for a person, and must not make another request look harmless. The requester's own work can go
    ///   unasked, so budgets and Services count it too.
    package func addingUpTransitions(after recent: [PodTransition] = [], under policies: PolicySet) -> (
        request: ChangeRequest, transitions: [PodTransition]
    ) {
        var (request, transitions): (ChangeRequest, [PodTransition]) = (self, [])
        // One approval covers the whole request, so within it, a change that loses work counts too.
        var earlier: [PodTransition] = recent
        for (index, change) in changes.enumerated() {
            guard change.kind.isReloadable || policies.workloadKinds.mayRunPods(change.kind) else { continue }
            earlier.removeAll { $0.run != nil && $0.isUndone(by: change) }
            request.changes[index].state.otherTransitions = (change.state.otherTransitions + earlier).withoutRepetition
            guard change.kind.isReloadable || change.state.status != nil || change.isBesideCronJobs else { continue }
            let search = EffectSearch(DecodedChange(request.changes[index]), under: policies)
            let own: [PodTransition] = search.restarts + [search.transition].compactMap(\.self)
            // A reloader does not wait for the run that an earlier change has started.
            earlier += own + (change.kind.isReloadable ? search.runs : [])
            let losses: [FoundEffect] = search.found.filter { $0.effect.type == .workLost }
            // The runs of one request follow each other, so they count only for other requests.
            transitions += losses.isEmpty ? own + search.runs : own.compactMap(\.onlyForLimits)
            if !losses.isEmpty, losses.allSatisfy({ $0.isOwnWork || $0.service != nil }) {
                transitions += own.map(\.tentative)
            }
        }
        return (request, transitions)
    }
}
