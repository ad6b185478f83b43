import InterlockAPI
import JSON
import KubeCore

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
        let first: Int = change.after?[path: "ordinals", "start"].podCount ?? 0
        searchClaims(from: change.after?.merging(patch: ["replicas": (highest + 1 - first).json]))
        let pods: [PodTurnover.Pod] = adopted.map(PodTurnover.Pod.init)
        let replicas: Int = change.after?["replicas"].podCount ?? (change.kind == .daemonSet ? pods.count : 1)
        let current: Set<String> = WorkloadRevisions(revisions, ownedBy: nil).names(with: change.after?["template"])
        let isRollout: Bool = replicas > 0 && pods.contains { !current.contains($0.revision) }
        judge(
            PodLoss(
                cause: isRollout ? .rollout : .fewerReplicas, kind: change.kind, pods: pods,
                turnover: PodTurnover(
                    of: pods, to: change.after, of: change.kind, replicas: replicas, current: current),
                baseline: PodTurnover(stopping: [], remaining: pods.count(where: \.isReady)), replicas: replicas))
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
