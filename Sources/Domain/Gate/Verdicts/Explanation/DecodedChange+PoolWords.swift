import InterlockAPI
import Text

/// What a change does to a pool, in words.
extension DecodedChange {
    /// Fields in order of decreasing risk. A summary that cannot list all changed fields prefers the first of these.
    static let poolFieldsByHarm: [String] = [
        "encryption", "provider", "instanceType", "instanceTypes", "gpuClass", "gpuClasses", "gpusPerNode", "sizeIn",
        "region", "capacityType", "capacityTypes", "removal", "taints", "zones", "labels",
    ].map { "/spec/\($0)" }

    func poolSentence(from before: GPUNodePoolSpec?, to after: GPUNodePoolSpec?) -> Sentence {
        let release = released.map { "releases \($0), whose nodes keep running and no longer count toward any budget" }
        guard let after else {
            return ("Delete", release.map { ", which \($0)" } ?? before.map { ", \(extent(of: $0))" } ?? "")
        }
        let isUnknown = unproven("replicas") != nil
        guard let before else {
            let size = isUnknown ? "an unknown size" : after.limitText
            let classes = unproven("gpuClass") == nil ? after.allGPUClasses.filter(\.isPlainName) : []
            let hardware = (1...3).contains(classes.count) ? " of \(classes.joined(separator: " or "))" : ""
            return ("Create", (after.referenceTitle.map { ", which governs \($0)" } ?? "") + " with \(size)\(hardware)")
        }
        let effects = [replacement?.summary, release].compactMap(\.self).map { "; it \($0)" }.joined()
        let (old, new) = (before.desiredReplicas, after.desiredReplicas)
        let others = fields(after: ", and change ", but: ["/spec/replicas", "/spec/initialReplicas"]) + effects
        if isUnknown { return ("Resize", " to an unknown size" + others) }
        if before.countsGPUs != after.countsGPUs {
            return ("Resize", " from \(before.sizeText(old)) to \(after.sizeText(new))" + others)
        }
        guard old != new else { return ("Change", fields(after: ": ") + effects) }
        let limit = after.isKarpenterLimit && new > 0 ? " (upper limit)" : ""
        return (new > old ? "Scale up" : "Scale down", " from \(old) to \(after.sizeText(new))\(limit)" + others)
    }

    /// What a pool has before the change: `14 nodes`, `up to 16 GPUs`, `no nodes`.
    func extent(of pool: GPUNodePoolSpec) -> String {
        // A pool that was scaled down may still drain nodes.
        if let nodes = change.nodes, nodes > pool.desiredReplicas { return NumberText.count(nodes, "node") }
        return pool.limitText
    }

    func poolLoss(from before: GPUNodePoolSpec, to after: GPUNodePoolSpec?) -> String? {
        guard released == nil else { return nil }
        let pool = "pool \(change.target)"
        guard let after else {
            guard max(before.desiredReplicas, change.nodes ?? 0) > 0 else { return "\(pool) is permanently deleted" }
            return "\(pool) is permanently deleted, and the pods on its nodes are terminated"
        }
        if before.encryption?.atRest == true, after.encryption?.atRest != true {
            return "data that \(pool) stores in the meantime is not encrypted"
        }
        guard !after.waitsForPods else { return nil }
        if after.desiredReplicas < before.desiredReplicas || before.countsGPUs != after.countsGPUs {
            return "\(pool) can be scaled up again, but pods on the removed nodes are terminated"
        }
        if replacement != nil { return "the fields can be restored, but pods on the replaced nodes are terminated" }
        // The nodes of a referenced object keep running regardless of how the pool describes them.
        let reasons =
            before.isReference || before.desiredReplicas == 0 ? [] : ImpactTable.ratings(of: self).map(\.reason)
        return reasons.contains(.hardware) || reasons.contains(.eviction)
            ? "the fields can be restored, but pods on the nodes may be terminated" : nil
    }
}

extension GPUNodePoolSpec {
    fileprivate var limitText: String {
        desiredReplicas == 0 ? "no nodes" : (isKarpenterLimit ? "up to " : "") + sizeText(desiredReplicas)
    }
}
