import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Logging
import Synchronization

@testable import Controllers

/// A controller's caches, in which every list and watch of one kind is disturbed until `end`.
final class DisturbedSources: InformerFactory {
    enum Fault {
        case delayed, failing, forbidden
        /// The first list succeeds. Its watch stays silent, and no other list is answered.
        case stalled
        /// Lists succeed, and watches fail.
        case unwatchable
        /// The role has the verb list, and lacks watch.
        case onlyListable
    }

    let kind: ResourceKind?
    let fault: Fault
    /// Of the disturbed informers.
    let clock = LeapingClock()
    private let base: any InformerFactory
    private let state = Mutex((watched: Set<ResourceKind>(), hits: 0, isStalled: false, hasEnded: false))

    init(_ base: any InformerFactory, _ kind: ResourceKind? = nil, _ fault: Fault = .delayed) {
        (self.base, self.kind, self.fault) = (base, kind, fault)
    }

    /// Every kind that the controller has asked for.
    var watched: Set<ResourceKind> { state.withLock { $0.watched } }
    var hasHit: Bool { state.withLock { $0.hits > 0 } }

    func stallLists() { state.withLock { $0.isStalled = true } }
    func end() { state.withLock { $0.hasEnded = true } }

    private var hasEnded: Bool { state.withLock { $0.hasEnded } }

    private func disturbs(_ other: ResourceKind) -> Bool {
        state.withLock { _ = $0.watched.insert(other) }
        return other == kind
    }

    func informer<Object: Sendable>(
        _ kind: ResourceKind, labelled label: String?, indexes: [Index<Object>],
        decode: @escaping @Sendable (JSONValue) throws(DecodingFailure) -> Object
    ) -> Informer<Object> {
        guard disturbs(kind), var source = try? base.source(of: kind, in: "") as? APIObjectSource else {
            return base.informer(kind, labelled: label, indexes: indexes, decode: decode)
        }
        source.labelSelector = label
        return Informer(
            name: kind.plural, source: Source(base: source, all: self), indexes: indexes, clock: clock,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }, decode: decode)
    }

    func source(of kind: ResourceKind, in namespace: String) throws -> any ObjectSource {
        let source = try base.source(of: kind, in: namespace)
        guard disturbs(kind), let real = source as? APIObjectSource else { return source }
        return Source(base: real, all: self)
    }

    func definition(of kind: ResourceKind) async throws -> JSONValue? { try await base.definition(of: kind) }

    private struct Source: ObjectSource {
        let base: APIObjectSource
        let all: DisturbedSources

        var metadataSource: (any ObjectSource)? { self }

        func page(after token: String?) async throws -> ObjectPage {
            if ![.stalled, .unwatchable, .onlyListable].contains(all.fault) || all.state.withLock({ $0.isStalled }) {
                try await disturb()
            }
            return try await base.page(after: token)
        }

        func events(since version: String) async throws -> WorkloadSource.Events {
            if all.fault == .stalled, !all.hasEnded {
                return WorkloadSource.Events {
                    {
                        try await disturb()
                        throw Status(code: 410, reason: "Expired", message: "too old resource version")
                    }
                }
            }
            try await disturb()
            let events = try await base.events(since: version)
            return WorkloadSource.Events {
                var iterator = events.makeAsyncIterator()
                return { try await iterator.next() }
            }
        }

        private func disturb() async throws {
            guard !all.hasEnded else { return }
            all.state.withLock { $0.hits += 1 }
            switch all.fault {
            case .failing, .unwatchable:
                throw Status(code: 500, reason: "InternalError", message: "etcd is unavailable")
            case .forbidden, .onlyListable: throw Status(code: 403, reason: "Forbidden", message: "forbidden")
            case .delayed, .stalled: try await poll("the end of the fault") { all.hasEnded }
            }
        }
    }
}

/// For state in a controller's memory, which cannot be watched.
func poll(_ what: @autoclosure () -> String, until isMet: () async throws -> Bool) async throws {
    let end = ContinuousClock.now + .seconds(120)
    // Other tests can occupy all threads for minutes, and the controller then has not had its turn either.
    var rounds = 0
    while try await !isMet() {
        rounds += 1
        guard .now < end || rounds < 500 else { throw UnmetExpectation(description: "expected \(what())") }
        try await ContinuousClock().sleep(for: .milliseconds(20))
    }
}
