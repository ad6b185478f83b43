import InterlockAPI
import Summaries
import Text

/// An approval, denial or emergency approval before it is written.
package struct AnswerDraft: Sendable {
    package let verb: AnswerVerb
    package var object: GuardedObject
    package var digest: String
    package let caller: Caller
    /// Whether the answer would count.
    package var eligibility: ApproverEligibility
    /// The annotations to write on the object.
    let annotations: [String: String]

    /// Whether it is the review of an earlier emergency approval.
    package var isReview: Bool { verb == .approve && object.unreviewed?.digest == digest }

    /// Of the plan that is answered. Nil for the review of a plan that the object does not have any more.
    package var summary: PlanSummary? { object.plan?.digest == digest ? object.summary : nil }

    /// The caller's earlier answer that this one withdraws. That needs no right to approve.
    package var withdrawn: ApprovalAnswer? {
        let opposite: ApprovalAnswer
        switch verb {
        case .approve: opposite = .deny
        case .deny: opposite = .approve
        case .breakGlass: return nil
        }
        let given = object.approvals?.given ?? []
        return given.contains { $0.by == caller.user && $0.counts && $0.answer == opposite } ? opposite : nil
    }

    /// The value of the annotation.
    static func text(_ verb: AnswerVerb, digest: String, justification: String) -> String {
        "\(verb.rawValue) \(printable(String(DigestText.digits(of: digest)))) \(printable(justification))"
    }

    /// Why the object's plan cannot be answered now.
    static func reasonNot(to verb: AnswerVerb, _ object: GuardedObject) -> String? {
        let title = object.title
        // An emergency approval is reviewed after the plan was admitted.
        if verb == .approve, let record = object.unreviewed, DigestText.isComplete(record.digest) { return nil }
        guard let plan = object.plan else {
            let message = object.message.map { ": \(printable($0))" } ?? ""
            return "\(title) has no plan to \(verb.rawValue); it is \(object.state)\(message)"
        }
        if !DigestText.isComplete(plan.digest) {
            return "the plan of \(title) has an invalid digest: \(printable(plan.digest, limit: 80))"
        }
        if object.isPlanOutdated {
            return "the plan of \(title) is for an older version of its spec; try again in a moment"
        }
        if object.wasAdmitted {
            let advice = "\(Invocation.command("halt")) stops steps that have not started"
            return "\(title) is already admitted and is \(object.state); \(advice)"
        }
        if object.isOutdated {
            return "\(title) will not run, because it is \(printable(object.message ?? ""))"
        }
        // An emergency approval can override a freeze, which denies.
        guard verb == .approve, object.state == ConditionReason.denied else { return nil }
        let message = printable(object.message ?? "")
        if object.verdict?.decision == .deny {
            return "a rule denied \(title), and approvals cannot change that: \(message)"
        }
        guard object.kind == AgentTask.kind else { return nil }
        return "\(title) was denied and will not run; edit its spec or create a new task: \(message)"
    }

    static let maximumJustification = 1024
}
