import Synchronization

/// Counts how often one request is repeated because a connection failed: by the client, or by libcurl, which repeats a
/// read without reporting an error when a reused connection is dead.
final class TransportRetries: Sendable {
    private let retries = Atomic(0)
    private let sends = Atomic(0)

    func noteRetry() { retries.add(1, ordering: .relaxed) }

    /// Called each time libcurl starts to send the request.
    func noteSend() { sends.add(1, ordering: .relaxed) }

    /// The count of the attempt that has just ended.
    func take() -> Int { retries.exchange(0, ordering: .relaxed) + max(0, sends.exchange(0, ordering: .relaxed) - 1) }
}
