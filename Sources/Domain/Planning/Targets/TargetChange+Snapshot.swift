import Gate
import InterlockAPI
import JSON
import KubeCore

extension TargetChange {
    /// - Parameters:
    ///   - live: the target; nil if the change creates it.
    ///   - after: the spec that the API server would store; nil if the change deletes the target.
    ///   - labels: after the change; nil if they stay.
    package init(_ change: TaskChange, live: GuardedSnapshot?, after: JSONValue?, labels: [String: String]? = nil) {
        self.init(
            name: change.name, kind: change.target.kind, target: change.target.name, targetUID: live?.metadata.uid,
            labels: labels ?? live?.metadata.labels ?? [:], operation: change.operation, before: live?.withoutLeases,
            after: after, scaling: live?.scaling ?? [], unapproved: live?.unapproved ?? [], nodes: live?.nodes,
            machines: live?.machines ?? [])
        apiVersion = change.target.apiVersion
        pool = change.pool
        state = live?.state ?? state
    }
}
