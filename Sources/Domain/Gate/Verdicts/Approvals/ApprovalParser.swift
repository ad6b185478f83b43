import InterlockAPI
import JSON
import KubeCore

/// Parses the approvals and denials on one object, for one plan.
struct ApprovalParser {
    let digest: String
    /// The object's UID.
    let uid: String
    let previous: [PreviousPlan]
    let trust: ApprovalTrust
    let now: Timestamp
    /// Approvals that were parsed before, from the object's status.
    let earlier: [GivenApproval]
    let used: Set<String>
    /// The signers of all rules.
    let signers: [Signer]
    let files: [AllowedSignersReference]
    let signerFiles: SignerFiles
    /// Empty if no signature from a pull request can count.
    var reviewDigests: [String] = []
    var known: KnownTerms = KnownTerms()
    var isApprovalNeeded: Bool = true

    private static let usedReason: String =
        "was already used to admit a change and cannot be reused; approve again with a different justification"

    func parse(_ annotation: ApprovalAnnotation) -> ParsedApproval {
        var approval = annotation.form == .signature ? parseSignature(annotation) : parseText(annotation)
        checkUse(&approval)
        if approval.isValid, annotation.form == .annotation { checkAuthor(of: annotation, &approval) }
        if annotation.form == .signature { keepProof(&approval) }
        approval.given.reason = approval.reason
        return approval
    }

    /// A signature that has admitted a change stays proven. It may remain in Git for years, while its key is retired and
    /// later plans have other rules or none.
    private func keepProof(_ approval: inout ParsedApproval) {
        let proven = earlier.first {
            $0.source == approval.given.source && $0.method != .unverified
                && ($0.isUsed == true || used.contains(UsedApproval.mark(of: $0)))
        }
        guard let proven else { return }
        approval = ParsedApproval()
        approval.given = proven
        approval.given.counts = false
        approval.given.isUsed = true
        approval.reason = Self.usedReason
    }

    /// Runs before the author's permission is checked, because the API server is not queried for approvals that were
    /// already used.
    private func checkUse(_ approval: inout ParsedApproval) {
        guard approval.isValid, approval.given.answer != .deny, used.contains(UsedApproval.mark(of: approval.given))
        else { return }
        approval.reason = Self.usedReason
        approval.given.isUsed = true
    }

    // MARK: Text in the author's own key

    private func parseText(_ annotation: ApprovalAnnotation) -> ParsedApproval {
        let statement = ApprovalStatement(annotation.text)
        var approval = ParsedApproval()
        approval.given.by = annotation.author ?? annotation.key
        approval.given.answer = statement.answer
        approval.given.method = trust == .apiServer ? .apiServer : .unverified
        approval.given.justification = statement.justification
        approval.given.source = ContentDigest.sha256(.string(annotation.text))
        let before = earlier.filter {
            $0.by.utf8.elementsEqual(approval.given.by.utf8) && $0.source == approval.given.source
        }
        approval.given.at = before.compactMap(\.at).min().map { min($0, now) } ?? now
        // Two digests can share a prefix. An approval stays bound to the plan that it was first matched to.
        let whole = before.lazy.map(\.digest).first { $0.utf8.count == DigestDigits.whole(digest).utf8.count }
        approval.given.digest = whole ?? statement.digits
        approval.reason =
            annotation.author == nil
            ? "its key is not a username in Interlock's format; use interlock approve" : statement.problem
        if approval.isValid { checkDigest(&approval) }
        if approval.isValid, let author = annotation.author {
            approval.author = .user(author, groups: trust == .apiServer ? annotation.groups ?? [] : nil)
        }
        return approval
    }

    /// Whether the author is proven and may approve.
    private func checkAuthor(of annotation: ApprovalAnnotation, _ approval: inout ParsedApproval) {
        switch (trust, annotation.authorCheck) {
        case (.unverified, _), (.apiServer, .allowed): break
        case (.none(let reason), _):
            approval.reason = reason
            keepDenial(&approval, undecided: reason)
        case (.apiServer, .unproven(let reason)):
            approval.reason = reason
            keepDenial(&approval, undecided: "it \(reason)")
        case (.apiServer, .refused(let reason)), (.apiServer, .unknown(let reason)):
            // The author had permission when writing the denial. Revoking that permission later does not undo the
            // denial.
            if approval.given.answer != .deny { approval.reason = reason }
        }
    }

