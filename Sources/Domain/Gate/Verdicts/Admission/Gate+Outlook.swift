import InterlockAPI
import KubeCore

/// A plan that is pending approval, limited to what any reader of its object can see.
public struct PendingPlan: Sendable {
    public var plan: PlanStatus
    public var verdict: VerdictStatus?
    /// The UID of the object that has the plan.
    public var uid: String
    /// The rules and seats that require approvals. For an approval, only those that are not yet satisfied.
    public var needs: [ApprovalNeed] = []
    /// Nil if the requester is unknown.
    public var requester: String?
    /// See `ChangeRequest.isRequesterUnknowable`.
    public var isRequesterUnknowable = false
    /// The people who take part in the change, without the requester.
    public var involved: [InvolvedPerson] = []
    /// Whether an agent requested the change.
    public var isForAgent = false

    public init(_ plan: PlanStatus, verdict: VerdictStatus?, uid: String) {
        self.plan = plan
        self.verdict = verdict
        self.uid = uid
    }
}

/// Whether an approval or denial would count.
public enum AnswerOutlook: Sendable, Hashable {
    /// It would count for these rules.
    case counts([String])
    /// It would not count, for this reason.
    case no(String)
    /// The outcome cannot be determined, for this reason.
    case unknown(String)
}

extension Gate {
    /// Whether an approval or denial would count if it were added to the object.
    ///
    /// It uses the same counting code as existing approvals, so the user gets the same explanation before and after
    /// submitting it.
    ///
    /// - Parameter policies: by name; nil if the user may not read them.
    public static func outlook(
        of annotation: ApprovalAnnotation, to pending: PendingPlan, policies: [String: GuardPolicySpec]?, now: Timestamp
    ) -> AnswerOutlook {
        var (requirements, missing) = ([ApprovalRequirement](), [String]())
        for rule in pending.needs.map(\.rule).withoutRepetition {
            let found = Self.requirements(named: rule, pending, policies ?? [:])
            requirements += found.map { pending.isRequesterUnknowable ? $0.askingOneForRequester : $0 }
            if found.isEmpty { missing.append(rule) }
        }
        var assessment = Assessment(
            plan: pending.plan, verdict: pending.verdict ?? VerdictStatus(), requirements: requirements)
        assessment.uid = pending.uid
        assessment.involved = pending.involved
        assessment.identities = (policies ?? [:]).sorted { $0.key < $1.key }.flatMap(\.value.identities)
        assessment.breakGlass = offers(pending, policies ?? [:])
        let count = ApprovalCount(
            assessment, requester: pending.isRequesterUnknowable ? nil : pending.requester, annotations: [annotation],
            earlier: [], used: [], trust: .apiServer, signers: .none, now: now)
        guard let given = count.approvals.first?.given else { return .no("it is empty") }
        if given.counts { return .counts(rules(for: given, requirements, count)) }
        if let rule = missing.first {
            return .unknown(
                policies == nil
                    ? "you do not have permission to read GuardPolicies, which list the approvers"
                    : "rule \(rule.shown) no longer exists in any policy")
        }
        let files = requirements.flatMap { $0.seats.flatMap(\.from.allowedSigners) }
        if annotation.form == .signature, let missing = SignerFiles.none.missing(among: files) {
            return .unknown(missing.message)
        }
        return .no(given.reason)
    }

    /// The rules for which an approval counts. A denial or a break-glass counts for all.
    private static func rules(
        for given: GivenApproval, _ requirements: [ApprovalRequirement], _ count: ApprovalCount
    ) -> [String] {
        guard given.answer == .approve else { return requirements.map(\.rule) }
        return zip(requirements, count.approvers).filter { !$0.1.isEmpty }.map(\.0.rule)
    }

    /// A GuardPolicy rule can have the same name as the baseline approval, so the verdict decides which of the two
    /// applies.
    private static func requirements(
        named rule: String, _ pending: PendingPlan, _ policies: [String: GuardPolicySpec]
    ) -> [ApprovalRequirement] {
        let (_, baseline) = BuiltInRules.baseline(impact: .high)
        guard rule == baseline.rule else { return [requirement(rule, pending.needs, policies)].compactMap(\.self) }
        let kinds = (pending.verdict?.rules ?? []).filter { $0.name.description == rule }.map(\.kind)
        guard kinds.contains(.expression) else { return [baseline] }
        let own = [requirement(rule, pending.needs, policies)?.ofPolicy].compactMap(\.self)
        return kinds.contains(.highImpact) ? own + [baseline] : own
    }

    /// The requirement of a policy's rule, with the seats that are needed; nil if no policy has the rule.
    private static func requirement(
        _ rule: String, _ needs: [ApprovalNeed], _ policies: [String: GuardPolicySpec]
    ) -> ApprovalRequirement? {
        guard let parts = RuleName(parsing: rule) else { return nil }
        guard let policy = policies[parts.policy] else { return nil }
        let validation = policy.rules?.validations.first { $0.name == parts.rule && $0.decision == .requireApproval }
        let name = validation.map(\.approval) ?? parts.rule
        guard let name else { return ApprovalRequirement(rule: rule) }
        guard var approval = policy.approvals.first(where: { $0.name == name }) else { return nil }
        let seats = needs.filter { $0.rule == rule }.compactMap(\.seat)
        if !seats.isEmpty { approval.committee.removeAll { !seats.contains($0.name) } }
        return ApprovalRequirement(rule, approval)
    }

    /// What a break-glass can override, for each policy that requires approval or freezes the plan.
    private static func offers(_ pending: PendingPlan, _ policies: [String: GuardPolicySpec]) -> [BreakGlassOffer] {
        let freezes = (pending.verdict?.rules ?? []).filter { $0.kind == .freeze }
        let asking = pending.needs.map(\.rule).filter { rule in
            let requirements = requirements(named: rule, pending, policies)
            return requirements.isEmpty || !requirements.allSatisfy(\.isBuiltIn)
        }
        let blocking = asking.compactMap { RuleName(parsing: $0)?.policy } + freezes.map(\.policy)
        return blocking.withoutRepetition.compactMap { name in
            policies[name]?.breakGlass.map { terms in
                BreakGlassOffer(
                    policy: name, terms: terms, freezes: freezes.filter { $0.policy == name },
                    isForAgent: pending.isForAgent)
            }
        }
    }
}
