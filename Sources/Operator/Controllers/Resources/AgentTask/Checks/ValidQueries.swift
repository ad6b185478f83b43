import Synchronization

/// Queries that Prometheus has accepted. A pending task is replanned repeatedly, and need not validate them each time.
final class ValidQueries: Sendable {
    private static let maximumKept = 1_024

    // A mutex: many tasks are planned at the same time.
    private let queries = Mutex<Set<String>>([])

    func contains(_ query: String) -> Bool { queries.withLock { $0.contains(query) } }

    func insert(_ query: String) {
        queries.withLock { queries in
            if queries.count >= Self.maximumKept { queries.removeAll() }
            queries.insert(query)
        }
    }
}
