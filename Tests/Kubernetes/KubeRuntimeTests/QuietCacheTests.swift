import JSON
import KubeCore
import Synchronization
import Testing

@testable import KubeRuntime

/// A server whose watches stay open and never send anything.
private final class SilentServer: ObjectSource {
    // A mutex: the test writes, and the informer reads. Nil while the server refuses lists.
    let objects = Mutex<[JSONValue]?>([object("a", 1), object("b", 2)])

    var metadataSource: (any ObjectSource)? { self }

    func page(after continueToken: String?) async throws -> ObjectPage {
        guard let all = objects.withLock({ $0 }) else { throw Status(code: 503, reason: "Unavailable", message: "no") }
        let index = Int(continueToken ?? "") ?? 0
        return ObjectPage(
            items: Array(all.dropFirst(index).prefix(1)), resourceVersion: "9",
            continueToken: index + 1 < all.count ? "\(index + 1)" : nil)
    }

    func events(since resourceVersion: String) async throws -> AsyncStream<ObjectEvent> { AsyncStream { _ in } }
}

@Suite("A cache without news", .timeLimit(.minutes(5)))
struct QuietCacheTests {
    /// The time since the last confirmation after 210 seconds in which the server had `later` and sent nothing.
    private func silence(whileServerHas later: [JSONValue]?) async -> Duration? {
        let (server, clock) = (SilentServer(), ManualClock())
        let informer = Informer(name: "test", source: server, clock: clock, decode: decodeValue)
        let running = Task { await informer.run() }
        _ = await informer.waitUntilSynced()
        server.objects.withLock { $0 = later }
        let reader = Stepper(clock: clock, informer: informer)
        for _ in 0..<3 { await reader.pass(.seconds(70), isConfirmed: later == [object("a", 1), object("b", 2)]) }
        let silence = informer.sinceLastContact
        running.cancel()
        await running.value
        return silence
    }

    private struct Stepper {
        let clock: ManualClock
        let informer: Informer<String>

        /// Two sleepers are the watch's own limit and the next question.
        func pass(_ time: Duration, isConfirmed: Bool) async {
            await clock.sleepers(2)
            clock.advance(by: time)
            while isConfirmed, informer.sinceLastContact != .zero, !Task.isCancelled { await Task.yield() }
            await clock.sleepers(2)
        }
    }

    @Test("it is confirmed by asking, for as long as the server has the same objects")
    func confirmed() async {
        #expect(await silence(whileServerHas: [object("a", 1), object("b", 2)]) == .zero)
    }

    @Test("it is not confirmed if the server does not answer")
    func unanswered() async {
        #expect(await silence(whileServerHas: nil) == .seconds(210))
    }

    static let others: [[JSONValue]] = [
        [object("a", 1), object("b", 3)], [object("a", 1)], [object("a", 1), object("b", 2), object("c", 4)],
    ]

    @Test("it is listed again if the watch missed a change", arguments: others)
    func outdated(_ objects: [JSONValue]) async {
        let server = SilentServer()
        var limits = InformerLimits()
        (limits.quietLimit, limits.catchUpLimit) = (.milliseconds(7), .milliseconds(1))
        let informer = Informer(name: "test", source: server, limits: limits, decode: decodeValue)
        let running = Task { await informer.run() }
        _ = await informer.waitUntilSynced()
        let changes = informer.laterChanges()
        server.objects.withLock { $0 = objects }
        for await _ in changes { break }
        let versions = objects.compactMap { $0[path: "metadata", "resourceVersion"]?.stringValue }
        #expect(informer.store.objects.map(\.resourceVersion).sorted() == versions)
        running.cancel()
        await running.value
    }
}
