import InterlockAPI
import KubeCore

/// All policies of a cluster, sorted.
public struct PolicySet: Sendable {
    public let policies: [CompiledPolicy]
    /// From all policies, whatever they match and whether they are enforced.
    public let identities: [PersonIdentity]
    let hasRules: Bool
    /// The enforced, valid policies that allow an action.
    let allowing: [CompiledPolicy]
    /// Whether an allowance can cover the labels of pods, or may come to: a preview of a longer list needs their effects.
    let needsLabelEffects: Bool
    /// False only if no expression reads `cost`, and no allowance has a ceiling for it.
    let mayReadCost: Bool
    /// From all policies, too.
    package let workloadKinds: WorkloadKinds

    public init(_ policies: [CompiledPolicy]) {
        // Names are unique in a cluster, but not in files for the command line.
        self.policies = policies.sorted { ($0.name, $0.contentDigest) < ($1.name, $1.contentDigest) }
        identities = self.policies.flatMap { $0.spec?.identities ?? [] }
        hasRules = policies.contains { !$0.rules.isEmpty }
        allowing = self.policies.filter { $0.isEnforced && $0.problems.isEmpty && $0.allowances.hasActions }
        needsLabelEffects = policies.contains { $0.audit != nil || $0.content.allow?.isEmpty == false }
        mayReadCost = policies.contains { policy in
            policy.rules.mayReadCost || policy.allowances.entries.contains { $0.allowance.upTo?.hourly != nil }
        }
        workloadKinds = WorkloadKinds(self.policies)
    }

    /// A policy that could not be decoded. It blocks everything, because it is not known what it matches.
    public static func undecodable(name: String, failure: DecodingFailure) -> CompiledPolicy {
        CompiledPolicy(
            name: name, spec: nil, problems: [PolicyProblem(field: failure.field, message: failure.message)],
            rules: .none)
    }
}
