import InterlockAPI
import JSON
import KubeCore

/// An unfinished rollout of a Deployment or a DaemonSet, as far as it determines how many pods can exist at once.
struct RolloutProgress: Sendable, Hashable {
    let kind: TargetKind
    /// Only the strategy.
    let spec: JSONValue
    let replicas: Int
    /// The pods that are not terminating, and those that will have to be replaced.
    let existing: Int
    var outdated: Int
    var keepsOldPods: Bool
    /// A return to a revision that still runs is a repair. It must not wait for a moment's overlap, or for an autoscaler's choice.
    var isUndo: Bool = false

    /// - Parameter most: the replicas that an autoscaler can give it meanwhile.
    func peak(scaledTo most: Int) -> Int {
        let strategy = RolloutStrategy(of: kind, spec, replicas: replicas)
        let step: Int = strategy.surge + (isUndo ? 0 : strategy.overlap)
        let extra: Int = max(strategy.surge, keepsOldPods ? outdated : min(outdated, step))
        let surge: Int = RolloutStrategy(of: kind, spec, replicas: most).surge
        let stopping: Int = keepsOldPods && outdated > 0 ? outdated + most - replicas : 0
        let scaled: Int = isUndo ? 0 : most + min(most, max(surge, stopping))
        return max(scaled, replicas + min(extra, max(replicas, existing)))
    }
}

extension TargetChange {
    /// The pods that a rollout starts beside those that they replace, as far as no total counts them yet.
    var surgePods: Int {
        guard let progress = widenedRollout else { return 0 }
        let (old, new) = (mostPods(of: before), mostPods(of: after))
        return max(0, progress.peak(scaledTo: new) - new - max(0, progress.existing - old))
    }

    /// The rollout that the status of an unchanged object shows.
    var observedRollout: RolloutProgress? {
        let replicas: Int = after?["replicas"].podCount ?? existingPods
        var progress: RolloutProgress? = rollout(at: replicas, adding: 0, updated: updatedPods)
        // A paused Deployment replaces nothing, but keeps its surge when it is scaled.
        if !RolloutStrategy(of: kind, after, replicas: replicas).replacesPods { progress?.outdated = 0 }
        return progress
    }

    /// The rollout after the change, if the change starts it or lets it have more pods.
    var widenedRollout: RolloutProgress? {
        guard let before, let after, operation != .delete, !hasOnlyUnscheduledPods else { return nil }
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
        let updated: Int = state.isStatusCurrent && !changesTemplate ? updatedPods : 0
        guard isStarted || isWider else { return nil }
        var progress: RolloutProgress? = rollout(at: replicas, adding: max(0, replicas - present), updated: updated)
        progress?.isUndo = changesTemplate && !isWider && podsWithNewTemplate > 0
        return progress
    }

    /// - Parameter added: replicas, which a Deployment also gives to its old ReplicaSets.
    private func rollout(at replicas: Int, adding added: Int, updated: Int) -> RolloutProgress? {
        guard [.deployment, .daemonSet].contains(kind), updated < existingPods else { return nil }
        return RolloutProgress(
            kind: kind, spec: ["strategy": after?["strategy"] ?? after?["updateStrategy"] ?? [:]], replicas: replicas,
            existing: existingPods, outdated: existingPods - max(updated, podsWithNewTemplate) + added,
            keepsOldPods: keepsOldPods)
    }

    private var existingPods: Int {
        (state.status?["replicas"] ?? state.status?["currentNumberScheduled"]).podCount ?? 0
    }
    private var updatedPods: Int {
        (state.status?["updatedReplicas"] ?? state.status?["updatedNumberScheduled"]).podCount ?? 0
    }

    private func mostPods(of spec: JSONValue?) -> Int {
        max(spec?["replicas"].podCount ?? existingPods, mostReplicas ?? 0)
    }

    /// The pods that an undo keeps. Zero if the pods or the revisions were not read.
    private var podsWithNewTemplate: Int {
        guard let query = revisionQuery, case .found(let revisions)? = state.neighbors.answers[query],
            case .found(let pods)? = state.neighbors.answers[.pods(query.labels)]
        else { return 0 }
        let names: Set<String> = WorkloadRevisions(revisions, ownedBy: targetUID ?? "").names(with: after?["template"])
        return pods.map(PodView.init).count { $0.isActive && names.contains($0.revision ?? "") }
    }

    /// A rolling Deployment does not wait for its terminating pods, so with a long grace period all of them can run beside the new ones.
    var keepsOldPods: Bool {
        guard kind == .deployment, after?[path: "strategy", "type"] != "Recreate" else { return false }
        var pods: [PodView] = [PodView.template(in: before)]
        if case .found(let found)? = revisionQuery.flatMap({ state.neighbors.answers[.pods($0.labels)] }) {
            pods += found.map(PodView.init).filter(\.isActive)
        }
        return pods.contains { $0.spec["terminationGracePeriodSeconds"].podCount ?? 0 > LeavingPods.briefGrace }
    }

    /// The same for the deletion of one pod. Only a StatefulSet and a DaemonSet wait until it is gone.
    var isReplacedWhileStopping: Bool {
        kind == .pod && operation == .delete && ![nil, .statefulSet, .daemonSet].contains(state.owner)
            && PodView(["status": state.status ?? [:]]).isWorking
            && before?["terminationGracePeriodSeconds"].podCount ?? 0 > LeavingPods.briefGrace
    }

    /// Old pods that no node has taken hold nothing beside the new ones. False if the pods were not read.
    var hasOnlyUnscheduledPods: Bool {
        guard case .found(let pods)? = revisionQuery.flatMap({ state.neighbors.answers[.pods($0.labels)] }) else {
            return false
        }
        return pods.allSatisfy { PodView($0).spec["nodeName"] == nil }
    }

    var changesTemplate: Bool { operation != .delete && before?["template"] != after?["template"] }
}
