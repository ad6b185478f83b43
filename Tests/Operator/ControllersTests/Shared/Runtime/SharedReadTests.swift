import Testing

@testable import Controllers

@Suite("A read that callers share")
struct SharedReadTests {
    private actor Server {
        let shared = SharedRead<Int>()
        var (calls, reads) = (0, 0)
        var slowRead: CheckedContinuation<Void, Never>?

        /// The first read lasts until all callers wait. Each read answers with the number of calls before it.
        func call(of total: Int) async throws -> Bool {
            calls += 1
            let number = calls
            if calls == total { slowRead?.resume() }
            return try await shared.value { await self.read(until: total) } >= number
        }

        func read(until total: Int) async -> Int {
            let seen = calls
            reads += 1
            if calls < total { await withCheckedContinuation { slowRead = $0 } }
            return seen
        }
    }

    @Test("a hundred callers of a slow server cause two reads, and no answer is older than its call")
    func burst() async throws {
        let server = Server()
        try await withThrowingTaskGroup(of: Bool.self) { group in
            for _ in 0..<100 { group.addTask { try await server.call(of: 100) } }
            for try await isFresh in group { #expect(isFresh) }
        }
        #expect(await server.reads <= 2)
    }

    @Test("a later caller gets neither an earlier answer nor an earlier error")
    func later() async throws {
        let shared = SharedRead<Int>()
        #expect(try await shared.value { 1 } == 1)
        await #expect(throws: CancellationError.self) { try await shared.value { throw CancellationError() } }
        #expect(try await shared.value { 2 } == 2)
    }
}
