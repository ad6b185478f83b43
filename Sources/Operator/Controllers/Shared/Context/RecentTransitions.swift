import Gate
import KubeCore
import Synchronization

/// What the requests of the last moments do to pods. Without it, concurrent requests would each count on the pods of the others.
final class RecentTransitions: Sendable {
    /// An autoscaler acts every 15 seconds.
    private static let time: Duration = .seconds(30)

    private struct Entry {
        let namespace: String
        let request: String
        let transition: PodTransition
        let at: Timestamp
    }

    private let entries: Mutex<[Entry]> = Mutex([])

    func all(in namespace: String, at now: Timestamp) -> [PodTransition] {
        entries.withLock { $0 }.filter { now - $0.at < Self.time && $0.namespace == namespace }.map(\.transition)
    }

    /// A request with the transitions of the others, for a dry run.
    func preview(_ request: ChangeRequest, under policies: PolicySet, at now: Timestamp) -> ChangeRequest {
        let recent: [Entry] = entries.withLock { $0 }.filter {
            now - $0.at < Self.time && $0.namespace == request.namespace && $0.request != request.uid
        }
        return recent.isEmpty
            ? request : request.addingUpTransitions(after: recent.map(\.transition), under: policies).request
    }

    /// Notes the transitions of a request, and returns it with those of the others.
    func reserve(_ request: ChangeRequest, under policies: PolicySet, at now: Timestamp) -> ChangeRequest {
        entries.withLock { entries in
            entries.removeAll { now - $0.at >= Self.time || $0.request == request.uid }
            let (result, transitions) = request.addingUpTransitions(
                after: entries.filter { $0.namespace == request.namespace }.map(\.transition), under: policies)
            entries += transitions.map {
                Entry(namespace: request.namespace, request: request.uid, transition: $0, at: now)
            }
            return result
        }
    }

    func settle(_ request: ChangeRequest, hasPassed: Bool) {
        entries.withLock { entries in
            entries.removeAll { entry in
                entry.request == request.uid
                    ? !hasPassed
                    : hasPassed && entry.namespace == request.namespace
                        && request.changes.contains(where: entry.transition.isUndone)
            }
        }
    }
}
