import Differences
import Gate
import InterlockAPI
import JSON
import KubeCore
import Summaries

/// The gate's decision on an object that is not written yet.
public struct PlanPreview: Sendable {
    public enum Answer: Sendable, Hashable {
        /// It needs no approval.
        case admitted
        /// With the text of who must approve.
        case approvalNeeded(String)
        case denied(String)
        /// It cannot be planned yet.
        case waiting(String)
    }

    public var kind: ResourceKind
    public var key: ObjectKey
    public var answer: Answer
    /// Nil if the change cannot be planned.
    public var plan: PlanStatus?
    public var verdict: VerdictStatus?
    public var approvals: ApprovalStatus?
    /// Set if the denial passes by itself, such as a freeze. The change is then held, not denied.
    public var temporaryDenial: TemporaryDenial?
    /// The verdicts of policies in Warn and Audit.
    public var advisories: [RuleVerdict] = []
    /// How long the change lasts after its admission; nil if it is permanent.
    public var lease: DurationString?
    /// The rest of the budgets of matching policies.
    public var budgets: [BudgetOutlook] = []
    public var plannedAt = Timestamp(seconds: 0)
    /// A new object gets another digest when it is created, because the digest includes its UID.
    public var isDigestFinal = false
    /// The whole content of the targets, before and after.
    var changes: [TargetChange] = []

    /// One for each change of the plan, with nothing shortened.
    package var differences: [ChangeDifference] { plan.map { ChangeDifference.all(of: $0, changes: changes) } ?? [] }

    /// Nil if the change cannot be planned.
    package var summary: PlanSummary? {
        plan.map {
            PlanSummary(PlanSummary.Source(namespace: key.namespace, plan: $0, verdict: verdict, approvals: approvals))
        }
    }

    init(kind: ResourceKind, key: ObjectKey, answer: Answer) {
        self.kind = kind
        self.key = key
        self.answer = answer
    }

    init(kind: ResourceKind, key: ObjectKey, gateResult: GateResult, isDigestFinal: Bool) {
        let answer: Answer =
            switch gateResult.admission {
            case .admitted: .admitted
            case .waiting(_, let needs): .approvalNeeded(needs)
            case .denied(_, _, let message): .denied(message)
            }
        self.init(kind: kind, key: key, answer: answer)
        plan = gateResult.assessment.plan
        verdict = gateResult.assessment.verdict
        approvals = gateResult.approvals
        // A preview does not read the admission policies, so it cannot tell whether approvals would count.
        for index in (approvals?.needed ?? []).indices { approvals?.needed[index].obstacle = nil }
        temporaryDenial = gateResult.temporaryDenial
        advisories = gateResult.assessment.advisories
        self.isDigestFinal = isDigestFinal
    }
}
