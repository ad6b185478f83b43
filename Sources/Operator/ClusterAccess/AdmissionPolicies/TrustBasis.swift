import Gate

/// How far approvals are trusted now, and the admission policies that prove their authors.
package struct TrustBasis: Sendable, Hashable {
    package let trust: ApprovalTrust
    /// Nil unless the API server proves who wrote an annotation.
    package let policies: PoliciesInForce?

    package static let unverified = TrustBasis(trust: .unverified, policies: nil)

    package static func none(reason: String) -> TrustBasis { TrustBasis(trust: .none(reason: reason), policies: nil) }

    package static func proven(by policies: PoliciesInForce) -> TrustBasis {
        TrustBasis(trust: .apiServer, policies: policies)
    }

    private init(trust: ApprovalTrust, policies: PoliciesInForce?) {
        self.trust = trust
        self.policies = policies
    }
}
