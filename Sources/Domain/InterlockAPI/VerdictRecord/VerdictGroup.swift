import KubeCore
import Text

/// The repeats of one change by one requester that got the same verdict.
package struct VerdictGroup: SchemaObject {
    package static let maximumOccurrences: Int = 150

    package enum Source: String, SchemaEnum {
        case write = "Write"
        case task = "Task"
        /// A direct edit or deletion of a pool or an agent.
        case edit = "Edit"
    }

    package var id: String = ""
    package var source: Source = .write
    package var user: String?
    package var agent: String?
    package var summary: String = ""
    package var operation: String?
    package var changes: [RecordedChange] = []
    package var outcome: WriteOutcome = .allowed
    package var isAudited: Bool = false
    package var reason: String?
    package var rules: [RuleVerdict] = []
    package var unenforcedPolicies: [String] = []
    package var policy: String?
    package var policiesDigest: String?
    package var grant: String?
    package var occurrences: [VerdictOccurrence] = []
    package var sample: String?
    package var omission: String?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("id", \.id, "Identifies the group within the record."),
        .required("source", \.source, "How the change was requested."),
        .optional("user", \.user, "User who requested the change."),
        .optional("agent", \.agent, "AgentConfig of that user."),
        .required("summary", \.summary, "What the latest repeat does, and what it costs."),
        .optional("operation", \.operation, "For a direct write: the action under which status.counts has it."),
        .collection("changes", \.changes, "Targets of the latest repeat.", .atomicItems),
        .required("outcome", \.outcome, "Verdict on the change."),
        .required("audited", \.isAudited, "True if the change passed despite the verdict, as in Audit mode."),
        .optional("reason", \.reason, "Why the change was not allowed, for people."),
        .collection("rules", \.rules, "Rules that stopped the change, or would have stopped it.", .atomicItems),
        .collection(
            "unenforcedPolicies", \.unenforcedPolicies, "Policies of these rules that were in Audit or Warn mode.",
            .atomicItems),
        .optional("policy", \.policy, "GuardPolicy whose allow list applied at the time."),
        .optional("policiesDigest", \.policiesDigest, "Digest of the policies that gave the latest verdict."),
        .optional("grant", \.grant, "AgentTask of the grant under which the write was made."),
        .collection(
            "occurrences", \.occurrences, "Repeats, the oldest first. The oldest are merged into one for each day.",
            .maximumItems(maximumOccurrences), .atomicItems),
        .optional(
            "sample", \.sample,
            "The change without the values that can be secret, for previews of policies. Its format is internal."),
        .optional("omission", \.omission, "Why a preview cannot evaluate the change."),
    ]
}

/// What a recorded change does to one target.
package struct RecordedChange: SchemaObject {
    package var kind: TargetKind = .gpuNodePool
    package var name: String = ""
    package var actions: [AllowedAction] = []
    package var paths: [String] = []
    package var effects: [PlannedEffect] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("kind", \.kind, "Kind of the target."),
        .required("name", \.name, "Name of the target."),
        .collection("actions", \.actions, "Actions of spec.allow that the change contains.", .atomicItems),
        .collection(
            "paths", \.paths, "First changed fields of an existing target, with the names of variables and keys.",
            .atomicItems),
        .collection("effects", \.effects, "Harmful effects of the change.", .atomicItems),
    ]
}

/// One verdict of a group, or several of one day.
package struct VerdictOccurrence: SchemaObject {
    package var at: Timestamp = Timestamp(seconds: 0)
    package var count: Int = 1
    package var name: String?
    package var task: String?
    package var command: String?
    package var plan: String?
    package var answers: [RecordedAnswer] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("at", \.at, "Time of the verdict, or of the latest one."),
        .required("count", \.count, "Number of verdicts."),
        .optional("name", \.name, "Name of the task, or of the object that was written or edited."),
        .optional("task", \.task, "For a direct write: the AgentTask that requests its approval."),
        .optional("command", \.command, "Equal for the direct writes of one command, which share an approval."),
        .optional(
            "plan", \.plan, "For a task or an edit: the digest of the plan, or of the UID of a task that has none."),
        .collection("answers", \.answers, "Approvals that admitted the plan, or the denial by a user.", .atomicItems),
    ]
}

/// A user's decision that counted.
package struct RecordedAnswer: SchemaObject {
    package var by: String = ""
    package var person: String?
    package var answer: ApprovalAnswer = .approve
    package var method: ApprovalMethod = .unverified
    package var justification: String?
    package var digest: String?

    package init() {}

    /// - Parameter plan: the digest of the plan that the decision counted for.
    package init(_ given: GivenApproval, on plan: String) {
        digest = DigestText.begins(plan, with: given.digest) ? nil : given.digest
        by = given.by
        person = given.person
        answer = given.answer
        method = given.method
        let text: String.UnicodeScalarView = given.justification.unicodeScalars
        if !text.isEmpty { justification = text.count > 200 ? String(text.prefix(199)) + "…" : given.justification }
    }

    package static let fields: [Field<Self>] = [
        .required("by", \.by, "User or signer who decided."),
        .optional("person", \.person, "Person with that name in the identities of a policy."),
        .required("answer", \.answer, "What the user decided."),
        .required("method", \.method, "How the user's identity was proven."),
        .optional("justification", \.justification, "Reason that the user gave, up to 200 characters."),
        .optional("digest", \.digest, "Digest that the user wrote, if it is that of an earlier plan."),
    ]
}
