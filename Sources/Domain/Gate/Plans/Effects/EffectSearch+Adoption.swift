import InterlockAPI
import JSON
import KubeCore
import Text

extension EffectSearch {
    /// A new workload adopts the pods that a deletion with `--cascade=orphan` has left, and then treats them like its own.
    mutating func searchAdoption() {
        // A file cannot tell, and orphans are too rare for a note on each new workload.
        guard let query = change.adoptionQuery, change.state.neighbors.answers[query] != nil else { return }
        let selected: [PodView] = (answer(to: query) ?? []).map(PodView.init).filter {
            $0.isActive && change.after?["selector"].selects($0.labels) == true
        }
        guard !selected.isEmpty else { return }
        let revisionQuery = Neighbors.Query(kind: WorkloadRevisions.kind(for: change.kind.name), labels: query.labels)
        let revisions: [JSONValue] = (answer(to: revisionQuery) ?? []).filter { PodView($0).controller == nil }
        let adopted: [PodView] = selected.filter { pod in
            switch change.kind {
            case .deployment: revisions.contains { $0.objectUID == pod.controller?.uid }
            case .statefulSet: pod.controller == nil && pod.name == "\(change.target)-\(pod.ordinal)"
            default: pod.controller == nil
            }
        }
        guard let highest = adopted.map(\.ordinal).max() else { return }
        let pods: [PodTurnover.Pod] = adopted.map(PodTurnover.Pod.init)
        let replicas: Int = change.after?["replicas"].podCount ?? (change.kind == .daemonSet ? pods.count : 1)
        // An autoscaler that has outlasted the earlier workload scales the new one.
        let scaler = autoscalers().first { $0.kind == change.kind.name && $0.name == change.target }
        let least: Int = min(replicas, scaler?.range.lowerBound ?? .max)
        let first: Int = change.after?[path: "ordinals", "start"].podCount ?? 0
        searchClaims(
            from: change.after?.merging(patch: [
                "replicas": max(least < replicas ? replicas : 0, highest + 1 - first).json
            ]),
            downTo: least < replicas ? least : nil)
        let current: Set<String> = WorkloadRevisions(revisions, ownedBy: nil).names(with: change.after?["template"])
        let isRollout: Bool = least > 0 && pods.contains { !current.contains($0.revision) }
        let ready: Int = pods.count(where: \.isReady)
        judge(
            PodLoss(
                cause: isRollout ? .rollout : .fewerReplicas, kind: change.kind, pods: pods,
                turnover: PodTurnover(of: pods, to: change.after, of: change.kind, replicas: least, current: current),
                baseline: PodTurnover(stopping: [], remaining: ready), replicas: least, isCertain: least == replicas))
        // The nodes of a DaemonSet are unknown here, and the next change can come before Kubernetes has adopted the pods.
        if ready > 0, !found.contains(where: { $0.effect.type == .workLost }) {
            add(.workLost, "adopts \(NumberText.count(ready, "ready pod")) of an earlier workload, which it can stop")
        }
    }
}

extension TargetChange {
    /// Finds the pods that a new workload could adopt; nil for any other change.
    var adoptionQuery: Neighbors.Query? {
        guard before == nil, through == nil, [.deployment, .statefulSet, .daemonSet].contains(kind),
            let selector = after?["selector"]
        else { return nil }
        return .pods(selector["matchLabels"].texts)
    }
}
