import KubeCore

/// The answer of an approver.
public enum ApprovalAnswer: String, SchemaEnum {
    case approve = "Approve"
    case deny = "Deny"
    /// Admits the change in an emergency, without approvals and despite freezes.
    case breakGlass = "BreakGlass"
}

/// An approval or denial on the object.
public struct GivenApproval: SchemaObject {
    public var by = ""
    public var person: String?
    public var answer = ApprovalAnswer.approve
    public var at: Timestamp?
    public var expires: Timestamp?
    public var method = ApprovalMethod.unverified
    public var key: String?
    public var groups: [String] = []
    public var digest = ""
    public var justification = ""
    /// Tells a renewed approval from the expired one.
    public var source = ""
    public var counts = false
    public var reason = ""
    public var outdated: String?
    package var isUsed: Bool?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("by", \.by, "Approver: a Kubernetes user, or the principal of a signature."),
        .optional("person", \.person, "Person with this name, from the identities of a policy."),
        .required("answer", \.answer, "Approve, Deny or BreakGlass."),
        .optional(
            "at", \.at,
            "When Interlock first saw the approval or denial, or when the approver signed it. Its validity starts here."
        ),
        .optional("expires", \.expires, "When the approval expires for the first of its rules."),
        .required("method", \.method, "Proof of the approver's identity. Unverified means that there is none."),
        .optional("key", \.key, "Fingerprint of the key that signed."),
        .collection("groups", \.groups, "Groups of the approver that the rules name.", .atomicItems),
        .required("digest", \.digest, "Digest that the approver wrote."),
        .optional("justification", \.justificationText, "Justification of the approver."),
        .required("source", \.source, "Digest of the approval or denial."),
        .required("counts", \.counts, "Whether the approval or denial counts for the current plan."),
        .optional("reason", \.reasonText, "Why the approval or denial does not count, for some or all rules."),
        .optional("outdated", \.outdated, "Why the plan changed after this approval."),
        .optional("used", \.isUsed, "True if the approval has admitted a change. Its proof is then not checked again."),
    ]

    var justificationText: String? {
        get { justification.isEmpty ? nil : justification }
        set { justification = newValue ?? "" }
    }

    var reasonText: String? {
        get { reason.isEmpty ? nil : reason }
        set { reason = newValue ?? "" }
    }
}
