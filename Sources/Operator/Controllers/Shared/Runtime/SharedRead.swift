import Synchronization

/// Sends one read at a time. All callers that arrive during a read share the next one, so no answer is older than its call.
///
/// Otherwise a slow API server would get more concurrent reads the slower it is.
final class SharedRead<Value: Sendable>: Sendable {
    private struct State {
        var begun: Int = 0
        var latest: (number: Int, value: Value)?
    }

    private let turns: AsyncLock = AsyncLock()
    private let state: Mutex<State> = Mutex(State())

    /// An error is not shared, because it may be the cancellation of one caller.
    func value(isolation: isolated (any Actor)? = #isolation, from read: @Sendable () async throws -> Value)
        async throws -> Value
    {
        let begunEarlier: Int = state.withLock { $0.begun }
        return try await turns.withLock {
            if let latest = state.withLock({ $0.latest }), latest.number > begunEarlier { return latest.value }
            try Task.checkCancellation()
            state.withLock { $0.begun += 1 }
            let value: Value = try await read()
            state.withLock { $0.latest = ($0.begun, value) }
            return value
        }
    }
}
