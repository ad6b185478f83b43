import JSON
import KubeCore
import KubeRuntime

/// Creates caches that follow an API server, or values in a test.
public protocol InformerFactory: Sendable {
    /// Creates a cache of all objects of a kind that have the label `labelled`, or of all objects if it is nil.
    func informer<Object: Sendable>(
        _ kind: ResourceKind, labelled label: String?, indexes: [Index<Object>],
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object>

    /// Creates a cache of all objects of a kind whose version only the server can tell. Each request asks `kind` again.
    func informer(following kind: @escaping @Sendable () -> ResourceKind, indexes: [Index<JSONValue>]) -> Informer<
        JSONValue
    >

    /// Creates a cache of the events with this reason about objects without a namespace; nil if there are no events.
    func events(withReason reason: String) -> Informer<JSONValue>?

    /// Lists and watches a kind without a cache.
    ///
    /// - Parameter namespace: empty for all.
    func source(of kind: ResourceKind, in namespace: String) throws -> any ObjectSource

    /// Whether the server has this kind.
    func serves(_ kind: ResourceKind) async throws -> Bool

    /// The server's CustomResourceDefinition for this kind; nil if there is none.
    func definition(of kind: ResourceKind) async throws -> JSONValue?
}

extension InformerFactory {
    /// By default, the informer keeps the version that it started with.
    public func informer(
        following kind: @escaping @Sendable () -> ResourceKind, indexes: [Index<JSONValue>]
    ) -> Informer<JSONValue> {
        informer(kind(), indexes: indexes) { json throws(DecodingFailure) in json }
    }

    public func events(withReason reason: String) -> Informer<JSONValue>? { nil }

    /// By default, there is none, so limits cannot count existing workloads.
    public func source(of kind: ResourceKind, in namespace: String) throws -> any ObjectSource {
        throw Status(code: 405, reason: "MethodNotAllowed", message: "these caches cannot list \(kind.plural)")
    }

    /// By default, every kind is served.
    public func serves(_ kind: ResourceKind) async throws -> Bool { true }

    /// By default, there is none.
    public func definition(of kind: ResourceKind) async throws -> JSONValue? { nil }

    /// Creates a cache of all objects of a kind.
    public func informer<Object: Sendable>(
        _ kind: ResourceKind, indexes: [Index<Object>],
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object> {
        informer(kind, labelled: nil, indexes: indexes, decode: decode)
    }
}
