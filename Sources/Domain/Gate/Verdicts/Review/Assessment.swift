import Findings
import InterlockAPI
import KubeCore

/// The plan of a request, and its verdict.
public struct Assessment: Sendable, Hashable {
    public var plan: PlanStatus
    /// By the enforced policies, the built-in rules, and the task's own limits.
    public var verdict: VerdictStatus
    /// In the order of the rules that need them.
    public var requirements: [ApprovalRequirement]
    /// The verdicts of policies that only warn or audit. `verdict` has those that warn, too.
    public var advisories: [RuleVerdict]
    /// Denials that are caused only by an outdated spend ledger. The caller updates the ledger and evaluates the
    /// request again.
    public var uncounted: [RuleVerdict] = []
    /// The object with the approvals.
    public var uid = ""
    /// The people who take part in the change, without the requester.
    public var involved: [InvolvedPerson] = []
    /// The names of each person, from all policies.
    public var identities: [PersonIdentity] = []
    /// The targets of a rule's message, for rules that are checked for each target.
    public var subjects: [RuleVerdict: [String]] = [:]
    /// The limits for agents in the enforced policies.
    public var autonomy: [AutonomyTerms] = []
    /// The checks of the enforced policies after a task.
    public var verification: [PolicyChecks] = []
    /// The enforced policies for which the plan must be on record before it is admitted.
    public var evidence: [String] = []
    /// When an earlier step stops counting toward the plan's cumulative totals.
    public var sumChangesAt: Timestamp?
    /// What a break-glass can override, for each policy that blocks the change.
    public var breakGlass: [BreakGlassOffer] = []
    /// For each workload that outgrows its pools, how many of its replicas fit.
    package var shortages: [String] = []
    /// What the effects assume about a cluster that was not read.
    package var assumptions: [String] = []
    /// The GPU limit or the grant that extra pods can exceed, even if the verdict gives another reason.
    var surge: Finding?
    /// The content of the rules that require approval, by `policy/rule`.
    var contents: [String: RuleContent] = [:]
    /// The review digests that a signature in a manifest can name: today's, and that of Interlock 0.3.
    var reviewDigests: [String] = []

    public init(
        plan: PlanStatus, verdict: VerdictStatus, requirements: [ApprovalRequirement] = [],
        advisories: [RuleVerdict] = []
    ) {
        self.plan = plan
        self.verdict = verdict
        self.requirements = requirements
        self.advisories = advisories
    }
}

/// The checks of one policy after a task.
public struct PolicyChecks: Sendable, Hashable {
    public let policy: String
    public let verification: PolicyVerification
}
