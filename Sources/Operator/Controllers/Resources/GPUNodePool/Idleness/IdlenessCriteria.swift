import Gate
import InterlockAPI
import KubeCore
import Prometheus

/// When a pool is idle, and after which time it scales down: from the pool and the policies that match it.
struct IdlenessCriteria: Sendable, Hashable {
    struct Query: Sendable, Hashable {
        /// Nil for the default query.
        var policy: String?
        var text: String
    }

    /// Why the criteria are unknown.
    struct Unknown: Error, Sendable, Hashable {
        var message: String
    }

    static let defaultBelow = FixedDecimal(millionths: 50_000)
    /// The time range of a query. Checks run more often than this, so that there are no gaps.
    static let window = Duration.seconds(300)
    /// The busiest GPU of each node, from NVIDIA's DCGM exporter. Extra series with these names can only make a node
    /// look busier.
    static let defaultQuery =
        #"max by (Hostname) (avg_over_time(DCGM_FI_DEV_GPU_UTIL{Hostname=~"$nodes"}[$window])) / 100"#
    /// One check covers five minutes, so a shorter idle time has no meaning.
    static let shortest = DurationString.minutes(5)
    /// The exporter's label for the node, up to release 4.8.2 and in later ones.
    static let nodeLabels = ["Hostname", "hostname"]

    /// The pool must be idle by every query.
    var queries: [Query]
    /// GPUs are idle below this utilization.
    var below: FixedDecimal
    var retireAfter: DurationString

    /// Nil if the pool does not scale down when it is idle.
    ///
    /// The shortest time and the lowest threshold apply, and the pool must be idle by all queries. If anything is
    /// unknown, it keeps its nodes.
    init?(
        for pool: GPUNodePool, under policies: [CompiledPolicy], namespaceLabels: [String: String]?
    ) throws(Unknown) {
        var times = [pool.status.admittedBase?.retireAfterIdle].compactMap(\.self)
        var thresholds: [FixedDecimal] = []
        var queries: [Query] = []
        for policy in policies where Self.applies(policy, to: pool, namespaceLabels) {
            guard let spec = policy.spec else {
                throw Unknown(message: "GuardPolicy \(policy.name) cannot be read; fix it")
            }
            guard let idleness = spec.idleness else { continue }
            guard policy.problems.isEmpty, namespaceLabels != nil else {
                throw Unknown(
                    message: namespaceLabels == nil
                        ? "the labels of namespace \(pool.metadata.namespace) are unknown, and GuardPolicy \(policy.name) may match them"
                        : "GuardPolicy \(policy.name) with idleness is invalid; fix it")
            }
            if let time = idleness.retireAfter { times.append(time) }
            if let below = idleness.below { thresholds.append(below) }
            if let query = idleness.query, !queries.contains(where: { $0.text == query }) {
                queries.append(Query(policy: policy.name, text: query))
            }
        }
        guard let shortest = times.min() else { return nil }
        retireAfter = max(shortest, Self.shortest)
        below = thresholds.min() ?? Self.defaultBelow
        self.queries = queries.isEmpty ? [Query(policy: nil, text: Self.defaultQuery)] : queries
    }

    /// A policy for certain users or agents applies to their changes, and not to existing pools. Only enforced policies
    /// remove nodes.
    private static func applies(
        _ policy: CompiledPolicy, to pool: GPUNodePool, _ namespaceLabels: [String: String]?
    ) -> Bool {
        guard policy.enforcement == .enforce else { return false }
        if let match = policy.spec?.match, !match.users.isEmpty || !match.groups.isEmpty || match.agents != nil {
            return false
        }
        return policy.covers(
            .gpuNodePool, labels: pool.metadata.labels, namespace: pool.metadata.namespace,
            namespaceLabels: namespaceLabels)
    }
}
