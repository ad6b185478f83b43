import InterlockAPI
import JSON
import KubeRuntime
import Synchronization

/// The policies that the API server had at one moment.
struct PolicyListing: Sendable {
    /// Objects with only their metadata.
    fileprivate let policies: [JSONValue]
    /// Whether the cache had them just before or after the list. What it has gained or lost since then is newer.
    fileprivate let wasCached: Bool

    func isKnown(to cluster: ClusterCache) -> Bool { wasCached || cluster.policyGenerations.matches(policies) }
}

/// The workers of one controller share their lists. Each controller has its own rate limit, which must not delay the others.
final class PolicyLists: Sendable {
    private let reads: Mutex<[String?: SharedRead<PolicyListing>]> = Mutex([:])

    fileprivate var ofCaller: SharedRead<PolicyListing> {
        let controller: String? = ReconcileContext.current?.controller
        return reads.withLock { reads in
            let read: SharedRead<PolicyListing> = reads[controller] ?? SharedRead()
            reads[controller] = read
            return read
        }
    }
}

extension ControllerContext {
    /// The answer is never older than the call.
    func listPolicies() async throws -> PolicyListing {
        try await policyLists.ofCaller.value {
            let before: PolicyGenerations = cluster.policyGenerations
            let policies: [JSONValue] = try await client.metadata(of: GuardPolicy.kind)
            return PolicyListing(
                policies: policies, wasCached: before.matches(policies) || cluster.policyGenerations.matches(policies))
        }
    }
}
