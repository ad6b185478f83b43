import InterlockAPI
import KubeCore

extension PendingScope {
    package typealias News = (kind: ResourceKind, namespace: String, update: WatchedPendingList.Update)

    /// Watches all kinds in all of these namespaces until `body` returns.
    package func follow(
        with session: ClusterSession, _ body: (AsyncThrowingStream<News, any Error>) async throws -> Void
    ) async throws {
        let (updates, continuation) = AsyncThrowingStream.makeStream(of: News.self)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for kind in PendingList.kinds {
                for namespace in namespaces {
                    group.addTask {
                        do {
                            try await session.inNamespace(namespace).follow(kind) {
                                continuation.yield((kind, namespace, $0))
                            }
                        } catch {
                            continuation.finish(throwing: error)
                        }
                    }
                }
            }
            group.addTask {
                // The ages in the list change without an event.
                while !Task.isCancelled {
                    try? await Task.sleep(for: .seconds(15))
                    continuation.yield((AgentTask.kind, "", .tick))
                }
            }
            defer { group.cancelAll() }
            try await body(updates)
        }
    }
}
