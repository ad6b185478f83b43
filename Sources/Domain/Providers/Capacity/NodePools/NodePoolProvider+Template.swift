import InterlockAPI
import JSON
import Machines

/// Compares the template of a NodePool with the admitted pool. Only its author writes it, so it is the proof of what the
/// pool can cost.
extension NodePoolProvider {
    /// What the template allows beyond the pool, and what to do; nil if nothing.
    func widening(of target: JSONValue, beyond pool: AdmittedPool) -> String? {
        let template = NodePoolSpec(nodePool: target)
        let spec = pool.spec
        let listed = Set((spec.allInstanceTypes + settings.notSold).map { $0.lowercased() })
        let types = template.kinds(described: pool.instanceTypes)
            .filter { kind in kind.instanceType.map(listed.contains) != true }
            .map { $0.spelledInstanceType ?? $0.title }
        let bought = template.capacityTypes.filter { !spec.allCapacityTypes.contains($0) }.map(\.rawValue)
        let excess = [
            ("instanceTypes", types), ("capacityTypes", bought),
            ("region", template.regions.filter { $0 != spec.region.lowercased() }),
            ("zones", Self.zones(of: template, beyond: spec.zones)),
            ("labels", Self.missingLabels(of: spec, in: target)), ("taints", Self.missingTaints(of: spec, in: target)),
        ].filter { !$1.isEmpty }
        guard !excess.isEmpty else { return nil }
        let names = excess.map { Self.list($1) }.joined(separator: ", and ")
        let fields = excess.map { field, _ in "spec.\(field)" }.joined(separator: " and ")
        return ProviderConditions.bounded(
            """
            the template of \(title) allows \(names), which Interlock did not admit; narrow the template, or correct \
            the pool's \(fields)
            """)
    }

    private static func zones(of template: NodePoolSpec, beyond admitted: [String]) -> [String] {
        guard !admitted.isEmpty else { return [] }
        guard let zones = template.zones.value, !zones.isEmpty else { return ["every zone"] }
        return zones.filter { zone in !admitted.contains { $0.lowercased() == zone } }
    }

    /// The pool's labels and taints only describe the template. Rules and Jobs rely on them.
    private static func missingLabels(of spec: GPUNodePoolSpec, in target: JSONValue) -> [String] {
        let labels = target[path: "spec", "template", "metadata", "labels"]
        return spec.labels.filter { labels?[$0]?.stringValue != $1 }.map { "nodes without the label \($0)=\($1)" }
            .sorted()
    }

    private static func missingTaints(of spec: GPUNodePoolSpec, in target: JSONValue) -> [String] {
        let taints = KarpenterProvider.taints(in: target[path: "spec", "template", "spec", "taints"])
        return spec.taints.filter { !KarpenterProvider.taints(in: [$0.json]).isSubset(of: taints) }
            .map { "nodes without the taint \($0.key)" }
    }

    private static func list(_ names: [String]) -> String {
        names.prefix(4).joined(separator: ", ") + (names.count > 4 ? " and \(names.count - 4) more" : "")
    }
}
