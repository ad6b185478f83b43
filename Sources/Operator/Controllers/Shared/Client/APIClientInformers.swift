import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging

/// Creates caches that follow a real API server.
public struct APIClientInformers: InformerFactory {
    /// Budgets iterate over all pools and their namespaces. If only some stayed decoded, the cache would thrash and
    /// every object would be decoded on each pass.
    private static let decodedOfKindsReadInTurn = 10_000

    private let client: APIClient
    private let limits: InformerLimits
    private let watchTimeout: Duration?
    private let clock: any Clock<Duration>
    private let logger: Logger

    /// - Parameter watchTimeout: the time after which the server ends a watch; nil uses the default.
    public init(
        _ client: APIClient, limits: InformerLimits = InformerLimits(), watchTimeout: Duration? = nil,
        clock: any Clock<Duration> = ContinuousClock(), logger: Logger = Logger(label: "interlock.informer")
    ) {
        self.client = client
        self.limits = limits
        self.watchTimeout = watchTimeout
        self.clock = clock
        self.logger = logger
    }

    public func source(of kind: ResourceKind, in namespace: String) -> any ObjectSource {
        var source = APIObjectSource(client, kind, namespace: namespace)
        if let watchTimeout { source.watchTimeout = watchTimeout }
        return source
    }

    public func serves(_ kind: ResourceKind) async throws -> Bool {
        do {
            _ = try await client.list(kind, options: ListOptions(limit: 1))
            return true
        } catch let error where error.isNotFound {
            return false
        }
    }

    public func definition(of kind: ResourceKind) async throws -> JSONValue? {
        do {
            return try await client.get(.customResourceDefinition, namespace: "", name: kind.qualifiedPlural)
        } catch let error where error.isAbsence(of: kind.qualifiedPlural) {
            return nil
        }
    }

    public func events(withReason reason: String) -> Informer<JSONValue>? {
        // Kubernetes stores the events of cluster-scoped objects in `default`.
        var source = APIObjectSource(client, .event, namespace: "default", fieldSelector: "reason=\(reason)")
        if let watchTimeout { source.watchTimeout = watchTimeout }
        return Informer(
            name: "events/\(reason)", source: source, indexes: [], limits: limits, clock: clock, logger: logger
        ) { json throws(DecodingFailure) in json }
    }

    public func informer(
        following kind: @escaping @Sendable () -> ResourceKind, indexes: [Index<JSONValue>]
    ) -> Informer<JSONValue> {
        let source = FollowingSource { [client, watchTimeout] in
            var source = APIObjectSource(client, kind())
            if let watchTimeout { source.watchTimeout = watchTimeout }
            return source
        }
        return Informer(
            name: kind().plural, source: source, indexes: indexes, limits: limits, clock: clock, logger: logger
        ) { json throws(DecodingFailure) in json }
    }

    public func informer<Object: Sendable>(
        _ kind: ResourceKind, labelled label: String?, indexes: [Index<Object>],
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object> {
        var source = APIObjectSource(client, kind, labelSelector: label)
        if let watchTimeout { source.watchTimeout = watchTimeout }
        var limits = limits
        if kind == GPUNodePool.kind || kind == .namespace {
            limits.decodedObjects = max(limits.decodedObjects, Self.decodedOfKindsReadInTurn)
        }
        return Informer(
            name: kind.plural, source: kind == .node ? NodesWithoutImages(nodes: source) : source, indexes: indexes,
            limits: limits, clock: clock, logger: logger,
            decode: decode)
    }
}

/// A source that is made anew for each request.
private struct FollowingSource: ObjectSource {
    let current: @Sendable () -> APIObjectSource

    func page(after continueToken: String?) async throws -> ObjectPage {
        try await current().page(after: continueToken)
    }

    func events(since resourceVersion: String) async throws -> APIObjectEvents {
        try await current().events(since: resourceVersion)
    }

    func initialEvents() async throws -> APIObjectEvents { try await current().initialEvents() }

    var metadataSource: (any ObjectSource)? {
        FollowingSource { [current] in
            var source = current()
            source.content = .metadata
            return source
        }
    }
}

/// The images in a Node's status are more than half of its size, and nothing reads them.
private struct NodesWithoutImages: ObjectSource {
    typealias Events = AsyncMapSequence<APIObjectEvents, ObjectEvent>

    let nodes: APIObjectSource

    func page(after continueToken: String?) async throws -> ObjectPage {
        var page: ObjectPage = try await nodes.page(after: continueToken)
        page.items = page.items.map(Self.trimmed)
        return page
    }

    func events(since resourceVersion: String) async throws -> Events {
        Self.trimmed(try await nodes.events(since: resourceVersion))
    }

    func initialEvents() async throws -> Events { Self.trimmed(try await nodes.initialEvents()) }

    var metadataSource: (any ObjectSource)? { nodes.metadataSource }

    private static func trimmed(_ events: APIObjectEvents) -> Events {
        events.map { event in if case .applied(let node) = event { .applied(trimmed(node)) } else { event } }
    }

    private static func trimmed(_ node: PackedJSON) -> PackedJSON {
        guard node["status"]?["images"] != nil else { return node }
        var value: JSONValue = node.value
        value["status"]?["images"] = nil
        return PackedJSON(value)
    }
}
