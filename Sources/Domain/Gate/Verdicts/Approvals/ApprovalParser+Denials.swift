import InterlockAPI

/// Handles denials whose author cannot be verified at present. A plan is not admitted while it is unknown whether such
/// a denial counts.
extension ApprovalParser {
    /// Keeps counting a denial of this plan that has counted before.
    ///
    /// - Parameter undecided: why it is not known whether any other denial counts; nil if it does not count.
    func keepDenial(_ approval: inout ParsedApproval, undecided: String?) {
        guard approval.given.answer == .deny else { return }
        let given = approval.given
        let before = earlier.first {
            $0.answer == .deny && $0.counts && $0.source == given.source && $0.by.utf8.elementsEqual(given.by.utf8)
                && isDenied(by: $0)
        }
        guard let before else { return approval.undecided = undecided }
        approval.given = before
        approval.given.counts = false
        approval.reason = ""
        approval.hasCounted = true
    }

    private func isDenied(by denial: GivenApproval) -> Bool {
        denial.digest == DigestDigits.whole(digest) || known.digest(beginning: denial.digest, carrying: .deny) != nil
    }

    /// Like `keepDenial`, for a signature from a key that no rule lists.
    ///
    /// Any user can create such a signature, so it delays the plan only while an allowed signers file is missing.
    func keepDenialOfUnknownSigner(_ approval: inout ParsedApproval) {
        guard isDenied(by: approval.given) else { return }
        let missing = signerFiles.missing(among: files)
        if missing != nil { approval.author = .unknownSigner }
        keepDenial(&approval, undecided: missing?.message)
    }
}
