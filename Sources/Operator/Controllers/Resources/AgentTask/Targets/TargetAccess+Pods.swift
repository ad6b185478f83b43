import InterlockAPI
import JSON
import KubeCore
import Planning

extension TargetAccess {
    /// Adds the reason why a workload's pods are not running. The workload's own status only counts pods.
    func withCause(_ live: GuardedSnapshot, of target: ChangeTarget) async throws -> GuardedSnapshot {
        guard target.kind.group == "apps", var ready = live.ready, ready.status != .yes,
            let selector = live.spec["selector"]
        else { return live }
        let labels = try LabelSelector(json: selector)
        let pods: [JSONValue]
        do {
            let query = labels.matchLabels.map { "\($0.key)=\($0.value)" }.sorted().joined(separator: ",")
            pods = try await context.client.list(.pod, in: task.namespace, labelled: query.isEmpty ? nil : query)
                .filter { labels.matches(try ObjectMeta(json: $0["metadata"] ?? [:]).labels) }
        } catch let status as Status where status.hasCode(.forbidden) {
            ready.message += "; the controller needs permission to list pods to report the cause"
            return live.with(ready)
        }
        guard let cause = ObjectReadiness.cause(in: pods.map(PodView.init)) else { return live }
        ready.message = cause
        return live.with(ready)
    }
}

extension GuardedSnapshot {
    fileprivate func with(_ ready: Condition) -> GuardedSnapshot {
        var snapshot = self
        snapshot.ready = ready
        return snapshot
    }
}
