import InterlockAPI
import JSON
import KubeCore
import Text

/// Which objects have used the signatures from pull requests.
///
/// Such a signature stays in Git, and returns with every object that a sync creates. A status keeps it from counting twice
/// on one object. This record outlives the object, and keeps it from counting on a later one of the same name.
package struct UsedSignatures: Sendable {
    /// By the digest of a statement: `<UID> until <expiry>`.
    private let entries: JSONObject
    private let since: Timestamp?

    /// - Parameter since: from when the record is complete; nil if that is unknown.
    package init(entries: JSONObject, since: Timestamp?) {
        self.entries = entries
        self.since = since
    }

    package func check(_ statement: PlanStatement, on uid: String) -> ApprovalAnnotation.AuthorCheck {
        guard let since, statement.time >= since else {
            return .refused(
                "is older than this cluster's policies, so it may have been used before a restore; sign again")
        }
        guard let entry = entries[Self.key(of: statement)]?.stringValue, !entry.hasPrefix(uid + " ") else {
            return .allowed
        }
        return .refused("was already used for an earlier object with this name and cannot be reused; sign again")
    }

    /// A merge patch that adds the statements that count and removes expired ones; nil if none counts.
    package func patch(using statements: [PlanStatement], among given: [GivenApproval], on uid: String, now: Timestamp)
        -> JSONObject?
    {
        var patch = JSONObject()
        for statement in statements
        where given.contains(where: { $0.counts && $0.source == SignatureSource.text(of: statement) }) {
            patch[Self.key(of: statement)] = .string("\(uid) until \(statement.expires)")
        }
        guard !patch.isEmpty else { return nil }
        for (key, entry) in entries
        where patch[key] == nil && !SignatureSource.isRunning(entry.stringValue ?? "", at: now) {
            patch[key] = .some(.null)
        }
        return patch
    }

    private static func key(of statement: PlanStatement) -> String {
        String(DigestText.digits(of: ContentDigest.sha256(.string(statement.text))))
    }
}
