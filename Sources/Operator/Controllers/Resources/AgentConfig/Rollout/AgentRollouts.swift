import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

/// What the releases of agents need of the controller.
struct AgentRollouts: Sendable {
    let context: ControllerContext
    let admission: AdmissionService
    /// Nil in a preview, which measures nothing.
    let checks: CheckMeasurement?

    func blockers(of agent: AgentConfig, _ admitted: AgentConfigSpec, at now: Timestamp) -> ReleaseBlockers {
        let metadata = agent.metadata
        let change = TargetChange(
            name: "spec", kind: .agentConfig, target: metadata.name, labels: metadata.labels, before: admitted.json,
            after: admitted.json)
        let request = context.cluster.planner(in: metadata.namespace).request(
            for: .object(uid: metadata.uid), changes: [change])
        var blockers = ReleaseBlockers()
        blockers.halt = admission.haltMessage(
            for: request, agent: .known(RequestingAgent(agent, admitted: admitted)), at: now)
        let unreadable = context.cluster.policySetNow.policies.first { $0.spec == nil }
        blockers.unknownPolicies =
            context.cluster.notReadyReason() ?? unreadable.map { "waiting until policy \($0.name) can be read" }
        if !RequestingAgent(agent, admitted: admitted).isEnabled,
            case .denied(let message) = AgentEligibility(
                name: metadata.name, namespace: metadata.namespace, config: .success(agent))
        {
            blockers.disabled = message
        }
        return blockers
    }

    func admittedObject(_ spec: AgentConfigSpec, _ agent: AgentConfig) -> AdmittedObject {
        AdmittedObject(
            kind: .agentConfig, key: agent.key, labels: agent.metadata.labels,
            namespaceLabels: context.cluster.labels(ofNamespace: agent.metadata.namespace), spec: spec.json)
    }

    /// The configuration in a revision's ConfigMap; nil if it has none that can be read.
    static func spec(in map: CachedObject<JSONValue>) -> AgentConfigSpec? {
        guard let json = map.value, let text = json[path: "data", "config.json"]?.stringValue else {
            return nil
        }
        return try? AgentConfigSpec(json: JSONValue(parsing: text))
    }
}
