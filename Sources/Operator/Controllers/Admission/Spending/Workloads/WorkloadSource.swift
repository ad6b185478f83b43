import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Synchronization

/// Passes the objects of one kind to a recorder, and only their versions to the informer that lists and watches them.
/// The informer's store therefore stays empty: a copy of each pod would take more memory than the rest of the controller.
///
/// Where no watch is possible, it makes the informer list again at intervals: if the kind is not installed, or the
/// controller may only list it, or may read it only in single namespaces.
final class WorkloadSource: ObjectSource {
    static let interval: Duration = .seconds(30)

    /// What the last list found out.
    struct Access {
        /// Nil if the kind is not installed.
        var resource: ResourceKind?
        var isOfSingleNamespaces: Bool = false
        var state: KindState = .notInstalled
        /// Whether a watch has continued that list.
        var wasWatched: Bool = false
    }

    /// The namespaces to try if the whole cluster cannot be listed, and the others that decisions may ask about.
    typealias Namespaces = @Sendable () -> (tried: [String], others: [String])

    private let recorder: WorkloadRecorder
    private let client: ReadingClient
    private let sources: any InformerFactory
    private let clock: any Clock<Duration>
    private let namespaces: Namespaces
    // A mutex, because a source must be sendable. Only the informer's task writes it.
    private let shared: Mutex<Access> = Mutex(Access())

    init(
        for recorder: WorkloadRecorder, client: ReadingClient, sources: any InformerFactory, clock: any Clock<Duration>,
        namespaces: @escaping Namespaces
    ) {
        self.recorder = recorder
        self.client = client
        self.sources = sources
        self.clock = clock
        self.namespaces = namespaces
    }

    var access: Access { shared.withLock { $0 } }

    private var watched: WatchedKind { recorder.watched }

    func page(after continueToken: String?) async throws -> ObjectPage {
        do {
            let page: ObjectPage
            if let continueToken, let resource = access.resource {
                page = try await record(resource, in: "", after: continueToken)
            } else {
                await recorder.beginList()
                page = try await firstPage()
            }
            if page.continueToken?.isEmpty != false { await recorder.endList(in: access.state) }
            return page
        } catch {
            if !Task.isCancelled { await recorder.report(.pending(.failed)) }
            throw error
        }
    }

    private func firstPage() async throws -> ObjectPage {
        var next = Access()
        defer { shared.withLock { $0 = next } }
        // A list that no watch continues needs some version, too.
        let only = ObjectPage(items: [PackedJSON](), resourceVersion: "1")
        for version in watched.apiVersions where next.resource == nil {
            next.resource = try await client.resourceKind(watched.kind.name, apiVersion: version)
        }
        guard let resource = next.resource else { return only }
        next.state = .current
        do { return try await record(resource, in: "", after: nil) } catch  where Self.isRefusal(error) {
            next.isOfSingleNamespaces = true
        }
        next.state = .forbidden(resource: resource.qualifiedPlural, namespaces: [""])
        guard resource.isNamespaced, watched.role != .queues else { return only }
        let (tried, others) = namespaces()
        var refused: Set<String> = []
        for namespace in tried {
            do {
                var token: String?
                repeat {
                    token = try await record(resource, in: namespace, after: token).continueToken
                } while token?.isEmpty == false
            } catch  where Self.isRefusal(error) {
                refused.insert(namespace)
            }
        }
        let hidden: Set<String> = refused.count == tried.count && !others.isEmpty ? [""] : refused.union(others)
        next.state = hidden.isEmpty ? .current : .forbidden(resource: resource.qualifiedPlural, namespaces: hidden)
        return only
    }

    /// - Returns: the page without its objects.
    private func record(_ resource: ResourceKind, in namespace: String, after token: String?) async throws -> ObjectPage
    {
        var page = try await sources.source(of: resource, in: namespace).page(after: token)
        await recorder.record(page.items, of: resource)
        page.items = []
        return page
    }

    func events(since resourceVersion: String) async throws -> Events {
        let access = access
        var pause: Duration = Self.interval
        if let resource = access.resource, !access.isOfSingleNamespaces {
            do { return try await watch(resource, since: resourceVersion) } catch {
                guard Self.isRefusal(error) else {
                    await recorder.interrupt(.failed)
                    throw error
                }
                // The permission or the kind has just gone, and a list tells which.
                if access.wasWatched {
                    await recorder.interrupt(.interrupted)
                    pause = .zero
                } else {
                    await recorder.resume()
                }
            }
        }
        let isReadable: Bool = access.resource != nil && namespaces().tried.contains(where: access.state.isKnown)
        if access.state == .current || isReadable { recorder.noteUnwatched() }
        // The informer lists again when versions go back. The first bookmark is progress, so it does that without a
        // backoff, and neither logs nor counts a failure.
        let script: [ObjectEvent] = [
            .bookmark(resourceVersion: "\((UInt64(resourceVersion) ?? 0) &+ 1)"),
            .bookmark(resourceVersion: resourceVersion),
        ]
        return Events { [clock, pause] in
            var rest = script[...]
            return {
                if rest.count == 1 { try await clock.sleep(for: pause) }
                return rest.popFirst()
            }
        }
    }

    private func watch(_ resource: ResourceKind, since version: String) async throws -> Events {
        // The API server ends each watch after a few minutes, which is no interruption if the next one starts promptly.
        let delay = Task { [recorder] in
            try await Task.sleep(for: .seconds(2))
            await recorder.interrupt(.interrupted)
        }
        defer { delay.cancel() }
        let events: Events = try await events(of: try sources.source(of: resource, in: ""), resource, since: version)
        delay.cancel()
        shared.withLock { $0.wasWatched = true }
        await recorder.resume()
        return events
    }

    private func events(of source: some ObjectSource, _ resource: ResourceKind, since version: String) async throws
        -> Events
    {
        let events = try await source.events(since: version)
        return Events { [recorder] in
            var iterator = events.makeAsyncIterator()
            return {
                let event: ObjectEvent?
                do { event = try await iterator.next() } catch {
                    await recorder.interrupt(.interrupted)
                    throw error
                }
                switch event {
                case .applied(let object)?: await recorder.record([object], of: resource)
                case .deleted(let object)?: await recorder.delete(object)
                case .bookmark?: await recorder.noteContact()
                case .failed?: await recorder.interrupt(.interrupted)
                case nil: break
                }
                switch event {
                case .applied(let object)?, .deleted(let object)?:
                    return .bookmark(resourceVersion: object.string(at: "metadata", "resourceVersion") ?? "")
                default: return event
                }
            }
        }
    }

    private static func isRefusal(_ error: any Error) -> Bool {
        (error as? Status ?? (error as? APIError)?.status)?.hasCode(.forbidden, .notFound, .methodNotAllowed) == true
    }

    struct Events: AsyncSequence {
        let start: () -> () async throws -> ObjectEvent?

        func makeAsyncIterator() -> Iterator { Iterator(read: start()) }

        struct Iterator: AsyncIteratorProtocol {
            let read: () async throws -> ObjectEvent?

            func next() async throws -> ObjectEvent? { try await read() }
        }
    }
}
