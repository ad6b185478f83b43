import Gate
import JSON
import KubeCore

/// Versions of the admission policies that have been in force without a break.
package struct PoliciesInForce: Sendable, Hashable {
    package let versions: PolicyVersions
    /// By the API server's clock. Every API server enforced the policies at this time.
    package let since: Timestamp
    /// Changes after each break. An upgrade that replaces the versions directly is none.
    package let digest: String

    /// - Parameter record: the UID of the `EnforcementRecord`. After a break there is a new one.
    package init(versions: PolicyVersions, since: Timestamp, record: String = "") {
        self.versions = versions
        self.since = since
        digest = ContentDigest.sha256([.string(versions.digest), .string(record)])
    }

    /// - Parameter digest: that of the versions that these replaced without a break.
    package init(versions: PolicyVersions, since: Timestamp, continuing digest: String) {
        self.versions = versions
        self.since = since
        self.digest = digest
    }
}
