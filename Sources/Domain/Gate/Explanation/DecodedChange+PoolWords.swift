import InterlockAPI
import Text

/// What a change does to a pool, in words.
extension DecodedChange {
    /// A sentence that cannot name all fields names the first of these.
    static let poolFieldsByHarm: [String] = [
        "encryption", "provider", "instanceType", "instanceTypes", "gpuClass", "gpuClasses", "gpusPerNode", "sizeIn",
        "region", "capacityType", "capacityTypes", "removal", "taints", "zones", "labels",
    ].map { "/spec/\($0)" }

    func poolSentence(from before: GPUNodePoolSpec?, to after: GPUNodePoolSpec?) -> Sentence {
        let release = released.map { "lets go of \($0), whose nodes keep running and count to no budget" }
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
        return (new > old ? "Grow" : "Shrink", " from \(old) to \(after.sizeText(new))\(limit)" + others)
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
            guard max(before.desiredReplicas, change.nodes ?? 0) > 0 else { return "\(pool) is gone" }
            return "\(pool) and what runs on its nodes are gone"
        }
        if before.encryption?.atRest == true, after.encryption?.atRest != true {
            return "what \(pool) stores meanwhile is not encrypted"
        }
        guard !after.waitsForPods else { return nil }
        if after.desiredReplicas < before.desiredReplicas || before.countsGPUs != after.countsGPUs {
            return "\(pool) can grow again, but what runs on removed nodes is stopped"
        }
        if replacement != nil { return "the fields can be restored, but what runs on replaced nodes is stopped" }
        // The nodes of a referenced object stay whatever the pool says about them.
        let reasons =
            before.isReference || before.desiredReplicas == 0 ? [] : ImpactTable.ratings(of: self).map(\.reason)
        return reasons.contains(.hardware) || reasons.contains(.eviction)
            ? "the fields can be restored, but what runs on the nodes may be stopped" : nil
    }
}

extension GPUNodePoolSpec {
    fileprivate var limitText: String {
        desiredReplicas == 0 ? "no nodes" : (isKarpenterLimit ? "up to " : "") + sizeText(desiredReplicas)
    }
}
