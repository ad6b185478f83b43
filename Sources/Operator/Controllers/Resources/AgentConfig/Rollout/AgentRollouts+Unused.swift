import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

extension AgentRollouts {
    /// The ConfigMaps of the agent, from the cache.
    func deliveredMaps(of agent: AgentConfig) -> [CachedObject<JSONValue>] {
        context.cluster.configMaps.store.objects(
            index: AgentLabelIndex.name,
            value: AgentLabelIndex.value(agent.metadata.namespace, AgentDelivery.label(agent.metadata.name)))
    }

    /// What no session has used for longer than the policies set.
    func unusedParts(
        of agent: AgentConfig, _ admitted: AgentConfigSpec, _ rollout: AgentRolloutStatus, at now: Timestamp
    ) -> UnusedParts.Result {
        let gateContext = context.cluster.lastKnownRules(at: now)
        guard let limit = Gate.retirement(of: admittedObject(admitted, agent), in: gateContext)?.duration else {
            return UnusedParts.Result()
        }
        var revisions: [String: AgentConfigSpec] = [:]
        for map in deliveredMaps(of: agent) { revisions[map.key.name] = Self.spec(in: map) }
        let others = context.cluster.agents.store.objects.filter { $0.key != agent.key }.flatMap { other in
            guard let config = other.value else { return [AgentConfigSpec]() }
            return UnusedParts.specsInUse(by: config, within: limit, at: now)
        }
        return UnusedParts.found(revisions, rollout, others: others + [admitted, agent.spec], after: limit, at: now)
    }
}
