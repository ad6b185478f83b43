import InterlockAPI
import JSON
import KubeCore

/// Why something is stuck, the most urgent first. Metrics, JSON and alerts contain the raw values.
package enum StuckReason: String, Sendable, Hashable, CaseIterable {
    case haltLost = "HaltLost"
    case leaderNotReconciling = "LeaderNotReconciling"
    case webhookMissing = "WebhookMissing"
    case endOverdue = "EndOverdue"
    case limitNotLowered = "LimitNotLowered"
    case clockSetBack = "ClockSetBack"
    case certificateLost = "CertificateLost"
    case webhookUnreachable = "WebhookUnreachable"
    case writesWithoutVerdict = "WritesWithoutVerdict"
    case kindUnreadable = "KindUnreadable"
    case journalNotWritten = "JournalNotWritten"
    case taskWithoutVerdict = "TaskWithoutVerdict"
    case deletionBlocked = "DeletionBlocked"
    case poolAboveAdmittedSize = "PoolAboveAdmittedSize"
    case poolNotReady = "PoolNotReady"
    case approvalOverdue = "ApprovalOverdue"

    /// Whether Interlock fails at its job. For the other reasons, it waits for a provider, a pod or a person.
    package var isFailure: Bool { ![.poolAboveAdmittedSize, .poolNotReady, .approvalOverdue].contains(self) }

    fileprivate var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
}

/// Something that should have happened by now. Gauges, `doctor`, `status`, the console and notifications all use the
/// functions of this type, so they agree on what is stuck.
package struct StuckItem: Sendable, Hashable, Comparable {
    package let reason: StuckReason
    /// Nil for the controller itself, whose key is empty.
    package let kind: ResourceKind?
    package let key: ObjectKey
    package let since: Timestamp
    /// Can quote a status, so it is untrusted text.
    package let message: String
    package let remedy: String

    /// As in `GPUNodePool ml/inference`.
    package var subject: String { kind.map { "\($0.kind) \(key)" } ?? "the controller" }
    package var sentence: String { kind == nil ? message : "\(subject): \(message)" }

    package var json: JSONValue {
        var members: JSONObject = ["reason": .string(reason.rawValue)]
        if let kind {
            members["object"] = [
                "kind": .string(kind.kind), "namespace": .string(key.namespace), "name": .string(key.name),
            ]
        }
        (members["since"], members["message"], members["remedy"]) = (since.json, .string(message), .string(remedy))
        return .object(members)
    }

    package static func < (left: StuckItem, right: StuckItem) -> Bool {
        (left.reason.rank, left.since, left.key) < (right.reason.rank, right.since, right.key)
    }
}

/// How long a state is normal. The manual's page on operating lists these times.
enum StuckAfter {
    static let unseen = Duration.seconds(120)
    static let planning = Duration.seconds(900)
    /// A pool is reconciled at least once a minute while it has a lease.
    static let limit = Duration.seconds(90)
    static let stalled = Duration.seconds(60)
    static let nodes = Duration.seconds(1_800)
    static let approval = Duration.seconds(4 * 3_600)
}
