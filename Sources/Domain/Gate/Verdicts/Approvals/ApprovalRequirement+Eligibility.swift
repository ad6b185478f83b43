import InterlockAPI
import KubeCore

extension ApprovalRequirement {
    /// The approvers for a seat, as display text.
    func approvers(of seat: Seat) -> String {
        separationOfDuties && seat.from == ApproverSet() ? "anybody but the requester" : seat.from.title
    }

    /// Display text: `2 approvals of group owners and the approval of user bob`.
    package var title: String { title(anybody: nil) }

    /// - Parameter anybody: the words for the approvers of a seat that names none.
    package func title(anybody: String?) -> String {
        seats.map { seat in
            let what = seat.quorum == 1 ? "the approval" : "\(seat.quorum) approvals"
            return "\(what) of \((seat.from == ApproverSet() ? anybody : nil) ?? approvers(of: seat))"
        }.joined(separator: " and ")
    }

    /// Why the author of an approval is not an approver for this rule.
    func reasonNotApprover(_ approval: ParsedApproval, _ files: SignerFiles, now: Timestamp) -> String {
        if approval.isByServiceAccount, seats.contains(where: { $0.from == ApproverSet() }) {
            return """
                \(approval.given.by.shown) is a service account, and \(rule) requires a human approver; to let it approve, add it to \
                from.users of an approval rule
                """
        }
        let who = seats.map { approvers(of: $0) }.withoutRepetition.joined(separator: " or ")
        let message = "\(approval.given.by.shown) is not an approver for \(rule), which requires \(who)"
        guard case .signer(let statement) = approval.author else { return message }
        let sets = seats.map(\.from)
        let reason = statement.reasonNotAccepted(
            by: sets.flatMap(\.signers), allowedSigners: files.lists(sets.flatMap(\.allowedSigners)), now: now)
        return reason.map { "\(rule) does not accept it: \($0)" } ?? message
    }

    /// Why no approval can count for this rule, and what to do; nil if one can.
    func reasonAgainstAll(requester: String?) -> String? {
        if separationOfDuties, requester == nil, !hasOneForRequester {
            return "the requester is unknown, so an approver could be the requester; request the change again"
        }
        if secondFactor != .none, !seats.contains(where: \.from.hasSigners) {
            return "\(rule) requires a signature from a hardware key, but lists no signers or allowedSigners"
        }
        return nil
    }

    /// What an approval lacks where the rule needs a second factor; nil if it lacks nothing.
    func missingSecondFactor(of author: ParsedApproval.Author) -> String? {
        let statement: VerifiedStatement? = if case .signer(let statement) = author { statement } else { nil }
        switch secondFactor {
        case .none: return nil
        case .securityKey:
            if statement?.isSecurityKey == true { return nil }
            return
                "\(rule) requires a signature from a hardware key that verifies presence by touch; sign with such a key"
        case .securityKeyVerified:
            if statement?.isSecurityKeyVerified == true { return nil }
            return """
                \(rule) requires a signature from a hardware key that verifies a PIN or fingerprint; sign with a key created with \
                -O verify-required
                """
        }
    }

    /// When an approval expires for this rule: after the rule's `validFor`, or with its signed statement.
    func expiry(of approval: ParsedApproval) -> Timestamp? {
        let end = expiry(of: approval.given)
        guard case .signer(let statement) = approval.author else { return end }
        return end.map { min($0, statement.expires) } ?? statement.expires
    }
}

extension ApproverSet {
    /// Whether signatures can count.
    var hasSigners: Bool { !signers.isEmpty || !allowedSigners.isEmpty }

    /// Whether the author is one of these approvers. Where a rule names none, a service account can deny but not approve.
    func accepts(_ approval: ParsedApproval, _ files: SignerFiles, now: Timestamp) -> Bool {
        if self == ApproverSet(), approval.isByServiceAccount, approval.given.answer != .deny { return false }
        return accepts(approval.author, files, now: now)
    }

    /// Names are compared byte by byte.
    private func accepts(_ author: ParsedApproval.Author, _ files: SignerFiles, now: Timestamp) -> Bool {
        switch author {
        case .unproven: return false
        case .unknownSigner: return files.missing(among: allowedSigners) != nil
        case .signer(let statement):
            return hasSigners
                && statement.reasonNotAccepted(by: signers, allowedSigners: files.lists(allowedSigners), now: now)
                    == nil
        case .user(let name, let groups):
            if self == ApproverSet() || users.contains(where: { $0.utf8.elementsEqual(name.utf8) }) { return true }
            // Unverified approvals have no groups to compare.
            return groups.map { self.groups.isNamed(in: $0) } ?? !self.groups.isEmpty
        }
    }
}
