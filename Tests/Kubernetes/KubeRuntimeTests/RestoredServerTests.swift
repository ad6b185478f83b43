import JSON
import KubeCore
import Synchronization
import Testing

@testable import KubeRuntime

/// A server whose content a test replaces, and whose watches send only what the test says.
private final class RestorableServer: ObjectSource {
    // Mutexes: the test writes, and the informer reads.
    let content = Mutex(ObjectPage(items: [object("a", 1), object("b", 8)], resourceVersion: "9"))
    let watch = Mutex<AsyncStream<ObjectEvent>.Continuation?>(nil)
    let lists = Atomic(0)

    var metadataSource: (any ObjectSource)? { self }

    func page(after continueToken: String?) async throws -> ObjectPage {
        lists.add(1, ordering: .relaxed)
        return content.withLock { $0 }
    }

    func events(since resourceVersion: String) async throws -> AsyncStream<ObjectEvent> {
        AsyncStream { continuation in watch.withLock { $0 = continuation } }
    }

    func set(_ objects: [JSONValue], at version: Int) {
        content.withLock { $0 = ObjectPage(items: objects, resourceVersion: "\(version)") }
    }

    func send(_ event: ObjectEvent) { watch.withLock { _ = $0?.yield(event) } }
}

@Suite("A cache of a server that was restored", .timeLimit(.minutes(5)))
struct RestoredServerTests {
    private func withInformer(
        catchUpLimit: Duration = .milliseconds(1), _ body: (RestorableServer, Informer<String>) async -> Void
    ) async {
        let server = RestorableServer()
        var limits = InformerLimits()
        (limits.catchUpLimit, limits.quietLimit) = (catchUpLimit, .seconds(3_600))
        let informer = Informer(name: "test", source: server, limits: limits, decode: decodeValue)
        let running = Task { await informer.run() }
        await until { server.watch.withLock { $0 != nil } }
        await body(server, informer)
        running.cancel()
        await running.value
    }

    private func until(_ condition: () -> Bool) async {
        while !condition(), !Task.isCancelled { await Task.yield() }
    }

    static let restores: [([JSONValue], Int)] = [
        // An object was created at a version that the watch had passed already.
        ([object("a", 1), object("b", 8), object("c", 7)], 20),
        ([object("a", 1), object("b", 4)], 20),
        ([object("a", 1), object("b", 8, uid: "another")], 20),
        ([object("a", 1), object("b", 8)], 8),
        ([object("a", 1)], 9),
    ]

    @Test("a difference that no late watch explains is a restore, and the cache is listed again", arguments: restores)
    func restored(_ objects: [JSONValue], _ version: Int) async {
        await withInformer { server, informer in
            server.set(objects, at: version)
            #expect(await informer.confirm() != nil)
            #expect(informer.signOfRestore != nil)
            await until { !informer.isRelisting }
            #expect(await informer.confirm() == nil)
            #expect(informer.store.count == objects.count)
        }
    }

    @Test("a restore with a bumped revision shows in the list after the expired watch")
    func bumped() async {
        await withInformer { server, informer in
            server.set([object("a", 1), object("b", 4)], at: 1_000_000)
            server.send(.failed(Status(code: 410, reason: "Expired", message: "too old")))
            await until { informer.position == "1000000" }
            #expect(informer.signOfRestore == "test: ns/b: the resource version went back from 8 to 4")
        }
    }

    @Test("a watch that stays behind is replaced by a list, and is not taken for a restore")
    func stalled() async {
        await withInformer { server, informer in
            server.set([object("b", 11), object("c", 12)], at: 12)
            #expect(await informer.confirm() == "the watch of test lags behind the API server")
            await until { !informer.isRelisting }
            #expect(informer.store.objects.map(\.key.name).sorted() == ["b", "c"])
            #expect(informer.signOfRestore == nil)
        }
    }

    @Test("a late watch is waited for, including its deletions")
    func late() async {
        await withInformer(catchUpLimit: .seconds(3_600)) { server, informer in
            server.set([object("b", 10)], at: 11)
            async let confirmed = (informer.confirm(), informer.store.count)
            await until { server.lists.load(ordering: .relaxed) == 2 }
            server.send(.applied(object("b", 10)))
            server.send(.deleted(object("a", 11)))
            let (problem, count) = await confirmed
            #expect(problem == nil && count == 1 && informer.signOfRestore == nil)
        }
    }

    @Test("an election notices a lease that went back, and not one that another process wrote", arguments: [1, 3])
    func lease(_ version: Int) throws {
        var play = ElectionMachineTests.Play()
        try play.lead()
        _ = try play.write(3)
        _ = play.answer(.conflict, at: 3)
        #expect(play.next(3) == .send(.read))
        _ = play.answer(.lease(ElectionMachineTests.lease(held: "other", version: version)), at: 3)
        #expect((play.machine.signOfRestore != nil) == (version == 1))
    }
}
