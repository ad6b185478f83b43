import Gate
import InterlockAPI
import KubeCore

/// The gate's decision on one request, with the approvals on the object.
struct GateResult: Sendable {
    /// The previous decision, as stored in the object's status.
    typealias Stored = (plan: PlanStatus?, verdict: VerdictStatus?, approvals: ApprovalStatus?)

    let input: GateInput
    var assessment: Assessment
    var admission: Admission
    /// The break-glass approvals that this decision uses.
    let breakGlass: [BreakGlassRecord]
    /// When to repeat an access review that the API server did not answer.
    private let retryAfter: Duration?
    /// Why the requester is unproven, although the object names one.
    var unknownRequesterReason: String?
    /// Text appended to the message of a denial.
    var denialAdvice = ""
    /// Set if the denial can end without a change to the request, as with a freeze. Nil if a user denied the change, or
    /// if a rule denies its content.
    private(set) var temporaryDenial: TemporaryDenial?

    /// - Parameters:
    ///   - stored: has the time and use of earlier approvals, and the plan that a new one is compared with.
    ///   - hidesValues: whether to leave out the values that only readers of the targets may see.
    init(_ input: GateInput, evidence: ApprovalEvidence, stored: Stored = (nil, nil, nil), hidesValues: Bool) {
        self.input = input
        let request: ChangeRequest = input.asked
        let snapshot: Snapshot = input.snapshot
        let earlier = stored.approvals
        assessment = Gate.assess(input)
        if hidesValues { assessment.plan.hideValues(of: request) }
        assessment.follow(stored.plan, verdict: stored.verdict, of: request, at: snapshot.now)
        assessment.involved += evidence.provenance.coEditors.map { InvolvedPerson(name: $0, part: .editor) }
        retryAfter = evidence.retryAfter
        unknownRequesterReason = evidence.provenance.unknownRequesterReason
        let decision = Gate.decide(
            assessment, requester: request.requester, notes: evidence.notes, earlier: earlier?.given ?? [],
            terms: earlier?.terms ?? [], used: Set(earlier?.used ?? []), trust: evidence.provenance.trust,
            signers: snapshot.signers,
            now: snapshot.now)
        breakGlass = decision.breakGlass
        admission = decision.admission.with(
            used: UsedApproval.kept(earlier?.used ?? [], notes: evidence.notes, now: snapshot.now),
            evidence.provenance.proof)
        if case .denied(let approvals, _, _) = admission,
            !approvals.given.contains(where: { $0.counts && $0.answer == .deny })
        {
            temporaryDenial = TemporaryDenial(assessment, of: input)
        }
    }

    /// Adds the human-readable explanation, which is only needed when the result is stored or displayed.
    ///
    /// - Parameter stored: from the object's status. Its explanation is reused if nothing else changed and the budgets
    ///   moved only slightly.
    mutating func explain(stored: Stored = (nil, nil, nil)) {
        let fresh = Gate.explain(assessment, of: input)
        assessment.plan.explanation = stored.plan?.explanation
        let isStored =
            assessment.plan == stored.plan && assessment.verdict == stored.verdict && approvals == stored.approvals
        if isStored, let earlier = stored.plan?.explanation, fresh.isClose(to: earlier) { return }
        assessment.plan.explanation = fresh
    }

    var isAdmitted: Bool {
        if case .admitted = admission { return true }
        return false
    }

    /// All denials by rules, or the message of the person who denied the change.
    var denialMessage: String {
        guard case .denied(_, let by, let message) = admission else { return "" }
        let isByRule = assessment.verdict.rules.contains { $0.name.description == by && $0.decision == .deny }
        return (isByRule ? assessment.verdict.denialMessage : message) + denialAdvice
    }

    var approvals: ApprovalStatus { admission.approvals }

    /// Text that follows the word "admitted" in messages; empty without a break-glass.
    var emergency: String {
        let people = Array(Set(breakGlass.map(\.by))).sorted()
        return people.isEmpty ? "" : " with break-glass by \(people.joined(separator: " and "))"
    }

    func waitingMessage(_ needs: String) -> String {
        "waiting for approval of plan \(assessment.plan.digest.prefix(19)): \(needs)"
            + (unknownRequesterReason.map { "; \($0)" } ?? "")
    }

    /// The time until the decision may change: an approval expires or starts to count, an earlier increase drops out of
    /// a cumulative sum, an access review is due again, or the budget figures shown to approvers need a refresh.
    func nextCheck(at now: Timestamp) -> Duration? {
        let times =
            [Gate.nextExpiry(of: approvals, after: now), Gate.nextBeginning(of: approvals, after: now)]
            + [assessment.sumChangesAt]
        // Changes tend to arrive in bursts, so recently computed budget figures are refreshed sooner than old ones.
        let budgets = assessment.plan.explanation?.budgetsAt.map {
            min(max((now - $0) * 3, .seconds(30)), .seconds(600))
        }
        return (times.map { time in time.map { max($0 - now, .zero) } } + [retryAfter, budgets]).compactMap(\.self)
            .min()
    }
}

extension Admission {
    fileprivate func with(used: [String], _ proof: ApprovalProof?) -> Admission {
        func updated(_ status: ApprovalStatus) -> ApprovalStatus {
            var next = status
            next.used = used
            next.proof = proof
            return next
        }
        return switch self {
        case .admitted(let status): .admitted(updated(status))
        case .waiting(let status, let needs): .waiting(updated(status), needs: needs)
        case .denied(let status, let by, let message): .denied(updated(status), by: by, message: message)
        }
    }
}

extension VerdictStatus {
    /// All reasons of a denial in one line.
    var denialMessage: String {
        let reasons = rules.filter { $0.decision == .deny }.map(\.message)
        return reasons.isEmpty ? "denied" : reasons.joined(separator: "; ")
    }
}
