import Gate
import InterlockAPI
import JSON
import Machines

/// The limits that cap an existing NodePool at a size, and that let it reach this size.
///
/// Karpenter limits what it counts, which is not always what the machines have: a node advertises more GPUs with
/// time-slicing, and fewer with MIG. So each limit is what Karpenter counts now, plus the GPUs that are still free. With
/// one vendor and whole GPUs, that is the size itself.
struct NodePoolLimits {
    /// All limits that Interlock owns.
    private(set) var values: JSONObject = [:]
    private(set) var before: EarlierLimits
    /// The limits that Interlock has written before, if it has written any. Another value there is drift.
    let established: [String]

    private static let nodes: String = "nodes"

    /// - Parameter size: in the pool's unit.
    init(of target: JSONValue, for pool: AdmittedPool, size: Int, _ machines: AcceleratorMachines) {
        before = EarlierLimits(of: target)
        let kinds = pool.spec.allInstanceTypes.compactMap {
            NodeKind(instanceType: $0, described: Self.facts(of: $0, in: pool))
        }
        let gpus = pool.spec.gpus(atSize: size)
        let authored = before.authored(in: target)
        let resources = Set(kinds.compactMap(\.acceleratorResource))
        var amounts: [String: Int]
        if let replicas = target[path: "spec", "replicas"]?.integerValue {
            amounts = [Self.nodes: Self.staticNodes(Int(clamping: replicas), of: kinds, within: gpus)]
            established = [Self.nodes]
        } else {
            let others = NodePoolSpec(nodePool: ["spec": ["limits": .object(authored)]]).limits
                .filter { !resources.contains($0.key) }
            let raised = Self.raising(others, for: gpus, of: kinds)
            let isCountable = !kinds.isEmpty && kinds.allSatisfy { $0.acceleratorResource != nil }
            // A limit on nodes would also stop those without accelerators. Interlock then removes a surplus instead.
            let limitsNodes =
                !isCountable && NodePoolSpec(nodePool: target).requiresAccelerators(described: pool.instanceTypes)
            amounts = Self.caps(limitsNodes ? resources.union([Self.nodes]) : resources, at: gpus, machines)
            established = resources.union(before.values.keys).sorted()
            if let cap = amounts[Self.nodes], let own = raised[Self.nodes] ?? others[Self.nodes] {
                amounts[Self.nodes] = min(cap, own)
            }
            amounts.merge(raised) { cap, _ in cap }
        }
        before.releaseRemoved(from: target)
        for resource in amounts.keys { before.take(resource, of: target) }
        for resource in before.values.keys.sorted() {
            let wanted = amounts[resource].map { resource == "memory" ? "\($0)Mi" : "\($0)" }
            guard let text = wanted ?? authored[resource]?.stringValue else { continue }
            // Its author may have written a number, and another form would be a difference for GitOps tools.
            let found = target[path: "spec", "limits", resource]
            values[resource] = found?.integerValue.map(String.init) == text ? found : .string(text)
        }
    }

    /// Whether the NodePool allows no more than these limits.
    func areSatisfied(by target: JSONValue) -> Bool {
        let own = NodePoolSpec(nodePool: ["spec": ["limits": .object(values)]]).limits
        let found = NodePoolSpec(nodePool: ["spec": ["limits": target[path: "spec", "limits"] ?? [:]]]).limits
        return own.allSatisfy { resource, amount in found[resource].map { $0 <= amount } ?? false }
    }

    /// The PriceBooks' words about a type, with the resource that its class implies.
    static func facts(of type: String, in pool: AdmittedPool) -> InstanceTypeFacts? {
        guard var facts = pool.instanceTypes[type.lowercased()] else { return nil }
        facts.resource = facts.resource ?? AcceleratorResources.resource(ofClass: facts.gpuClass)
        return facts
    }

    /// What Karpenter counts of each resource for the machines that stay, plus what is free of `gpus`.
    ///
    /// Karpenter counts no accelerator for a machine with a part of a GPU, so only a limit on nodes applies to it.
    private static func caps(_ resources: Set<String>, at gpus: Int, _ machines: AcceleratorMachines) -> [String: Int] {
        func isKept(_ claim: JSONValue) -> Bool {
            KarpenterProvider.isStaying(claim)
                && !machines.pool.leaving.contains(claim[path: "metadata", "uid"]?.stringValue ?? "")
        }
        let kept = machines.launched.filter(isKept)
        let free = gpus - kept.reduce(0) { $0 + machines.gpus(of: $1) }
        var caps: [String: Int] = [:]
        for resource in resources {
            let counted =
                resource == nodes
                ? machines.allStaying.count(where: isKept)
                : kept.reduce(0) { $0 + min(KarpenterProvider.counted(resource, of: $1, machines.observed), 1 << 30) }
            caps[resource] = max(0, counted + free)
        }
        return caps
    }

    /// The author's other limits, where they would keep the pool below its size, each raised as little as possible.
    private static func raising(_ limits: [String: Int], for gpus: Int, of kinds: [NodeKind]) -> [String: Int] {
        let fitting = kinds.filter { (1...max(1, gpus)).contains($0.gpus.value ?? 0) }
        guard gpus > 0, !limits.isEmpty, !fitting.isEmpty else { return [:] }
        let room = NodePoolRoom(kinds: fitting, limits: limits)
        guard room.unlimited == nil else { return [:] }
        let sizes = room.kinds.map { $0.gpus.value ?? 1 }
        let allowed = zip(sizes, room.fullest(values: sizes.map(Int64.init))).reduce(Int128(0)) {
            $0 + Int128($1.0) * Int128($1.1)
        }
        guard allowed < Int128(gpus) else { return [:] }
        let options = fitting.map { kind in
            let count = gpus / (kind.gpus.value ?? 1)
            let needs = kind.usage.mapValues { $0 * count }.filter { resource, need in need > limits[resource] ?? .max }
            let growth = needs.map { Double($1) / Double(max(1, limits[$0] ?? 1)) }.max() ?? 0
            return (missing: gpus - count * (kind.gpus.value ?? 1), growth: growth, needs: needs)
        }
        return options.min { ($0.missing, $0.growth) < ($1.missing, $1.growth) }?.needs ?? [:]
    }

    /// Karpenter allows a static NodePool no other limit than `nodes`. It needs room for one more to replace a node.
    private static func staticNodes(_ replicas: Int, of kinds: [NodeKind], within gpus: Int) -> Int {
        let nodes = gpus / max(1, kinds.compactMap(\.gpus.value).max() ?? 1)
        return replicas > 0 && replicas <= nodes ? nodes + 1 : nodes
    }
}
