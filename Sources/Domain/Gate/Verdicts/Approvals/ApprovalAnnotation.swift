import InterlockAPI

/// An approval or denial in an annotation of an object: `approvals.interlock.dev/<key>: <text>`, or signed in
/// `signatures.interlock.dev/<key>`.
public struct ApprovalAnnotation: Sendable, Hashable {
    /// The beginning of keys for names that do not fit into a key. No plain key begins with it.
    static let slotPrefix = "other__"

    /// The kind of annotation, which decides what proves the author.
    public enum Form: Sendable, Hashable {
        /// The API server lets only the author write this key.
        case annotation
        /// Any user can write the key. The signature proves the author.
        case signature
    }

    /// Whether the author is verified and, according to the API server, has permission to approve this object.
    public enum AuthorCheck: Sendable, Hashable {
        case allowed
        /// The author is not verified, so any user could have written the annotation. The value is the reason.
        case unproven(String)
        /// The author does not have permission to approve. The value is the reason.
        case refused(String)
        /// The API server did not respond, and the check is retried. The value is the reason.
        case unknown(String)
    }

    /// The name part of the annotation's key: the approver in the form of `ApproverName`, or a slot.
    public var key: String
    /// `approve <digest or at least 12 of its hex digits> <justification>`, or `deny …`, or `breakglass …`.
    public var text: String
    public var form: Form
    /// The full name of the user who owns the key; nil if no user does.
    public var author: String?
    /// The author's groups when the annotation was written; nil if the API server did not record them.
    public var groups: [String]?
    /// Whether the author is proven and may approve.
    public var authorCheck: AuthorCheck

    /// A text that cannot be parsed counts as an approval here.
    public var answer: ApprovalAnswer { ApprovalStatement(text).answer }

    /// The statement, if this is a signature that was made from files. It is not verified.
    package var manifestStatement: PlanStatement? {
        // `ApprovalParser` reports a signature that cannot be read.
        guard form == .signature, let signed = try? SignedStatement(text) else { return nil }
        return signed.statement.task == PlanStatement.manifest ? signed.statement : nil
    }

    /// - Parameter author: for a slot. A plain key has its own author.
    public init(
        key: String, text: String, form: Form = .annotation, author: String? = nil, groups: [String]? = nil,
        authorCheck: AuthorCheck = .unknown("not checked")
    ) {
        self.key = key
        self.text = text
        self.form = form
        self.author = ApproverName.user(fromKey: key) ?? author
        self.groups = groups
        self.authorCheck = authorCheck
    }

    /// All approvals and denials among an object's annotations, in the order of their keys.
    public static func notes(in annotations: [String: String]) -> [ApprovalAnnotation] {
        annotations.compactMap { name, text -> ApprovalAnnotation? in
            if let key = Self.key(name, InterlockKey.approvalPrefix) {
                let slot = key.hasPrefix(Self.slotPrefix) ? annotations[InterlockKey.approverPrefix + key] : nil
                return ApprovalAnnotation(
                    key: key, text: text, author: slot,
                    groups: annotations[InterlockKey.approverGroupsPrefix + key].map(StampedGroups.groups))
            }
            return Self.key(name, InterlockKey.signaturePrefix).map {
                ApprovalAnnotation(key: $0, text: text, form: .signature)
            }
        }
        .sorted(by: precedes)
    }

    static func precedes(_ left: ApprovalAnnotation, _ right: ApprovalAnnotation) -> Bool {
        (left.key, left.form.order, left.text) < (right.key, right.form.order, right.text)
    }

    private static func key(_ name: String, _ prefix: String) -> String? {
        name.hasPrefix(prefix) ? String(name.dropFirst(prefix.count)) : nil
    }
}

/// A user's groups as an admission policy records them on an object: one in each line.
public enum StampedGroups {
    /// Splits at line feeds only: a group's name may contain other line breaks.
    public static func groups(in text: String) -> [String] {
        text.utf8.split(separator: UInt8(ascii: "\n")).map { String(decoding: $0, as: UTF8.self) }
    }
}

extension ApprovalAnnotation.Form {
    fileprivate var order: Int { self == .annotation ? 0 : 1 }
}
