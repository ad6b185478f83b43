import Synchronization

/// Tracks admissions that are decided but whose write is still in flight.
final class WritesUnderWay: Sendable {
    private struct State {
        var next: Int = 0
        var waiters: [Int: [CheckedContinuation<Void, Never>]] = [:]
    }

    // A mutex held for a few instructions, never across a wait.
    private let state = Mutex(State())

    /// Returns the token to pass to `end`.
    func begin() -> Int {
        state.withLock { state in
            state.next += 1
            state.waiters[state.next] = []
            return state.next
        }
    }

    func end(_ write: Int) {
        for waiter in state.withLock({ $0.waiters.removeValue(forKey: write) }) ?? [] { waiter.resume() }
    }

    /// Returns when all writes have ended that began before this call.
    func wait() async {
        for write in state.withLock({ Array($0.waiters.keys) }) {
            await withCheckedContinuation { (continuation: CheckedContinuation<Void, Never>) in
                let hasEnded = state.withLock { $0.waiters[write]?.append(continuation) == nil }
                if hasEnded { continuation.resume() }
            }
        }
    }
}
