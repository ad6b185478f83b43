import Gate
import InterlockAPI
import KubeCore

/// The user of a direct write, and the agent that it acts as.
struct WriteSender: Sendable {
    /// Nil if no AgentConfig lists the user.
    let agent: AgentEligibility?
    /// Empty without an agent.
    let agentName: String
    /// A cluster-scoped object counts toward the agent's namespace.
    let namespace: String
    let requester: Planner.Requester

    init(of review: WriteReview, in cluster: ClusterCache) {
        // A disabled agent comes first, so that disabling one of a user's agents stops the user.
        let config = cluster.agents(ofUser: review.user).filter {
            [$0.metadata.namespace, ""].contains(review.key.namespace)
        }.min {
            ($0.status.admitted?.enabled == true ? 1 : 0, $0.key.description)
                < ($1.status.admitted?.enabled == true ? 1 : 0, $1.key.description)
        }
        agentName = config?.metadata.name ?? ""
        namespace = config?.metadata.namespace ?? review.key.namespace
        agent = config.map {
            AgentEligibility(name: $0.metadata.name, namespace: $0.metadata.namespace, config: .success($0))
        }
        requester = Planner.Requester(user: review.user, groups: review.groups, agent: agent?.known)
    }
}
