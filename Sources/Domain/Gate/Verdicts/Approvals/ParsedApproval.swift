import InterlockAPI

/// An approval or denial with its author, what proves the author, and why it does not count.
struct ParsedApproval: Sendable {
    enum Author: Sendable {
        case unproven
        /// A user of the API server. Without groups, the user counts as a member of every group.
        case user(String, groups: [String]?)
        case signer(VerifiedStatement)
        /// A file of allowed signers is missing, so the signature may count.
        case unknownSigner
    }

    var author = Author.unproven
    /// For the object's status.
    var given = GivenApproval()
    /// Why it counts for no rule; empty if it may count.
    var reason = ""
    /// Why it is not known whether a denial counts. The plan waits until it is known.
    var undecided: String?
    /// A denial of this plan that counted before. It counts as long as its annotation exists.
    var hasCounted = false

    /// Whether its proven author wrote it about this plan.
    var isValid: Bool { reason.isEmpty }

    /// Everybody who may run a pod in the namespace can act as a service account.
    var isByServiceAccount: Bool {
        guard case .user(let name, _) = author else { return false }
        return name.hasPrefix("system:serviceaccount:")
    }
}
