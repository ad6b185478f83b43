import InterlockAPI

/// The combined results of reviewing all matching policies. Each list is in policy order.
struct PolicyFindings {
    /// The enforced policies. The properties below come only from these, except `advisories`, `warnings` and
    /// `subjects`.
    private(set) var enforced: [PolicyScope] = []
    private(set) var rules: [RuleVerdict] = []
    private(set) var requirements: [ApprovalRequirement] = []
    private(set) var answered: Set<RuleSubject> = []
    private(set) var contents: [String: RuleContent] = [:]
    private(set) var uncounted: [RuleVerdict] = []
    private(set) var breakGlass: [BreakGlassOffer] = []
    private(set) var autonomy: [AutonomyTerms] = []
    private(set) var verification: [PolicyChecks] = []
    /// The names of the policies that require the journal.
    private(set) var evidence: [String] = []
    /// The verdicts of policies that are not enforced, and of these, those that warn.
    private(set) var advisories: [RuleVerdict] = []
    private(set) var warnings: [RuleVerdict] = []
    private(set) var subjects: [RuleVerdict: [String]] = [:]

    mutating func add(_ review: PolicyReview) {
        let policy = review.policy
        guard policy.isEnforced else {
            advisories += review.rules
            if policy.enforcement == .warn { warnings += review.rules }
            subjects.merge(review.subjects) { first, _ in first }
            return
        }
        enforced.append(review.scope)
        if !review.answered.isEmpty { answered.formUnion(review.answered) }
        if let limits = policy.content.autonomy { autonomy.append(AutonomyTerms(policy: policy.name, limits: limits)) }
        if let checks = policy.content.verification {
            verification.append(PolicyChecks(policy: policy.name, verification: checks))
        }
        if case .required = policy.content.evidence { evidence.append(policy.name) }
        // Most policies have nothing to say about most requests.
        if review.rules.isEmpty, review.requirements.isEmpty { return }
        rules += review.rules
        requirements += review.requirements
        contents.merge(review.contents) { first, _ in first }
        uncounted += review.uncountedDenials
        subjects.merge(review.subjects) { first, _ in first }
        if let offer = review.offer { breakGlass.append(offer) }
    }
}
