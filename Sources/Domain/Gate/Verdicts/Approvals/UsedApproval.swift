import InterlockAPI
import JSON
import KubeCore

/// Marks approvals that admitted a change: by their author and a digest of their text.
///
/// The same statement under another key, or signed once more, has the same mark.
public enum UsedApproval {
    /// For an approval in a status.
    public static func mark(of approval: GivenApproval) -> String { "\(approval.by) \(approval.source)" }

    /// For an annotation in its author's own key.
    public static func mark(of annotation: ApprovalAnnotation) -> String {
        "\(annotation.author ?? annotation.key) \(ContentDigest.sha256(.string(annotation.text)))"
    }

    /// The marks that must stay in the status to prevent reuse.
    ///
    /// Only the author can rewrite a removed annotation, so its mark is removed with it. Anyone who has a copy of a
    /// signature can add it again, so its mark stays until the statement expires.
    public static func kept(_ used: [String], notes: [ApprovalAnnotation], now: Timestamp) -> [String] {
        let existing = Set(notes.filter { $0.form == .annotation }.map { mark(of: $0) })
        return Array(Set(used.filter { existing.contains($0) || SignatureSource.isRunning($0, at: now) })).sorted()
    }
}

/// The `source` of a signed statement in the status: its digest, and when it expires.
enum SignatureSource {
    static func text(of statement: PlanStatement) -> String {
        ContentDigest.sha256(.string(statement.text)) + " until \(statement.expires)"
    }

    /// Whether a mark belongs to a statement that has not expired. An expiry that cannot be parsed counts as not
    /// expired.
    static func isRunning(_ mark: String, at now: Timestamp) -> Bool {
        let words = mark.split(separator: " ")
        guard words.count > 2, words[words.count - 2] == "until" else { return false }
        return Timestamp(parsing: String(words[words.count - 1])).map { now < $0 } ?? true
    }
}
