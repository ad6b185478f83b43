import InterlockAPI
import JSON
import KubeCore
import Text

/// What a person signs: an approval or denial of one plan of one object, with an expiry.
///
/// The text is one line, and each statement has exactly one text (RFC 8785).
public struct PlanStatement: Sendable, Hashable {
    public let answer: ApprovalAnswer
    /// The whole digest of the plan: `sha256:` and 64 hex digits.
    public let digest: String
    /// The author, by the name that a policy or an `allowed_signers` file has for the key.
    public let principal: String
    public let justification: String
    /// The object's UID, so that the statement is not valid for another object of the same name.
    public let task: String
    /// When the statement was made and when an approval expires, in whole seconds.
    public let time: Timestamp
    public let expires: Timestamp
    /// The names or IDs of the only clusters in which the statement counts; empty for all. Only a statement in a manifest
    /// has any, because a UID exists in one cluster anyway.
    package let clusters: [String]

    public static let apiVersion = "interlock.dev/v1alpha1"
    public static let kind = "ApprovalStatement"
    /// Takes the place of the UID in a statement that is made from files. Its digest is then the plan's `reviewDigest`.
    package static let manifest: String = "manifest"
    /// In bytes.
    public static let maximumText = 4_096
    public static let maximumJustification = 1_024
    public static let maximumPrincipal = 253
    public static let maximumTask = 64
    package static let maximumClusters: Int = 16
    /// An approval that was not used for so long has to be given again.
    public static let maximumLifetime = Duration.seconds(7 * 86_400)

    public init(
        answer: ApprovalAnswer, digest: String, principal: String, justification: String, task: String,
        time: Timestamp, expires: Timestamp, clusters: [String] = []
    ) throws(StatementError) {
        self.clusters = clusters
        self.answer = answer
        self.digest = digest
        self.principal = principal
        self.justification = justification
        self.task = task
        self.time = time.withoutFraction
        self.expires = expires.withoutFraction
        try check()
    }

    private func check() throws(StatementError) {
        guard answer != .breakGlass else { throw StatementError(.form, "has a decision other than Approve or Deny") }
        guard DigestText.isComplete(digest) else {
            throw StatementError(.form, "does not contain the full digest of a plan: sha256: and 64 hex digits")
        }
        guard !principal.isEmpty, principal.utf8.count <= Self.maximumPrincipal, TerminalText.isSafe(principal) else {
            throw StatementError(
                .form,
                "must have a principal of 1 to \(Self.maximumPrincipal) bytes without invisible characters")
        }
        guard justification.utf8.count <= Self.maximumJustification, TerminalText.isSafe(justification) else {
            throw StatementError(
                .form,
                """
                has a justification that is not one line of at most \(Self.maximumJustification) bytes without \
                invisible characters
                """
            )
        }
        guard !task.isEmpty, task.utf8.count <= Self.maximumTask, task.utf8.allSatisfy({ 0x21...0x7E ~= $0 }) else {
            throw StatementError(.form, "does not contain an object's UID")
        }
        guard clusters.isEmpty || task == Self.manifest else {
            throw StatementError(.form, "names clusters, which only a statement in a manifest can")
        }
        guard clusters.count <= Self.maximumClusters, clusters.allSatisfy(ClusterIdentity.isName) else {
            throw StatementError(
                .form, "must name at most \(Self.maximumClusters) clusters, each with \(ClusterIdentity.nameSyntax)")
        }
        guard time < expires else { throw StatementError(.form, "expires before it was created") }
        guard expires - time <= Self.maximumLifetime else {
            throw StatementError(.form, "is valid for more than 7 days; sign one that expires sooner")
        }
    }

    /// The line that is signed, without a line break.
    public var text: String { String(decoding: json.canonicalBytes(), as: UTF8.self) }

    public var json: JSONValue {
        var json: JSONValue = [
            "apiVersion": .string(Self.apiVersion), "kind": .string(Self.kind), "decision": answer.json,
            "digest": .string(digest), "expires": expires.json, "justification": .string(justification),
            "principal": .string(principal), "task": .string(task), "time": time.json,
        ]
        if !clusters.isEmpty { json["clusters"] = clusters.json }
        return json
    }

    /// Compares byte by byte: different texts can look the same.
    public static func == (left: PlanStatement, right: PlanStatement) -> Bool {
        left.json.canonicalBytes() == right.json.canonicalBytes()
    }

    public func hash(into hasher: inout Hasher) {
        hasher.combine(json.canonicalBytes())
    }
}
