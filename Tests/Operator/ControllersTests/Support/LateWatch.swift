import Controllers
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Synchronization

/// Creates a controller's caches, with a watch of one kind whose events a test can delay.
final class LateWatch: InformerFactory {
    enum Delay: Sendable {
        /// Until the cache is compared with the API server.
        case untilListed
        case untilReleased
    }

    private struct State {
        var delay: Delay?
        var delayed: [ObjectEvent] = []
    }

    private let kind: ResourceKind
    private let base: TestCluster.Connection
    private let channel = AsyncStream.makeStream(of: ObjectEvent.self)
    // A mutex, held while events are sent, so that they stay in order.
    private let state = Mutex(State())

    private init(of kind: ResourceKind, _ base: TestCluster.Connection) {
        self.kind = kind
        self.base = base
    }

    /// Runs `body` with a copy of `cluster` whose controller uses this watch.
    static func run(
        of kind: ResourceKind, on cluster: TestCluster, _ body: (LateWatch, TestCluster) async throws -> Void
    ) async throws {
        let watch = LateWatch(of: kind, cluster.controller)
        let upstream = cluster.sources.informer(kind, indexes: []) { json throws(DecodingFailure) in json }
        upstream.onChange { watch.forward($0) }
        let running = Task { await upstream.run() }
        defer { running.cancel() }
        _ = await upstream.waitUntilSynced()
        var controller = cluster.controller
        controller.sources = watch
        try await body(watch, TestCluster(admin: cluster.admin, controller: controller, patience: cluster.patience))
    }

    func delay(_ delay: Delay) { state.withLock { $0.delay = delay } }

    /// Sends the delayed events, and ends the delay.
    func release() {
        state.withLock { state in
            for event in state.delayed { channel.continuation.yield(event) }
            state = State()
        }
    }

    func informer<Object: Sendable>(
        _ kind: ResourceKind, labelled label: String?, indexes: [Index<Object>],
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object> {
        guard kind == self.kind else {
            return base.sources.informer(kind, labelled: label, indexes: indexes, decode: decode)
        }
        return Informer(name: kind.plural, source: Source(watch: self), indexes: indexes, decode: decode)
    }

    func source(of kind: ResourceKind, in namespace: String) throws -> any ObjectSource {
        try base.sources.source(of: kind, in: namespace)
    }

    private func forward(_ change: KubeRuntime.Change<JSONValue>) {
        let event: ObjectEvent =
            switch change {
            case .added(let object), .updated(_, let object): .applied(object.document)
            case .deleted(let object): .deleted(object.document)
            }
        state.withLock { state in
            guard state.delay == nil else { return state.delayed.append(event) }
            _ = channel.continuation.yield(event)
        }
    }

    private func list() async throws -> ObjectPage {
        let items = try await base.access.list(kind, in: "", labelled: nil)
        let versions: [Int] = items.compactMap { Int($0[path: "metadata", "resourceVersion"]?.stringValue ?? "") }
        let delay = state.withLock { $0.delay }
        if delay == .untilListed { release() }
        return ObjectPage(items: items, resourceVersion: String(versions.max() ?? 1))
    }

    private struct Source: ObjectSource {
        let watch: LateWatch

        func page(after continueToken: String?) async throws -> ObjectPage { try await watch.list() }

        func events(since resourceVersion: String) async throws -> AsyncStream<ObjectEvent> { watch.channel.stream }
    }
}
