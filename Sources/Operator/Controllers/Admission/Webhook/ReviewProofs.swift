import Cryptography
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Pairs each review with the call that proves that the API server sent it. See `WriteWebhook`.
actor ReviewProofs {
    /// How long a review waits for its proof. The API server makes both calls concurrently.
    static let patience: Duration = .seconds(8)
    private static let secretLifetime: Duration = .seconds(60)

    private let client: ReadingClient
    private let clock: any Clock<Duration>
    private let stopwatch: Stopwatch
    /// The digest of the secret, and when the reading began.
    private var secret: (reading: Task<[UInt8]?, Never>, at: Duration)?
    /// Proofs that came before their reviews, by digest.
    private var early: [String: [Duration]] = [:]
    private var waiting: [String: [(id: Int, signal: AsyncStream<Void>.Continuation)]] = [:]
    private var lastID: Int = 0

    init(client: ReadingClient, clock: any Clock<Duration>) {
        (self.client, self.clock) = (client, clock)
        stopwatch = Stopwatch(clock)
    }

    /// Whether the installed configuration has this secret. Wrong ones cause at most one request a second.
    func isSecret(_ text: String) async -> Bool {
        // Compare digests, so that timing reveals nothing about the secret.
        let digest = Digest.sha256(text.utf8)
        if await secret(newerThan: Self.secretLifetime) == digest { return true }
        return await secret(newerThan: .seconds(1)) == digest
    }

    private func secret(newerThan age: Duration) async -> [UInt8]? {
        if let secret, stopwatch.elapsed - secret.at < age { return await secret.reading.value }
        let reading = Task { [client] () -> [UInt8]? in
            let reference = ResourceReference(kind: WriteWebhook.kind, key: ObjectKey(name: WriteWebhook.name))
            // Without the secret, every review is refused with a message that names this cause.
            return WriteWebhook.secret(in: try? await client.get(reference)).map { Digest.sha256($0.utf8) }
        }
        secret = (reading, stopwatch.elapsed)
        return await reading.value
    }

    func add(_ digest: String) {
        let now = stopwatch.elapsed
        early = early.filter { $0.value.contains { now - $0 < Self.patience } }
        guard let first = waiting[digest]?.first else { return early[digest, default: []].append(now) }
        remove(first.id, for: digest)
        first.signal.yield()
    }

    /// Waits for the proof of a review and consumes it, so that it cannot prove another review.
    func take(_ digest: String) async -> Bool {
        if let at = early[digest]?.popLast(), stopwatch.elapsed - at < Self.patience { return true }
        let (signals, signal) = AsyncStream<Void>.makeStream()
        lastID += 1
        let id = lastID
        waiting[digest, default: []].append((id, signal))
        let timer = Task { [clock] in
            try await clock.sleep(for: Self.patience)
            signal.finish()
        }
        defer {
            timer.cancel()
            remove(id, for: digest)
        }
        for await _ in signals { return true }
        return false
    }

    private func remove(_ id: Int, for digest: String) {
        waiting[digest]?.removeAll { $0.id == id }
        if waiting[digest]?.isEmpty == true { waiting[digest] = nil }
    }
}
