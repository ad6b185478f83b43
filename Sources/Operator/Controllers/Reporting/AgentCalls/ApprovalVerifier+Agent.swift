import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

extension ApprovalVerifier {
    /// The agent that pays for the calls of a task; nil unless the requester is proven, and may act as this agent.
    ///
    /// Anybody can write any name into `spec.agent`, also later. A disabled agent still pays for its calls.
    func provenAgent(of task: AgentTask) -> String? {
        if let earlier = task.status.calls.values.compactMap(\.agent).min() { return earlier }
        let key = context.cluster.agentKey(of: task)
        guard let config = context.cluster.agents.store[key]?.value,
            let admitted = config.status.admitted
        else { return nil }
        let agent = RequestingAgent(config, admitted: admitted)
        let provenance = provenance(of: task, .creator, task.status.approvals)
        guard provenance.requester != nil || provenance.trust == .unverified,
            case .known = AgentEligibility.known(agent).requested(by: provenance, agentGroups: agentGroups)
        else { return nil }
        let requester = (provenance.requester ?? "").utf8
        return agent.users?.contains { $0.utf8.elementsEqual(requester) } == false ? nil : agent.name
    }
}
