import InterlockAPI
import JSON
import KubeCore

/// How the controller of a workload replaces the pods that have an earlier template.
struct RolloutStrategy {
    /// False while it is paused, or waits until somebody deletes the pods.
    let replacesPods: Bool
    /// How many of its replicas it lets be unavailable.
    private(set) var unavailable: Int = 0
    /// How many pods it starts beyond its replicas.
    private(set) var surge: Int = 0
    /// How many more can exist for a moment. A Deployment resizes two ReplicaSets in each step, and the new one can create its
    /// pods before the old one has deleted any.
    private(set) var overlap: Int = 0
    /// A StatefulSet leaves so many of its first pods as they are.
    let partition: Int

    /// The defaults and the rounding are those of Kubernetes, and differ between the kinds.
    init(of kind: TargetKind, _ spec: JSONValue?, replicas: Int) {
        let strategy: JSONValue? = spec?["strategy"] ?? spec?["updateStrategy"]
        func pods(_ field: String, or standard: JSONValue, roundingUp: Bool) -> Int {
            (strategy?["rollingUpdate"]?[field] ?? standard).pods(of: replicas, roundingUp: roundingUp)
        }
        replacesPods = spec?["paused"] != true && strategy?["type"] != "OnDelete"
        partition = pods("partition", or: 0, roundingUp: false)
        switch kind {
        case _ where strategy?["type"] == "Recreate": unavailable = replicas
        case .deployment:
            surge = pods("maxSurge", or: "25%", roundingUp: true)
            unavailable = max(pods("maxUnavailable", or: "25%", roundingUp: false), surge == 0 ? 1 : 0)
            overlap = surge + unavailable
        case .daemonSet:
            surge = pods("maxSurge", or: 0, roundingUp: true)
            unavailable = surge > 0 ? 0 : max(1, pods("maxUnavailable", or: 1, roundingUp: true))
        case .statefulSet: unavailable = max(1, pods("maxUnavailable", or: 1, roundingUp: true))
        default: unavailable = pods("maxUnavailable", or: 0, roundingUp: false)
        }
    }
}

extension TargetChange {
    /// The pods that a rollout starts beside those that they replace, as far as no total counts them yet.
    var surgePods: Int {
        let status: JSONValue? = state.status
        guard [.deployment, .daemonSet].contains(kind), let before, let after, operation != .delete,
            let existing = (status?["replicas"] ?? status?["currentNumberScheduled"]).podCount
        else { return 0 }
        let (old, new) = (before["replicas"].podCount ?? existing, after["replicas"].podCount ?? existing)
        let present: Int = through == nil ? old : state.replicas ?? old
        let replicas: Int = max(through == nil ? new : min(new, present), state.minReplicasAfter ?? 0)
        let (earlier, strategy) = (
            RolloutStrategy(of: kind, before, replicas: present), RolloutStrategy(of: kind, after, replicas: replicas)
        )
        let updated: Int =
            state.isStatusCurrent && !changesTemplate
            ? (status?["updatedReplicas"] ?? status?["updatedNumberScheduled"]).podCount ?? 0 : 0
        let isStarted: Bool = strategy.replacesPods && (changesTemplate || !earlier.replacesPods)
        let isWider: Bool = replicas + strategy.surge > present + earlier.surge || strategy.overlap > earlier.overlap
        guard isStarted || isWider, updated < existing else { return 0 }
        if hasOnlyUnscheduledPods { return 0 }
        let counted: Int = max(new, mostReplicas ?? 0) + max(0, existing - max(old, mostReplicas ?? 0))
        let outdated: Int = existing - max(updated, podsWithNewTemplate)
        let surge: Int = max(
            strategy.surge, isStarted && keepsOldPods ? outdated : min(outdated, strategy.surge + strategy.overlap))
        return max(0, replicas + min(surge, max(replicas, existing)) - counted)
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
        kind == .deployment && after?[path: "strategy", "type"] != "Recreate"
            && PodView.template(in: before).spec["terminationGracePeriodSeconds"].podCount ?? 0 > LeavingPods.briefGrace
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
