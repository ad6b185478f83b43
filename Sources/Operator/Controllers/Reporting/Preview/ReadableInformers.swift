import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging

/// Creates the caches of a preview from what its user may read.
///
/// The rules have to be read whole. A user with a role in one namespace sees only that namespace's pools and tasks, and
/// `isLimited` says so. ConfigMaps hold only configurations and the keys of signers, which no new plan depends on.
struct ReadableInformers: InformerFactory {
    private let client: APIClient
    private let logger: Logger
    /// Kinds that the user may list only in this namespace.
    private var namespaces: [ResourceKind: String] = [:]
    private var readsConfigMaps = true

    /// Informers retry forever, so each permission is tested here, and a missing one fails immediately.
    ///
    /// - Parameter namespace: the only one that the preview is about; nil if there are several.
    init(_ client: APIClient, kinds: [ResourceKind], namespace: String?, logger: Logger) async throws(APIError) {
        self.client = client
        self.logger = logger
        for kind in kinds {
            do throws(APIError) {
                _ = try await client.list(kind, options: ListOptions(limit: 1))
            } catch {
                guard error.isForbidden else { throw error }
                if kind == .configMap {
                    readsConfigMaps = false
                    continue
                }
                guard kind.isNamespaced, let namespace else { throw error }
                _ = try await client.list(kind, namespace: namespace, options: ListOptions(limit: 1))
                namespaces[kind] = namespace
            }
        }
    }

    func source(of kind: ResourceKind, in namespace: String) -> any ObjectSource {
        APIObjectSource(client, kind, namespace: namespace)
    }

    var isLimited: Bool { !namespaces.isEmpty }

    func informer<Object: Sendable>(
        _ kind: ResourceKind, labelled label: String?, indexes: [Index<Object>],
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object> {
        let source: any ObjectSource =
            kind == .configMap && !readsConfigMaps
            ? NoObjects()
            : ListedObjects(
                source: APIObjectSource(client, kind, namespace: namespaces[kind] ?? "", labelSelector: label))
        return Informer(name: kind.plural, source: source, indexes: indexes, logger: logger, decode: decode)
    }
}

/// Fills a cache by a list instead of a watch. Lists use the connection that is already open, while each watch that
/// begins with the existing objects needs its own.
private struct ListedObjects: ObjectSource {
    let source: APIObjectSource

    func page(after continueToken: String?) async throws -> ObjectPage { try await source.page(after: continueToken) }

    func events(since resourceVersion: String) async throws -> APIObjectEvents {
        try await source.events(since: resourceVersion)
    }
}

private struct NoObjects: ObjectSource {
    func page(after continueToken: String?) async throws -> ObjectPage {
        ObjectPage(items: [JSONValue](), resourceVersion: "1")
    }

    func events(since resourceVersion: String) async throws -> AsyncStream<ObjectEvent> { AsyncStream { _ in } }
}
