import InterlockAPI
import KubeCore

extension Gate {
    /// Whether an approval counts as the review of a break-glass.
    ///
    /// A review is a later approval of the admitted plan by a verified approver of the policy. The approver must not be
    /// the requester, must not have used break-glass, and must not be involved in the change. If the policy lists no
    /// approvers or was deleted, anyone with permission to approve can review.
    ///
    /// - Parameters:
    ///   - uid: of the object with the approvals.
    ///   - parties: the people who take part in the change.
    /// - Returns: The review, and the mark of its approval, which is used by it.
    public static func review(
        _ record: BreakGlassRecord, uid: String, notes: [ApprovalAnnotation], earlier: [GivenApproval],
        used: Set<String>,
        trust: ApprovalTrust, involved: [InvolvedPerson], in context: GateContext
    ) -> (review: BreakGlassReview, mark: String)? {
        let policy = context.policies.policies.first { $0.name == record.policy }
        let sets = (policy?.spec?.approvals ?? []).flatMap(\.approvers)
        let parser = ApprovalParser(
            digest: record.digest, uid: uid, previous: [], trust: trust, now: context.now, earlier: earlier,
            used: used, signers: sets.flatMap(\.signers), files: sets.flatMap(\.allowedSigners).withoutRepetition,
            signerFiles: context.signers)
        let approvals = Set(notes).sorted(by: ApprovalAnnotation.precedes).map(parser.parse)
        var people = IdentityMap(context.policies.identities)
        // Several people can use a break-glass for one plan; the record has only the first.
        let others = earlier.filter {
            $0.answer == .breakGlass && $0.digest.utf8.elementsEqual(DigestDigits.whole(record.digest).utf8)
        }
        let names = [record.by] + others.map(\.by) + involved.map(\.name) + [record.requester].compactMap(\.self)
        for case .signer(let statement) in approvals.map(\.author) {
            people.add(
                signerOf: statement, signers: parser.signers, lists: context.signers.lists(parser.files), names: names,
                now: context.now)
        }
        let involved = names.map { people.person($0) }
        for approval in approvals where approval.isValid && approval.given.answer == .approve && trust != .unverified {
            guard let at = approval.given.at, record.at.map({ at > $0 }) ?? true else { continue }
            let approvers = sets.isEmpty ? [ApproverSet()] : sets
            guard approvers.contains(where: { $0.accepts(approval, context.signers, now: context.now) }) else {
                continue
            }
            let reviewer = people.author(of: approval)
            guard !involved.contains(where: { people.mayBeOne($0, reviewer) }) else { continue }
            var review = BreakGlassReview()
            review.by = approval.given.by
            review.at = at
            review.justification = approval.given.justification.isEmpty ? nil : approval.given.justification
            return (review, UsedApproval.mark(of: approval.given))
        }
        return nil
    }
}
