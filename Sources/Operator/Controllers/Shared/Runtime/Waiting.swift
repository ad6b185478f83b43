/// Waits for work that may never end, such as a call to a volume that hangs.
enum Waiting {
    /// Nil if `work` has no result in time. It is not cancelled, and goes on.
    static func atMost<Result: Sendable>(_ limit: Duration, for work: @escaping @Sendable () async -> Result) async
        -> Result?
    {
        let (results, sender) = AsyncStream.makeStream(of: Result?.self)
        Task { sender.yield(await work()) }
        let timer = Task {
            try await Task.sleep(for: limit)
            sender.yield(nil)
        }
        defer { timer.cancel() }
        // In a task of its own, so that a cancelled caller still waits: a stopping process has the most to record.
        return await Task { () -> Result? in
            for await result in results { return result }
            return nil
        }.value
    }

    /// Passes the caller's cancellation on to `work` only after this time.
    static func withGrace<Result: Sendable>(_ grace: Duration, for work: @escaping @Sendable () async -> Result) async
        -> Result
    {
        let task: Task<Result, Never> = Task { await work() }
        return await withTaskCancellationHandler {
            await task.value
        } onCancel: {
            Task {
                try await Task.sleep(for: grace)
                task.cancel()
            }
        }
    }
}
