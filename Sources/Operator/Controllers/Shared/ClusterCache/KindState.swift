import Gate
import KubeCore

/// How far the cache can be trusted for one watched kind.
enum KindState: Sendable, Hashable {
    enum Delay: String, Sendable {
        case listing = "they are being listed"
        case interrupted = "their watch was interrupted"
        case failed = "the API server cannot list or watch them at the moment"
        case stale = "the API server has stopped reporting their changes"
    }

    case current
    case notInstalled
    /// An empty name stands for all namespaces.
    case forbidden(resource: String, namespaces: Set<String>)
    case pending(Delay)

    /// Whether the cache has exactly the objects that exist in a namespace.
    func isKnown(in namespace: String) -> Bool {
        switch self {
        case .current, .notInstalled: true
        case .forbidden(_, let namespaces): namespaces.isDisjoint(with: ["", namespace])
        case .pending: false
        }
    }

    var isComplete: Bool { self == .current || self == .notInstalled }

    /// What a snapshot lacks in this state.
    func unread(of watched: WatchedKind, since: Timestamp?) -> [UnreadWorkloads] {
        switch self {
        case .current, .notInstalled: return []
        case .pending(let delay):
            var unread = UnreadWorkloads(watched.kind, as: watched.role, because: delay.rawValue)
            unread.isBeingListed = delay == .listing || delay == .interrupted
            unread.since = since
            return [unread]
        case .forbidden(let resource, let namespaces):
            guard !watched.mayBeForbidden else { return [] }
            return namespaces.sorted().map { namespace in
                var unread = UnreadWorkloads(
                    watched.kind, as: watched.role, in: namespace,
                    because: "the controller needs permission to list and watch \(resource)")
                unread.linksPods = watched.linksPods
                unread.isForbidden = true
                unread.since = since
                return unread
            }
        }
    }
}
