import Synchronization

/// Runs one asynchronous operation at a time, in FIFO order.
///
/// An actor is not enough, because actors are reentrant: other callers run while an operation is suspended.
final class AsyncLock: Sendable {
    private struct State {
        var isTaken = false
        var waiters: [CheckedContinuation<Void, Never>] = []
    }

    // A mutex held for a few instructions, never across a wait.
    private let state = Mutex(State())

    /// Runs `body` after all earlier callers. `body` itself has to notice cancellation.
    func withLock<Result>(
        _ body: () async throws -> Result, isolation: isolated (any Actor)? = #isolation
    ) async rethrows -> Result {
        await take(isolation: isolation)
        defer { release() }
        return try await body()
    }

    private func take(isolation: isolated (any Actor)?) async {
        await withCheckedContinuation(isolation: isolation) { continuation in
            let isFree = state.withLock { state in
                if state.isTaken {
                    state.waiters.append(continuation)
                    return false
                }
                state.isTaken = true
                return true
            }
            if isFree { continuation.resume() }
        }
    }

    private func release() {
        let next: CheckedContinuation<Void, Never>? = state.withLock { state in
            if state.waiters.isEmpty {
                state.isTaken = false
                return nil
            }
            return state.waiters.removeFirst()
        }
        next?.resume()
    }
}
