import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Synchronization

/// Gives an informer the objects of one kind, reduced to the fields that costs depend on.
///
/// Where no watch is possible, it makes the informer list again at intervals: if the kind is not installed, or the
/// controller may only list it, or may read it only in single namespaces.
final class WorkloadSource: ObjectSource {
    static let interval: Duration = .seconds(30)

    struct State {
        /// Nil if the kind is not installed.
        var resource: ResourceKind?
        var canWatch: Bool = false
        /// From the first page of a list until its watch begins.
        var isListing: Bool = false
        var isOfSingleNamespaces: Bool = false
        /// Why objects cannot be read, by namespace; an empty name stands for all.
        var problems: [String: String] = [:]
    }

    private let watched: WatchedKind
    private let client: ReadingClient
    private let sources: any InformerFactory
    private let clock: any Clock<Duration>
    private let namespaces: @Sendable () -> [String]
    private let reduce: @Sendable (PackedJSON, ResourceKind) -> PackedJSON?
    private let onListEnd: @Sendable (_ problems: [String: String]) -> Void
    // A mutex: the informer's task writes it, and the task that applies the changes reads it.
    private let shared: Mutex<State> = Mutex(State())

    /// - Parameters:
    ///   - namespaces: those to try if the whole cluster cannot be listed.
    ///   - reduce: returns nil for an object that does not matter.
    ///   - onListEnd: is called after the informer has reported the changes of a list, and after a list has failed.
    init(
        _ watched: WatchedKind, client: ReadingClient, sources: any InformerFactory, clock: any Clock<Duration>,
        namespaces: @escaping @Sendable () -> [String],
        reduce: @escaping @Sendable (PackedJSON, ResourceKind) -> PackedJSON?,
        onListEnd: @escaping @Sendable ([String: String]) -> Void = { _ in }
    ) {
        self.watched = watched
        self.client = client
        self.sources = sources
        self.clock = clock
        self.namespaces = namespaces
        self.reduce = reduce
        self.onListEnd = onListEnd
    }

    var state: State { shared.withLock { $0 } }

    func page(after continueToken: String?) async throws -> ObjectPage {
        do {
            if let continueToken, let resource = state.resource {
                return try await page(of: resource, in: "", after: continueToken)
            }
            return try await firstPage()
        } catch {
            if !Task.isCancelled { onListEnd(["": "the API server cannot list them at the moment"]) }
            throw error
        }
    }

    private func firstPage() async throws -> ObjectPage {
        var next = State(isListing: true)
        defer { shared.withLock { $0 = next } }
        // A list that no watch continues needs some version, too.
        var whole = ObjectPage(items: [PackedJSON](), resourceVersion: "1")
        for version in watched.apiVersions where next.resource == nil {
            next.resource = try await client.resourceKind(watched.kind.name, apiVersion: version)
        }
        guard let resource = next.resource else { return whole }
        let denial = "the controller needs permission to list and watch \(resource.qualifiedPlural)"
        do {
            let first = try await page(of: resource, in: "", after: nil)
            next.canWatch = true
            return first
        } catch  where Self.status(of: error)?.hasCode(.forbidden, .methodNotAllowed) == true {
            next.isOfSingleNamespaces = true
        }
        guard resource.isNamespaced, watched.isRequired else {
            next.problems[""] = denial
            return whole
        }
        for namespace in namespaces() {
            do {
                var token: String?
                repeat {
                    let page = try await page(of: resource, in: namespace, after: token)
                    whole.items += page.items
                    token = page.continueToken
                } while token?.isEmpty == false
            } catch  where Self.status(of: error)?.hasCode(.forbidden, .methodNotAllowed) == true {
                next.problems[namespace] = denial
            }
        }
        return whole
    }

    private func page(of resource: ResourceKind, in namespace: String, after token: String?) async throws -> ObjectPage {
        var page = try await sources.source(of: resource, in: namespace).page(after: token)
        page.items = page.items.compactMap { reduce($0, resource) }
        return page
    }

    func events(since resourceVersion: String) async throws -> Events {
        let before = shared.withLock { state in
            defer { state.isListing = false }
            return state
        }
        if before.isListing { onListEnd(before.problems) }
        if before.canWatch, let resource = before.resource {
            do {
                return try await events(of: try sources.source(of: resource, in: ""), resource, since: resourceVersion)
            } catch  where Self.status(of: error)?.hasCode(.forbidden, .notFound, .methodNotAllowed) == true {
                // Falls back to listing at intervals.
            }
        }
        // The bookmark tells the informer that this was no failure, so that it lists again without a further delay.
        let script: [ObjectEvent] = [
            .bookmark(resourceVersion: "\((UInt64(resourceVersion) ?? 0) &+ 1)"),
            .failed(Status(code: 410, reason: "Expired", message: "it is time to list \(watched.kind.rawValue) again")),
        ]
        return Events { [clock] in
            var rest = script[...]
            return {
                if rest.count == 1 { try await clock.sleep(for: Self.interval) }
                return rest.popFirst()
            }
        }
    }

    private func events(of source: some ObjectSource, _ resource: ResourceKind, since version: String) async throws
        -> Events
    {
        let events = try await source.events(since: version)
        return Events { [reduce] in
            var iterator = events.makeAsyncIterator()
            return {
                switch try await iterator.next() {
                // An object that no longer matters leaves the cache like a deleted one.
                case .applied(let object)?: reduce(object, resource).map(ObjectEvent.applied) ?? .deleted(object)
                case .deleted(let object)?: .deleted(reduce(object, resource) ?? object)
                case let other: other
                }
            }
        }
    }

    private static func status(of error: any Error) -> Status? { error as? Status ?? (error as? APIError)?.status }

    struct Events: AsyncSequence {
        let start: () -> () async throws -> ObjectEvent?

        func makeAsyncIterator() -> Iterator { Iterator(read: start()) }

        struct Iterator: AsyncIteratorProtocol {
            let read: () async throws -> ObjectEvent?

            func next() async throws -> ObjectEvent? { try await read() }
        }
    }
}
