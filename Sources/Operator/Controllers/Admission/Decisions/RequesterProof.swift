import Gate
import InterlockAPI
import KubeCore

/// A proven requester stays proven when the admission policies change. So a status contains a requester only after the
/// API server has confirmed these policies: the caches may not show yet that one was deleted.
extension ApprovalVerifier {
    /// Confirms a requester that the status does not contain yet. Throws if the policies changed.
    ///
    /// - Returns: whether `provenance` is confirmed; false if there is no new requester.
    func confirmNewRequester(_ provenance: Provenance, after earlier: ApprovalStatus?) async throws -> Bool {
        guard provenance.hasNewRequester(after: earlier) else { return false }
        try await confirm(provenance)
        return true
    }
}

extension Provenance {
    /// Whether it proves a requester that the status does not contain yet.
    func hasNewRequester(after earlier: ApprovalStatus?) -> Bool {
        proof?.requester.map { $0 != earlier?.proof?.requester } ?? false
    }
}

extension EmergencyStatus {
    mutating func remember(_ proof: ApprovalProof?) {
        guard let proof else { return }
        approvals = approvals ?? ApprovalStatus()
        approvals?.proof = proof
    }

    /// Keeps the earlier requester.
    mutating func rememberUnconfirmed(_ proof: ApprovalProof?) {
        var proof = proof
        proof?.requester = approvals?.proof?.requester
        remember(proof)
    }
}
