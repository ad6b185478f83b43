import Gate

/// How far approvals are trusted now, and the admission policies that prove their authors.
package struct TrustBasis: Sendable, Hashable {
    /// The admission policies may be in force, but the caches cannot tell.
    package enum Unread: Sendable, Hashable {
        /// The process has just started, and the first lists are on their way.
        case starting
        /// A list is late, or a cache is stale.
        case late
    }

    package let trust: ApprovalTrust
    /// Nil unless the API server proves who wrote an annotation.
    package let policies: PoliciesInForce?
    package let unread: Unread?

    package static let unverified = TrustBasis(trust: .unverified, policies: nil)

    package static func none(reason: String, unread: Unread? = nil) -> TrustBasis {
        TrustBasis(trust: .none(reason: reason), policies: nil, unread: unread)
    }

    package static func proven(by policies: PoliciesInForce) -> TrustBasis {
        TrustBasis(trust: .apiServer, policies: policies)
    }

    private init(trust: ApprovalTrust, policies: PoliciesInForce?, unread: Unread? = nil) {
        self.unread = unread
        self.trust = trust
        self.policies = policies
    }
}
