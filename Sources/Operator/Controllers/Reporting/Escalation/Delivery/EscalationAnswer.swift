import HTTP
import KubeCore

/// The result of one attempt to send a message.
enum EscalationAnswer: Sendable, Hashable {
    /// The receiver's status code, and its `Retry-After`.
    case status(Int, retryAfter: Duration?)
    /// No answer. The label is one of a few fixed words.
    case unanswered(String)
    /// An address or a secret is missing or invalid.
    case unusable(String)

    enum Meaning: Sendable, Hashable {
        case delivered
        /// Try again, but not before this time.
        case again(notBefore: Duration?)
        /// Do not try again.
        case rejected
    }

    /// Redirects and other 4xx answers are final: sending the same message again cannot help.
    var meaning: Meaning {
        switch self {
        case .status(200..<300, _): .delivered
        case .status(408, let wait), .status(425, let wait), .status(429, let wait), .status(500..<600, let wait):
            .again(notBefore: wait)
        case .status: .rejected
        case .unanswered, .unusable: .again(notBefore: nil)
        }
    }

    /// For events. Contains no address and no text from the receiver.
    var message: String {
        switch self {
        case .status(let status, _): "HTTP status \(status)"
        case .unanswered(let label): "no response (\(label))"
        case .unusable(let message): message
        }
    }
}

extension EscalationAnswer {
    /// `Retry-After` (RFC 9110, 10.2.3) in seconds or as a date; nil if it is invalid or in the past.
    static func retryAfter(_ text: String?, now: Timestamp) -> Duration? {
        guard let text else { return nil }
        if let seconds = Int64(text), seconds >= 0 { return .seconds(min(seconds, 86_400)) }
        return HTTPDate.timestamp(text).map { $0 - now }.flatMap { $0 > .zero ? $0 : nil }
    }
}
