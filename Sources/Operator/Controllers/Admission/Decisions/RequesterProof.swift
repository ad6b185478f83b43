import Gate
import InterlockAPI
import KubeCore

/// A verified requester stays verified when the admission policies change. The status therefore records a requester
/// only after the API server has confirmed the current policies, because the caches may not show a deletion yet. See
/// `docs/contributing/decisions/0020`.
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

    /// Stores the proof, but keeps the previously stored requester, because the new one has not been confirmed.
    mutating func rememberUnconfirmed(_ proof: ApprovalProof?) {
        var proof = proof
        proof?.requester = approvals?.proof?.requester
        remember(proof)
    }
}
