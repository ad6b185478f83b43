import Synchronization

/// A request for the loop: what to send, its limits, and the caller that waits.
struct TransferOrder: Sendable {
    enum Recipient: Sendable {
        case unary(CheckedContinuation<Result<HTTPResponse, HTTPError>, Never>)
        case stream(CheckedContinuation<Result<HTTPResponseStream, HTTPError>, Never>, StreamBuffer)
        /// Nobody waits for the response to a `ConnectionPing`.
        case ping
    }

    let id: UInt64
    let request: HTTPRequest
    let origin: HTTPOrigin
    let limits: HTTPTimeLimits
    let maximumBodyBytes: Int
    let recipient: Recipient
    let begun: ContinuousClock.Instant
    /// Set if the task was cancelled before the loop read the order.
    let cancellation: CancellationMark
    /// Called right before the request's first byte is sent.
    let check: HTTPSendCheck?

    func fail(_ error: HTTPError) {
        switch recipient {
        case .unary(let continuation): continuation.resume(returning: .failure(error))
        case .stream(let continuation, _): continuation.resume(returning: .failure(error))
        case .ping: break
        }
    }
}

/// Whether a request was cancelled, even if that happened before its start.
final class CancellationMark: Sendable {
    private let bit = Atomic(false)

    func set() { bit.store(true, ordering: .releasing) }
    var isSet: Bool { bit.load(ordering: .acquiring) }
}
