import InterlockAPI
import KubeCore

/// Decides whether a change may happen, from the verdict and the counted approvals.
struct AdmissionRules {
    private let assessment: Assessment
    private let count: ApprovalCount
    private let status: ApprovalStatus
    private let records: [BreakGlassRecord]
    private let missing: [(requirement: ApprovalRequirement, phrase: String)]
    /// The denials that no break-glass overrides.
    private let denials: [RuleVerdict]

    init(_ assessment: Assessment, _ count: ApprovalCount) {
        self.assessment = assessment
        self.count = count
        missing = count.missing
        records = Self.records(assessment, count, missing)
        status = Self.status(count, records)
        let passed = zip(assessment.breakGlass, count.breakGlass).filter { $0.1 != nil }.flatMap(\.0.freezes)
        denials = assessment.verdict.rules.filter { $0.decision == .deny && !passed.contains($0) }
    }

    var decision: GateDecision {
        if let denial = denials.first { return denied(denial.name.description, denial.message) }
        // A break-glass cannot override a denial that names no rule.
        if assessment.verdict.decision == .deny, !assessment.verdict.rules.contains(where: { $0.decision == .deny }) {
            return denied(RuleName.baseline, "the plan is denied")
        }
        if let denial = count.denial ?? (records.isEmpty ? nil : count.anyDenial) {
            let why = denial.justification.isEmpty ? "" : ": \(denial.justification)"
            return denied(denial.by, "\(denial.by.shown) denied the plan\(why)")
        }
        if let reason = count.undecidedDenial ?? (records.isEmpty ? nil : count.anyUndecidedDenial) {
            return waiting(reason)
        }
        // A verdict that requires approval without a rule cannot be satisfied.
        if assessment.requirements.isEmpty, assessment.verdict.decision == .requireApproval {
            return waiting("an approval that no rule defines; plan the change again")
        }
        let open = missing.filter { entry in !records.contains { $0.policy == entry.requirement.policy } }
        guard open.isEmpty else { return waiting(open.map(\.phrase).joined(separator: "; ")) }
        return GateDecision(admission: .admitted(status), breakGlass: records)
    }

    /// The approvals and freezes that each break-glass overrides.
    private static func records(
        _ assessment: Assessment, _ count: ApprovalCount,
        _ missing: [(requirement: ApprovalRequirement, phrase: String)]
    ) -> [BreakGlassRecord] {
        zip(assessment.breakGlass, count.breakGlass).compactMap { offer, given in
            guard let given else { return nil }
            let approvals = missing.filter { $0.requirement.policy == offer.policy }.map(\.requirement.rule)
            let rules = approvals + offer.freezes.map(\.name.description).withoutRepetition
            guard !rules.isEmpty else { return nil }
            var record = BreakGlassRecord()
            record.by = given.by
            record.person = given.person
            record.requester = count.requester
            record.at = count.now
            record.digest = assessment.plan.digest
            record.policy = offer.policy
            record.justification = given.justification
            record.rules = rules
            record.reviewBy = count.now + offer.terms.reviewWithin.duration
            return record
        }
    }

    /// A break-glass that overrides nothing is not counted, so it remains available for later use.
    private static func status(_ count: ApprovalCount, _ records: [BreakGlassRecord]) -> ApprovalStatus {
        var status = count.status
        for (index, given) in status.given.enumerated() where given.answer == .breakGlass && given.counts {
            guard !records.contains(where: { $0.by == given.by }) else { continue }
            status.given[index].counts = false
            status.given[index].reason = "is not needed: no approval is missing and no freeze is active"
        }
        return status
    }

    private func denied(_ by: String, _ message: String) -> GateDecision {
        GateDecision(admission: .denied(status, by: by, message: message))
    }

    private func waiting(_ needs: String) -> GateDecision {
        GateDecision(admission: .waiting(status, needs: needs))
    }
}
