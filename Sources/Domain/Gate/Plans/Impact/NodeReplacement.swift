import InterlockAPI
import Text

/// The nodes that Karpenter replaces because of a change of their pool.
///
/// Karpenter replaces every node whose template differs from its NodePool's, or that no longer meets the requirements.
struct NodeReplacement: Sendable {
    /// The most nodes that can be replaced. It does not depend on running pods, so that the plan's digest stays stable.
    let most: Int
    /// The existing ones among them; nil if the machines were not counted.
    private let existing: Int?

    /// Nil if the change replaces none.
    init?(from before: GPUNodePoolSpec, to after: GPUNodePoolSpec, of change: TargetChange) {
        guard before.provider.karpenter != nil, after.provider.karpenter != nil else { return nil }
        let isAll = Self.template(of: before) != Self.template(of: after)
        let losesZones = !after.zones.isEmpty && (before.zones.isEmpty || !Set(before.zones).isSubset(of: after.zones))
        most = min(max(before.desiredReplicas, change.nodes ?? 0), after.desiredReplicas)
        guard isAll || losesZones, most > 0 else { return nil }
        let replaced = change.machines.filter { group in
            !group.isDraining && (isAll || group.zone.map(after.zones.contains) != true)
        }
        let counted = change.machines.isEmpty ? change.nodes : replaced.reduce(0) { $0 + $1.nodes }
        existing = counted.map { [most] in min($0, most) }
    }

    /// For the plan: `replaces 3 nodes`.
    var summary: String {
        guard let existing else { return "replaces up to \(Self.count(most))" }
        return existing > 0 ? "replaces \(Self.count(existing))" : "replaces no existing nodes"
    }

    private static func count(_ nodes: Int) -> String { NumberText.count(nodes, "node") }

    /// The spec without the fields that are known to leave existing nodes alone.
    private static func template(of spec: GPUNodePoolSpec) -> GPUNodePoolSpec {
        var template = spec
        template.replicas = nil
        template.initialReplicas = nil
        template.floor = 0
        template.ceiling = nil
        template.zones = []
        template.lease = nil
        template.retireAfterIdle = nil
        template.removal = nil
        template.encryption = nil
        template.provider.karpenter?.disruption = nil
        // Karpenter ignores their order.
        template.taints.sort { ($0.key, $0.effect.rawValue) < ($1.key, $1.effect.rawValue) }
        return template
    }
}

extension GPUNodePoolSpec {
    /// Whether the provider replaces the nodes of `before` if this spec is admitted.
    package func replacesNodes(of before: GPUNodePoolSpec) -> Bool {
        let change = TargetChange(name: "", kind: .gpuNodePool, target: "", before: nil, after: nil)
        return NodeReplacement(from: before, to: self, of: change) != nil
    }
}
