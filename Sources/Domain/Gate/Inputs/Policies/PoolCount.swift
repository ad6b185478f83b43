import InterlockAPI

/// A number that can be added up over pools.
enum PoolCount: Hashable, Sendable, CaseIterable {
    case gpus

    /// Display text.
    var unit: String {
        switch self {
        case .gpus: "GPUs"
        }
    }

    func value(of spec: GPUNodePoolSpec) -> Int128 {
        let size = Int128(max(0, spec.desiredReplicas))
        // The cap keeps the sum over all pools from overflowing, even for unrealistic counts.
        return switch self {
        case .gpus: min(size * Int128(spec.gpusPerUnit), Int128(Int64.max))
        }
    }
}
