import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// Answers a release from the caches, the agent's annotations, Jobs and Prometheus.
struct ClusterReleaseFacts: ReleaseFacts {
    let rollouts: AgentRollouts
    let agent: AgentConfig
    let now: Timestamp

    private var gateContext: GateContext {
        rollouts.context.cluster.lastKnownRules(at: now)
    }

    func spec(ofRevision name: String) -> AgentConfigSpec? {
        rollouts.deliveredMaps(of: agent).first { $0.key.name == name }.flatMap(AgentRollouts.spec(in:))
    }

    func evaluations(of spec: AgentConfigSpec) -> [String] {
        Gate.evaluations(of: rollouts.admittedObject(spec, agent), in: gateContext).map(\.name)
    }

    func denial(of spec: AgentConfigSpec) -> String? {
        let verdicts = Gate.violations(of: rollouts.admittedObject(spec, agent), in: gateContext)
        return verdicts.isEmpty ? nil : verdicts.map(\.message).joined(separator: "; ")
    }

    func result(of name: String, for rollout: AgentRolloutStatus, blocker: String?) async throws -> EvaluationStatus? {
        guard let evaluation = Gate.evaluation(named: name, in: gateContext) else { return nil }
        return try await rollouts.result(of: evaluation, for: rollout, of: agent, blocker: blocker)
    }

    func value(of metric: RolloutMetric, for revision: String) async -> MeasuredValue {
        guard let checks = rollouts.checks else { return .unknown("this process does not run checks") }
        var check = metric.verification
        if let problem = checks.problem(with: check) { return .unknown(problem) }
        check.prometheus?.query = metric.prometheus.query.replacing(RolloutMetric.placeholder, with: revision)
        return await checks.value(of: check, at: now)
    }
}
