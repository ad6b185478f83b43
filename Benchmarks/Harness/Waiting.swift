/// How long something took.
struct Timing: Sendable {
    var seconds: Double
    /// The measurement gave up, so it took longer.
    var isCutOff: Bool = false
}

/// Waits for other processes, never without a limit.
enum Waiting {
    /// Seconds for a step without which a section cannot go on.
    private static let patience: Double = 600

    static func until(
        limit: Double, every pause: Duration = .milliseconds(20), _ isDone: () async throws -> Bool
    ) async throws -> Timing {
        let watch = UsageMeter()
        while try await !isDone() {
            guard watch.spent.wall < limit else { return Timing(seconds: limit, isCutOff: true) }
            try await Task.sleep(for: pause)
        }
        return Timing(seconds: watch.spent.wall)
    }

    static func require(
        _ what: String, every pause: Duration = .milliseconds(20), _ isDone: () async throws -> Bool
    ) async throws {
        guard try await until(limit: patience, every: pause, isDone).isCutOff else { return }
        throw BenchmarkError(description: "gave up after \(Int(patience)) s of waiting until \(what)")
    }
}

/// Sends many requests, some at a time.
enum Load {
    static func run(
        _ what: String, _ indexes: Range<Int>, width: Int = 16, _ body: @escaping @Sendable (Int) async throws -> Void
    ) async throws {
        var countdown = Countdown(what, of: indexes.count)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for index in indexes {
                if index - indexes.lowerBound >= width { try await group.next() }
                group.addTask { try await body(index) }
                countdown.advance()
            }
            try await group.waitForAll()
        }
    }
}
