import Differences
import Gate
import InterlockAPI
import JSON
import KubeCore
import Summaries

/// The gate's decision on an object that is not written yet.
package struct PlanPreview: Sendable {
    package enum Answer: Sendable, Hashable {
        /// It needs no approval.
        case admitted
        /// With the text of who must approve.
        case approvalNeeded(String)
        case denied(String)
        /// It cannot be planned yet.
        case waiting(String)
    }

    package var kind: ResourceKind
    package var key: ObjectKey
    package var answer: Answer
    /// Nil if the change cannot be planned.
    package var plan: PlanStatus?
    package var verdict: VerdictStatus?
    package var approvals: ApprovalStatus?
    /// Set if the denial passes by itself, such as a freeze. The change is then held, not denied.
    package var temporaryDenial: TemporaryDenial?
    /// The verdicts of policies in Warn and Audit.
    package var advisories: [RuleVerdict] = []
    /// How long the change lasts after its admission; nil if it is permanent.
    package var lease: DurationString?
    /// The rest of the budgets of matching policies.
    package var budgets: [BudgetOutlook] = []
    package var plannedAt = Timestamp(seconds: 0)
    /// A new object gets another digest when it is created, because the digest includes its UID.
    package var isDigestFinal = false
    /// What only the controller can check.
    package var unchecked: [UncheckedStep] = []
    /// The whole content of the targets, before and after.
    package var changes: [TargetChange] = []

    /// One for each change of the plan, with nothing shortened.
    package var differences: [ChangeDifference] { plan.map { ChangeDifference.all(of: $0, changes: changes) } ?? [] }

    /// Why it would be denied, held or wait for approval, and the findings of policies that are not enforced.
    package var reasons: [String] {
        var reasons = (verdict?.rules ?? []).filter { $0.decision != .allow }.map(\.message)
        switch answer {
        case .denied(let message) where verdict?.decision != .deny, .waiting(let message): reasons.append(message)
        case .admitted, .approvalNeeded, .denied: break
        }
        return reasons
            + advisories.filter { $0.decision != .allow }.map {
                "\($0.message) (\($0.decision.rawValue), but the policy is not enforced)"
            }
    }

    /// Nil if the change cannot be planned.
    package var summary: PlanSummary? {
        plan.map {
            PlanSummary(PlanSummary.Source(namespace: key.namespace, plan: $0, verdict: verdict, approvals: approvals))
        }
    }

    package init(kind: ResourceKind, key: ObjectKey, answer: Answer) {
        self.kind = kind
        self.key = key
        self.answer = answer
    }
}
