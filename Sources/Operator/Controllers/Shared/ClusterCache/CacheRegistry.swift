import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// One cache, with everything that the controller does with each cache.
struct RegisteredCache: Sendable {
    let kind: ResourceKind
    let informer: any Confirming
    let run: @Sendable () async -> Void
    /// Only objects with this label are cached; nil if all are.
    let label: String?
    let contents: @Sendable () -> CachedCollection
}

/// Creates and registers the caches that decisions depend on.
///
/// A new leader must confirm every such cache, or the same budget could be spent twice, so this is the only way to
/// create one.
struct CacheRegistry {
    private let factory: any InformerFactory
    private(set) var caches: [RegisteredCache] = []

    init(_ factory: any InformerFactory) {
        self.factory = factory
    }

    mutating func add<Resource: CustomResource>(
        _ type: Resource.Type, indexes: [Index<Resource>] = []
    ) -> Informer<Resource> {
        add(
            Resource.kind, indexes: indexes, encode: { $0.json },
            decode: { json throws(DecodingFailure) in try Resource(json: json) })
    }

    /// - Parameters:
    ///   - label: only objects with this label are cached; nil caches all.
    ///   - encode: returns the object as `CachedCollection` shows it.
    mutating func add<Object: Sendable>(
        _ kind: ResourceKind, labelled label: String? = nil, indexes: [Index<Object>] = [],
        encode: @escaping @Sendable (Object) -> JSONValue,
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object> {
        let informer = factory.informer(kind, labelled: label, indexes: indexes, decode: decode)
        caches.append(
            RegisteredCache(
                kind: kind, informer: informer, run: { await informer.run() }, label: label,
                contents: { CachedCollection(kind, informer, content: encode) }))
        return informer
    }
}
