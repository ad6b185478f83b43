import InterlockAPI
import JSON
import KubeCore

extension TargetChange {
    /// The pods that a rollout starts beside those that they replace, as far as no total counts them yet.
    var surgePods: Int {
        guard let progress = widenedRollout, !dropsUnboundPods else { return 0 }
        let (old, new) = (mostPods(of: before), mostPods(of: after))
        return max(0, progress.peak(scaledTo: new) - new - max(0, progress.existing - old))
    }

    /// Whether it deletes all pods of a Deployment at once, and none has a node. They are gone immediately, as with `Recreate`.
    private var dropsUnboundPods: Bool {
        guard kind == .deployment, changesTemplate, let replicas = after?["replicas"].podCount,
            let query = revisionQuery,
            case .found(let pods)? = state.neighbors.answers[.pods(query.labels)]
        else { return false }
        let strategy = RolloutStrategy(of: kind, after, replicas: replicas)
        let surge: Int = RolloutStrategy(of: kind, after, replicas: mostPods(of: after)).surge
        return strategy.replacesPods && surge == 0 && strategy.unavailable >= replicas && !pods.isEmpty
            && pods.allSatisfy { $0[path: "spec", "nodeName"] == nil }
    }

    /// The rollout after the change, if the change starts it or lets it have more pods. Pending pods count too, because
    /// their nodes can come at any time.
    var widenedRollout: RolloutProgress? {
        guard let before, let after, operation != .delete else { return nil }
        let (old, new) = (before["replicas"].podCount ?? existingPods, after["replicas"].podCount ?? existingPods)
        let present: Int = through == nil ? old : state.replicas ?? old
        let replicas: Int = max(through == nil ? new : min(new, present), state.minReplicasAfter ?? 0)
        let (earlier, strategy) = (
            RolloutStrategy(of: kind, before, replicas: present), RolloutStrategy(of: kind, after, replicas: replicas)
        )
        let isStarted: Bool = strategy.replacesPods && (changesTemplate || !earlier.replacesPods)
        let isWider: Bool =
            replicas + strategy.surge > present + earlier.surge || strategy.overlap > earlier.overlap
            || mostPods(of: after) > mostPods(of: before)
        guard isStarted || isWider,
            var progress = RolloutProgress(
                of: kind, after, status: status(withPods: present), replicas: replicas,
                isStatusCurrent: state.isStatusCurrent && !changesTemplate && !awaitsRestart)
        else { return nil }
        let kept: Int = awaitsRestart ? 0 : podsWithNewTemplate
        // A Deployment also gives added replicas to its old ReplicaSets.
        progress.outdated = min(progress.outdated, progress.existing - kept) + max(0, replicas - present)
        progress.hasSlowPods = keepsOldPods
        return progress
    }

    /// Whether a rollout can stop more pods at a time than before the change.
    var loosensRollout: Bool {
        guard let before, let after, operation != .delete else { return false }
        let replicas: Int = after["replicas"].podCount ?? existingPods
        let (old, new) = (
            RolloutStrategy(of: kind, before, replicas: replicas), RolloutStrategy(of: kind, after, replicas: replicas)
        )
        return new.replacesPods
            && (!old.replacesPods || new.unavailable > old.unavailable || new.partition < old.partition)
    }

    /// Whether the new pods of a Deployment no longer wait until the old ones are gone.
    var leavesRecreate: Bool {
        operation != .delete && before?[path: "strategy", "type"] == "Recreate"
            && after?[path: "strategy", "type"] != "Recreate"
    }

    /// Whether it returns to a revision that still runs, with no more pods than the unfinished rollout can have anyway.
    var isUndoWithinRollout: Bool {
        guard changesTemplate, state.isStatusCurrent, let progress = widenedRollout, podsWithNewTemplate > 0,
            var present = RolloutProgress(of: kind, before, status: state.status)
        else { return false }
        present.hasSlowPods = progress.hasSlowPods
        return progress.peak(scaledTo: mostPods(of: after)) <= present.peak(scaledTo: mostPods(of: before))
    }

    /// The pods that it can add to a StatefulSet, and that get the template from before the rollout.
    var podsAddedBelowPartition: Int {
        guard kind == .statefulSet, operation != .delete, before != nil else { return 0 }
        let (old, new) = (before?["replicas"].podCount ?? 1, after?["replicas"].podCount ?? 1)
        guard new > old else { return 0 }
        let present: Int = through == nil ? old : min(old, state.replicas ?? old)
        return max(0, min(mostPods(of: after), RolloutStrategy(of: kind, after, replicas: new).partition) - present)
    }

    /// The status of a Deployment lacks the pods that its ReplicaSets are about to create, or have created a moment ago.
    private func status(withPods wanted: Int) -> JSONValue? {
        let mayRollOut: Bool = changesTemplate || awaitsRestart || (!state.isStatusCurrent && state.generation != 1)
        guard kind == .deployment, wanted > existingPods, mayRollOut else { return state.status }
        return state.status?.merging(patch: ["replicas": wanted.json])
    }

