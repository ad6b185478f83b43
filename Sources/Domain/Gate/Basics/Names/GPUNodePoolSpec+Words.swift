import InterlockAPI

extension GPUNodePoolSpec {
    /// What its size counts, for people: `nodes` or `GPUs`.
    public var sizeUnit: String { countsGPUs ? "GPUs" : "nodes" }

    /// The existing object that the pool governs, as in `NodePool gpu`; nil for other pools.
    public var referenceTitle: String? {
        provider.nodePool.map { "NodePool \($0.name.shown)" }
            ?? provider.nodeGroup.map { "\($0.kind.rawValue) \($0.name.shown)" }
    }

    /// Nil if its machines have several.
    public var onlyGPUClass: String? { allGPUClasses.count == 1 ? allGPUClasses[0] : nil }

    /// Whether its size is a limit, below which Karpenter starts nodes for pods.
    public var isKarpenterLimit: Bool { provider.karpenter?.sizing == .limits || provider.nodePool != nil }
}

extension GPUNodePoolStatus {
    /// What the existing nodes come to, in the unit of the pool's size; nil if they were not counted.
    public var existingSize: Int? {
        guard let admitted, admitted.countsGPUs, nodes != nil else { return nodes }
        return Int(clamping: machines.reduce(Int128(0)) { $0 + Int128(admitted.size(of: $1)) })
    }
}
