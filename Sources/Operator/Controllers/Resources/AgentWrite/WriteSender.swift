import Gate
import InterlockAPI
import KubeCore
import Planning

/// The user of a direct write, and the agent that it acts as.
struct WriteSender: Sendable {
    /// Nil if no AgentConfig lists the user.
    let agent: AgentEligibility?
    /// Empty without an agent.
    let agentName: String
    /// A cluster-scoped object counts toward the first of the agent's namespaces in which its kind is open.
    let namespace: String
    let requester: Planner.Requester

    init(of review: WriteReview, in cluster: ClusterCache) {
        let configs: [AgentConfig] = cluster.agents(ofUser: review.user).sorted {
            $0.key.description < $1.key.description
        }
        let places: [(config: AgentConfig, namespace: String)] =
            review.key.namespace.isEmpty
            ? configs.flatMap { config in cluster.namespaces(of: config).map { (config, $0) } }
            : configs.filter { cluster.mayAct($0, in: review.key.namespace) }.map { ($0, review.key.namespace) }
        // A disabled agent comes first, so that disabling one of a user's agents stops the user.
        let usable = places.filter { cluster.objection(to: review.user, actingAs: $0.config.key) == nil }
        let place =
            places.first { $0.config.status.admitted?.enabled != true || !$0.config.spec.enabled }
            ?? usable.first { usable.count > 1 && Self.isOpen(review.resource, in: $0.namespace, cluster) } ?? usable
            .first ?? places.first
        let config: AgentConfig? = place?.config
        agentName = config?.metadata.name ?? ""
        namespace = place?.namespace ?? review.key.namespace
        agent = config.map { config in
            let own = AgentEligibility(
                name: config.metadata.name, namespace: config.metadata.namespace, config: .success(config))
            return own.isDenied
                ? own : cluster.objection(to: review.user, actingAs: config.key).map { .denied($0) } ?? own
        }
        requester = Planner.Requester(user: review.user, groups: review.groups, agent: agent?.known)
    }

    private static func isOpen(_ resource: ResourceKind, in namespace: String, _ cluster: ClusterCache) -> Bool {
        guard let kind = cluster.policySetNow.listedKind(of: resource) else { return false }
        return cluster.policySetNow.policies.contains {
            $0.enforcement == .enforce && $0.allowances.openKinds.contains(kind)
                && $0.covers(namespace: namespace, labels: cluster.labels(ofNamespace: namespace))
        }
    }
}