    /// Checks that the approval holds for this plan. If it does, the status stores the full digest.
    private func checkDigest(_ approval: inout ParsedApproval) {
        guard DigestDigits.begin(digest, approval.given.digest) else {
            guard let seen = known.digest(beginning: approval.given.digest, carrying: approval.given.answer) else {
                return markOutdated(&approval)
            }
            return approval.given.digest = DigestDigits.whole(seen)
        }
        // An attacker can craft plans whose digests share a prefix. An ambiguous prefix never approves, but it does
        // deny this plan.
        let isAmbiguous = previous.contains {
            !$0.digest.utf8.elementsEqual(digest.utf8) && DigestDigits.begin($0.digest, approval.given.digest)
        }
        if isAmbiguous, approval.given.answer != .deny {
            approval.reason = "also matches the digest of an earlier plan; use the full digest"
            return
        }
        approval.given.digest = DigestDigits.whole(digest)
    }

    private func markOutdated(_ approval: inout ParsedApproval) {
        approval.reason = "is for an older plan"
        guard let index = previous.firstIndex(where: { DigestDigits.begin($0.digest, approval.given.digest) }) else {
            return
        }
        let why = previous[...index].reversed().map(\.reason).joined(separator: "; then ")
        // Storing the full digest prevents a match with a later plan that has the same prefix.
        approval.given.digest = DigestDigits.whole(previous[index].digest)
        approval.given.outdated = why
        approval.reason += ": \(why)"
    }

    // MARK: Signatures

    private func parseSignature(_ annotation: ApprovalAnnotation) -> ParsedApproval {
        var approval = ParsedApproval()
        let inManifest = annotation.manifestStatement.flatMap { $0.answer == .approve ? $0 : nil }
        let isInManifest = inManifest != nil
        let reviewed = inManifest.flatMap(plan(reviewedIn:))
        let about = inManifest.map { reviewed == nil ? "" : $0.digest } ?? plan(signedIn: annotation)
        let answer = SignedStatement.verify(
            annotation.text, about: about, task: isInManifest ? PlanStatement.manifest : uid,
            signers: signers, allowedSigners: signerFiles.lists(files),
            now: now)
        switch answer {
        case .success(let statement):
            approval.author = .signer(statement)
            describe(statement.statement, in: &approval)
            approval.given.method = statement.isSecurityKey ? .securityKey : .signature
            approval.given.key = statement.keyFingerprint
            if let reviewed { checkReview(annotation, of: reviewed, &approval) }
        case .failure(let error):
            approval.given.by = annotation.key
            approval.given.source = ContentDigest.sha256(.string(annotation.text))
            if let statement = error.statement { describe(statement, in: &approval) }
            approval.given.method = error.isOfProvenAuthor ? .signature : .unverified
            approval.reason = error.description
            if error.cause == .plan, !isInManifest { markOutdated(&approval) }
            if error.cause == .plan, isInManifest {
                approval.reason =
                    "was signed for a different plan: the diff, the price, the rules or the busy nodes have changed"
            }
            // Only the rules that require approval list signers, so without them no key is known.
            if error.cause == .signer, !isApprovalNeeded { approval.reason = ApprovalCount.noneNeeded }
            if error.cause == .signer { keepDenialOfUnknownSigner(&approval) }
        }
        return approval
    }

    /// The digest that a statement about this object must name: its own if it holds for this plan.
    private func plan(signedIn annotation: ApprovalAnnotation) -> String {
        do {
            let statement = try SignedStatement(annotation.text).statement
            return known.digest(beginning: DigestDigits.whole(statement.digest), carrying: statement.answer) ?? digest
        } catch {
            // The verification reports it.
            return digest
        }
    }

    /// The plan for which a statement from a pull request counts: this one, or an earlier one whose terms cover it.
    private func plan(reviewedIn statement: PlanStatement) -> String? {
        if reviewDigests.contains(statement.digest) { return digest }
        return earlier.first { $0.source == SignatureSource.text(of: statement) }
            .flatMap { known.digest(beginning: $0.digest, carrying: .approve) }
    }

    /// No UID ties such a signature to this object, so the caller must have checked that no earlier object used it.
    private func checkReview(_ annotation: ApprovalAnnotation, of plan: String, _ approval: inout ParsedApproval) {
        approval.given.digest = DigestDigits.whole(plan)
        switch annotation.authorCheck {
        case .allowed: break
        case .refused(let reason), .unproven(let reason): approval.reason = reason
        case .unknown: approval.reason = "only the controller can check that this signature has not been used"
        }
    }

    private func describe(_ statement: PlanStatement, in approval: inout ParsedApproval) {
        approval.given.by = statement.principal
        approval.given.answer = statement.answer
        approval.given.at = statement.time
        approval.given.digest = DigestDigits.whole(statement.digest)
        approval.given.justification = statement.justification
        approval.given.source = SignatureSource.text(of: statement)
    }
}

extension StatementError {
    fileprivate var isOfProvenAuthor: Bool { cause == .plan || cause == .time }
}
