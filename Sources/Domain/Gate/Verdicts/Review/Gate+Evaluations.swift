import InterlockAPI
import KubeCore

/// An evaluation, and the policy that requires it.
public struct PolicyEvaluation: Sendable, Hashable {
    public let policy: String
    public let evaluation: RequiredEvaluation

    public var name: String { "\(policy)/\(evaluation.suite)" }
}

extension Gate {
    /// The evaluations that enforced policies require of an agent before the first session of a revision.
    public static func evaluations(of agent: AdmittedObject, in context: GateContext) -> [PolicyEvaluation] {
        guard let spec = try? AgentConfigSpec(json: agent.spec) else { return [] }
        return policies(matching: agent, in: context) { !$0.evaluations.isEmpty }.flatMap { name, policy in
            policy.evaluations.filter { $0.riskClasses.isEmpty || $0.riskClasses.contains(spec.riskClass) }
                .map { PolicyEvaluation(policy: name, evaluation: $0) }
        }
    }

    /// An evaluation of an enforced policy, whatever the policy matches now; nil if there is none with this name.
    public static func evaluation(named name: String, in context: GateContext) -> PolicyEvaluation? {
        context.policies.policies.filter { $0.enforcement == .enforce }
            .flatMap { policy in
                (policy.spec?.evaluations ?? []).map { PolicyEvaluation(policy: policy.name, evaluation: $0) }
            }
            .first { $0.name == name }
    }

    /// After which time parts of an agent are unused: the longest that a policy sets. Nil if none sets one.
    public static func retirement(of agent: AdmittedObject, in context: GateContext) -> DurationString? {
        policies(matching: agent, in: context) { $0.retireUnusedAfter != nil }.compactMap(\.spec.retireUnusedAfter)
            .max()
    }

    /// Enforced policies. One that may match counts, too.
    private static func policies(
        matching object: AdmittedObject, in context: GateContext, where isRelevant: (GuardPolicySpec) -> Bool
    ) -> [(name: String, spec: GuardPolicySpec)] {
        let policies = context.policies.policies.filter {
            $0.enforcement == .enforce && $0.spec.map(isRelevant) ?? false
        }
        guard !policies.isEmpty else { return [] }
        let input = GateInput(object.unchangedRequest, in: context)
        return policies.filter { PolicyScope($0, of: input) != nil }.compactMap { policy in
            policy.spec.map { (policy.name, $0) }
        }
    }
}
