import Evidence
import InterlockAPI
import JSON
import KubeCore

/// A time from which the journal may lack acts that no object shows, such as direct writes.
struct JournalGap: Sendable, Hashable {
    enum Cause: String, Sendable {
        case leaderLost = "LeaderLost"
        case notWritten = "NotWritten"
        case notCopied = "NotCopied"
        case unknownHandover = "UnknownHandover"
        case bufferFull = "BufferFull"
        case unjudgedWrites = "UnjudgedWrites"
    }

    let cause: Cause
    /// Nil if it is unknown.
    let from: Timestamp?
    let to: Timestamp
    /// The end of the sentence.
    let explanation: String

    func entry(by instance: String, at now: Timestamp) -> JournalEntry {
        var details: JSONObject = ["cause": .string(cause.rawValue), "to": .string(to.microTime)]
        details["from"] = from.map { .string($0.microTime) }
        let period: String = from.map { "from \($0) to \(to)" } ?? "before \(to)"
        return JournalEntry(
            own: ActName.gap, key: "\(instance)/\(cause.rawValue)", at: now,
            message: "audit events \(period) may be missing, because \(explanation)", details: details)
    }
}

extension JournalEntry {
    /// An act about the journal itself.
    init(own act: String, key: String, at now: Timestamp, message: String, details: JSONObject) {
        self.init(
            act: act, at: now, id: "journal/\(act)/\(now.microseconds)/\(key)",
            object: .journal, message: message,
            details: details)
    }
}
