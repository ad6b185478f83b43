import InterlockAPI
import JSON
import KubeCore

/// Which ready pods Kubernetes stops on the way from the live pods of a workload to a spec.
///
/// Nobody knows whether a new pod will become ready, so it is the worst case. `Tests/System/Stories/series.py` compares it
/// with the real controllers.
struct PodTurnover {
    struct Pod {
        var isReady: Bool = true
        var labels: [String: String]
        var ordinal: Int = 0
        var revision: String = ""
    }

    /// The ready pods that may stop, whether or not a replacement is ready by then.
    private(set) var stopped: [Pod]
    /// The fewest ready pods at any time.
    private(set) var remaining: Int
    /// Whether that number is only a bound, which Kubernetes need not reach even if no new pod becomes ready.
    private(set) var isBound: Bool = false

    init(stopping stopped: [Pod], remaining: Int) { (self.stopped, self.remaining) = (stopped, remaining) }

    /// - Parameter current: the revisions that have the template of the spec.
    init(of pods: [Pod], to spec: JSONValue?, of kind: TargetKind, replicas: Int, current: Set<String>) {
        let strategy = RolloutStrategy(of: kind, spec, replicas: replicas)
        let ready: [Pod] = pods.filter(\.isReady)
        func isOutdated(_ pod: Pod) -> Bool { strategy.replacesPods && !current.contains(pod.revision) }
        guard kind == .statefulSet else {
            // These controllers remove unready pods first.
            stopped = ready.count > replicas ? ready : ready.filter(isOutdated)
            remaining = min(
                ready.count, replicas, max(ready.count { !isOutdated($0) }, replicas - strategy.unavailable))
            return
        }
        // A StatefulSet removes and replaces its pods by their ordinals, from the highest down, whether or not they are ready.
        let first: Int = spec?[path: "ordinals", "start"].podCount ?? 0
        let ordinals: Range<Int> = first..<first + replicas
        let kept: [Pod] = ready.filter { ordinals.contains($0.ordinal) }
        let replaced: [Pod] = kept.filter { isOutdated($0) && $0.ordinal - first >= strategy.partition }
        stopped = ready.filter { !ordinals.contains($0.ordinal) } + replaced
        remaining = kept.count
        guard let highest = replaced.map(\.ordinal).max() else { return }
        // With OrderedReady, it begins when all pods are ready. Otherwise it waits only for those with higher ordinals.
        let unready: Int =
            spec?["podManagementPolicy"] == "Parallel" ? highest - first - kept.count { $0.ordinal < highest } : 0
        remaining = max(kept.count - replaced.count, min(kept.count, replicas - unready - strategy.unavailable))
    }

    /// The same if no more than `count` of the ready pods are certain to stay.
    func leaving(atMost count: Int, of pods: [Pod]) -> PodTurnover {
        guard count < remaining else { return self }
        var bound: PodTurnover = PodTurnover(stopping: pods.filter(\.isReady), remaining: max(0, count))
        bound.isBound = true
        return bound
    }
}

extension PodTurnover.Pod {
    init(_ pod: PodView) {
        self.init(isReady: pod.isReady, labels: pod.labels, ordinal: pod.ordinal, revision: pod.revision ?? "")
    }
}
