import Gate
import KubeCore
import Synchronization

/// The pods that the requests of the last moments stop. Without it, concurrent requests would each count on the pods of the others.
final class RecentStops: Sendable {
    /// An autoscaler acts every 15 seconds.
    private static let time: Duration = .seconds(30)

    private struct Entry {
        let namespace: String
        let request: String
        let stop: PodStop
        let at: Timestamp
    }

    private let entries: Mutex<[Entry]> = Mutex([])

    /// A request with the stops of the others, for a dry run.
    func preview(_ request: ChangeRequest, under policies: PolicySet, at now: Timestamp) -> ChangeRequest {
        let recent: [Entry] = entries.withLock { $0 }.filter {
            now - $0.at < Self.time && $0.namespace == request.namespace && $0.request != request.uid
        }
        return recent.isEmpty ? request : request.addingUpStops(after: recent.map(\.stop), under: policies).request
    }

    /// Notes the stops of a request, and returns it with those of the others.
    func reserve(_ request: ChangeRequest, under policies: PolicySet, at now: Timestamp) -> ChangeRequest {
        entries.withLock { entries in
            entries.removeAll { now - $0.at >= Self.time || $0.request == request.uid }
            let (result, stops) = request.addingUpStops(
                after: entries.filter { $0.namespace == request.namespace }.map(\.stop), under: policies)
            entries += stops.map { Entry(namespace: request.namespace, request: request.uid, stop: $0, at: now) }
            return result
        }
    }

    func settle(_ request: ChangeRequest, hasPassed: Bool) {
        entries.withLock { entries in
            entries.removeAll { entry in
                entry.request == request.uid
                    ? !hasPassed
                    : hasPassed && entry.namespace == request.namespace
                        && request.changes.contains(where: entry.stop.isUndone)
            }
        }
    }
}
