import Controllers
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Synchronization

/// Creates the caches of one controller and keeps track of them, so that a test can wait until they are up to date.
package final class ControllerCaches: InformerFactory {
    private struct Cache: Sendable {
        let name: String
        let catchUp: @Sendable () async throws -> Void
    }

    /// One for each `TestCluster.withController` that encloses the current task.
    @TaskLocal static var running: [ControllerCaches] = []

    private let base: any InformerFactory
    private let patience: Duration
    // A mutex: the controller can create caches while the test reads the list.
    private let caches = Mutex<[Cache]>([])

    init(_ base: any InformerFactory, patience: Duration) {
        self.base = base
        self.patience = patience
    }

    /// Waits until the running controllers have seen the writes made so far: their caches are updated and their change
    /// handlers have run. It does not wait for the reconciles that follow.
    ///
    /// A test clock calls this before it moves. Otherwise a watch that is milliseconds late would appear to be hours
    /// late. Returns immediately outside of `TestCluster.withController`, and throws after the cluster's patience.
    package static func catchUp() async throws {
        for controller in running { try await controller.catchUpAll() }
    }

    private func catchUpAll() async throws {
        let all = caches.withLock { $0 }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for cache in all { group.addTask { try await self.wait(for: cache) } }
            for try await _ in group {}
        }
    }

    private func wait(for cache: Cache) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                do {
                    try await cache.catchUp()
                } catch let error as APIError where error.isNotFound {
                    // The kind was uninstalled, so its watch has nothing more to deliver.
                }
            }
            group.addTask { [patience] in
                try await Task.sleep(for: patience)
                throw UnmetExpectation(
                    description: "expected the controller's cache of \(cache.name) to catch up with the API server")
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func tracked<Object: Sendable>(_ informer: Informer<Object>) -> Informer<Object> {
        let cache = Cache(name: informer.name, catchUp: { try await informer.catchUp() })
        caches.withLock { $0.append(cache) }
        return informer
    }

    // MARK: InformerFactory

    package func informer<Object: Sendable>(
        _ kind: ResourceKind, labelled label: String?, indexes: [Index<Object>],
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object> {
        tracked(base.informer(kind, labelled: label, indexes: indexes, decode: decode))
    }

    package func informer(
        following kind: @escaping @Sendable () -> ResourceKind, indexes: [Index<JSONValue>]
    ) -> Informer<JSONValue> {
        tracked(base.informer(following: kind, indexes: indexes))
    }

    package func events(withReason reason: String) -> Informer<JSONValue>? {
        base.events(withReason: reason).map { tracked($0) }
    }

    package func source(of kind: ResourceKind, in namespace: String) throws -> any ObjectSource {
        try base.source(of: kind, in: namespace)
    }

    package func serves(_ kind: ResourceKind) async throws -> Bool { try await base.serves(kind) }

    package func definition(of kind: ResourceKind) async throws -> JSONValue? { try await base.definition(of: kind) }
}
