import InterlockAPI
import KubeCore

extension Gate {
    /// Decides whether the plan of `assessment` is admitted now, given the approvals on its object.
    ///
    /// A denied verdict is never admitted, and a plan that requires no approval always is. An approval counts while the plan
    /// stays within the terms that it names, can be used once, and counts once per person and rule. It expires after the rule's `validFor`, measured
    /// from when it was first seen or signed. A denial by an approver stops the plan as long as its annotation exists.
    /// A break-glass overrides the approvals and freezes of the policies that allow its author to use it. The order of
    /// annotations does not matter. See `docs/contributing/decisions/0020`.
    ///
    /// - Parameters:
    ///   - requester: nil if the requester is unknown; a rule with separation of duties then accepts no approval.
    ///   - earlier: approvals from the object's status. One that has not changed keeps its time.
    ///   - terms: those that the status keeps for these approvals.
    ///   - used: marks of approvals that admitted a change already (see `UsedApproval`).
    ///   - signers: the files that policies name as `allowedSigners`.
    package static func decide(
        _ assessment: Assessment, requester: String?, notes: [ApprovalAnnotation], earlier: [GivenApproval],
        terms: [PlanTerms] = [], used: Set<String> = [], trust: ApprovalTrust, signers: SignerFiles = .none,
        now: Timestamp
    ) -> GateDecision {
        let count = ApprovalCount(
            assessment, requester: requester, annotations: notes, earlier: earlier, terms: terms, used: used,
            trust: trust,
            signers: signers, now: now)
        return AdmissionRules(assessment, count).decision
    }

    /// Like `decide`, but without the break-glass records.
    public static func admit(
        _ assessment: Assessment, requester: String?, notes: [ApprovalAnnotation], earlier: [GivenApproval],
        used: Set<String> = [], trust: ApprovalTrust, signers: SignerFiles = .none, now: Timestamp
    ) -> Admission {
        decide(
            assessment, requester: requester, notes: notes, earlier: earlier, used: used, trust: trust,
            signers: signers, now: now
        ).admission
    }

    /// When the first approval that counts expires, and the caller has to check again; nil if none does.
    ///
    /// - Parameter now: approvals that have expired before are skipped.
    public static func nextExpiry(
        of status: ApprovalStatus, after now: Timestamp? = nil
    ) -> Timestamp? {
        status.given.filter { $0.counts && $0.answer != .deny }.compactMap(\.expires)
            .filter { expiry in now.map { expiry > $0 } ?? true }
            .min()
    }

    /// When the earliest future-dated signed approval becomes valid, so that the caller can check again; nil if there
    /// is none. Only approvals with a verified author are considered.
    public static func nextBeginning(of status: ApprovalStatus, after now: Timestamp) -> Timestamp? {
        status.given.filter { !$0.counts && $0.answer == .approve && $0.method == .signature }.compactMap(\.at)
            .map { $0 + (.zero - SignedStatement.maximumClockSkew) }
            .filter { $0 > now }
            .min()
    }
}

/// An admission, with the records of a break-glass.
public struct GateDecision: Sendable, Hashable {
    public var admission: Admission
    /// One record for each policy whose approvals or freezes a break-glass overrode.
    public var breakGlass: [BreakGlassRecord]

    public init(admission: Admission, breakGlass: [BreakGlassRecord] = []) {
        self.admission = admission
        self.breakGlass = breakGlass
    }
}

extension ApprovalRequirement {
    func expiry(of given: GivenApproval) -> Timestamp? {
        guard let at = given.at else { return nil }
        let length = validFor.milliseconds.multipliedReportingOverflow(by: 1_000)
        let end = at.microseconds.addingReportingOverflow(length.overflow ? .max : length.partialValue)
        return Timestamp(microseconds: end.overflow ? .max : end.partialValue)
    }
}