    private var existingPods: Int { RolloutProgress.pods(in: state.status) }

    private func mostPods(of spec: JSONValue?) -> Int {
        max(spec?["replicas"].podCount ?? existingPods, mostReplicas ?? 0)
    }

    /// The pods that an undo keeps. Zero if the pods or the revisions were not read.
    var podsWithNewTemplate: Int { podsByTemplate.new.count }

    /// The active pods that have the template after the change, and the others.
    var podsByTemplate: (new: [PodView], outdated: [PodView]) {
        guard let query = revisionQuery, case .found(let revisions)? = state.neighbors.answers[query],
            case .found(let pods)? = state.neighbors.answers[.pods(query.labels)]
        else { return ([], []) }
        let names: Set<String> = WorkloadRevisions(revisions, ownedBy: targetUID ?? "").names(with: after?["template"])
        let active: [PodView] = pods.map(PodView.init).filter(\.isActive)
        return (
            active.filter { names.contains($0.revision ?? "") }, active.filter { !names.contains($0.revision ?? "") }
        )
    }

    /// A rolling Deployment does not wait for its terminating pods, so with a long grace period all of them can run beside the new ones.
    var keepsOldPods: Bool {
        kind == .deployment && after?[path: "strategy", "type"] != "Recreate" && hasSlowPods
    }

    /// The pods that a scale-down stops, and that an autoscaler can replace while they are still terminating. It leaves zero alone.
    var podsRestoredWhileStopping: Int {
        guard kind == .deployment, through == nil, mostReplicas != nil, let old = before?["replicas"].podCount,
            let new = after?["replicas"].podCount, new > 0, new < old, hasSlowPods
        else { return 0 }
        return max(0, min(old, mostReplicas ?? 0) - new)
    }

    var hasSlowPods: Bool {
        var pods: [PodView] = [PodView.template(in: before)]
        if case .found(let found)? = revisionQuery.flatMap({ state.neighbors.answers[.pods($0.labels)] }) {
            pods += found.map(PodView.init).filter(\.isActive)
        }
        return pods.contains { $0.spec["terminationGracePeriodSeconds"].podCount ?? 0 > RolloutProgress.briefGrace }
    }

    /// The same for the deletion of one pod. Only a StatefulSet and a DaemonSet wait until it is gone.
    var isReplacedWhileStopping: Bool {
        let chosen: JSONValue? = direct?.otherFields.first { $0.path == "/deleteOptions/gracePeriodSeconds" }?.to
        return kind == .pod && operation == .delete && ![nil, .statefulSet, .daemonSet].contains(state.owner)
            && PodView(["status": state.status ?? [:]]).isWorking
            && (chosen ?? before?["terminationGracePeriodSeconds"]).podCount ?? 0 > RolloutProgress.briefGrace
    }

    /// The same for the suspension of a running Job in a queue. It keeps its admission, so Kueue resumes it at once.
    ///
    /// Pods that stop within moments count from the second suspension on, because repeating it would pile them up.
    var isResumedWhileStopping: Bool {
        guard kind == .job, queue != nil, before?["suspend"] == false, after?["suspend"] == true,
            after?["podReplacementPolicy"] != "Failed"
        else { return false }
        return state.status?["terminating"].podCount ?? 0 > 0
            || (state.status?["active"].podCount ?? 0 > 0 && hasSlowPods)
    }

    /// The replicas to which it raises an autoscaled workload, directly or through the minimum; nil for any other change.
    var raisedReplicas: Int? {
        if through != nil {
            // An autoscaler leaves a workload at zero alone.
            guard let replicas = state.replicas, replicas > 0 else { return nil }
            return state.minReplicasAfter.flatMap { $0 > replicas ? $0 : nil }
        }
        guard mostReplicas != nil, let from = before?["replicas"].podCount, let to = after?["replicas"].podCount,
            to > from
        else { return nil }
        return max(to, state.minReplicasAfter ?? 0)
    }

    /// For an autoscaler: whether it changes how the replicas are chosen within its range.
    var changesScalingMetrics: Bool {
        operation != .delete
            && ["metrics", "behavior", "targetCPUUtilizationPercentage", "triggers"].contains {
                before?[$0] != after?[$0]
            }
    }

    /// Whether it scales a workload up from zero, where an autoscaler leaves it alone.
    var wakes: Bool { through == nil && before?["replicas"] == 0 && after?["replicas"].podCount ?? 0 > 0 }

    var changesTemplate: Bool { operation != .delete && before?["template"] != after?["template"] }
}

extension ChangeRequest {
    /// Whether it changes both the resources of a workload's pods and the maximum of its autoscaler.
    package var changesPodsAndAutoscaler: Bool {
        func resources(_ spec: JSONValue?) -> [JSONValue?] {
            PodView.template(in: spec).containerSpecs.map { $0["resources"] }
        }
        return changes.contains { scaling in
            scaling.through != nil && scaling.before != scaling.after
                && changes.contains {
                    $0.kind == scaling.kind && $0.target == scaling.target && $0.before != nil
                        && resources($0.before) != resources($0.after)
                }
        }
    }
}
