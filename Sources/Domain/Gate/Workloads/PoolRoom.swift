import InterlockAPI
import JSON
import KubeCore

/// The pools on which workloads may run, and how many of their GPUs no workload has taken yet.
struct PoolRoom: Sendable {
    private let commitments: Commitments
    /// The pools that a request changes; nil for one that it deletes.
    private var changed: [ObjectKey: GPUNodePoolSpec?] = [:]
    private var taken: [String: Int] = [:]
    /// Whether every pool has room foreverything.
    var isEndless = false

    init(_ commitments: Commitments) { self.commitments = commitments }

    mutating func assume(_ spec: GPUNodePoolSpec?, for key: ObjectKey) { changed[key] = .some(spec) }

    /// - Parameter pool: as `namespace/name`.
    mutating func take(_ gpus: Int, of pool: String?) {
        if let pool { taken[pool] = min(taken[pool, default: 0] + min(max(0, gpus), 1 << 40), 1 << 40) }
    }

    mutating func take(_ size: WorkloadSize) { take(size.gpusOnPool, of: size.pool?.description) }

    func spec(_ key: ObjectKey) -> GPUNodePoolSpec? {
        if let spec = changed[key] { return spec }
        return commitments[key].flatMap { $0.admitted ?? $0.reserved }
    }

    /// The pool whose nodes the pods select: by Interlock's labels, or by those of an existing object.
    func pool(selectedBy placement: PodPlacement, in namespace: String) -> ObjectKey? {
        if let key = placement.pool(forPodsIn: namespace) { return key }
        return (placement.selectedSources.flatMap { commitments.index.pools(of: $0) } + changed.keys)
            .filter { spec($0).map(placement.selectsObject) == true }.min()
    }

    /// Whether the pods can run only on this pool, so that the pool's size limits them.
    ///
    /// Only Karpenter labels nodes in a way that proves their pool. A NodePool whose limit exceeds the admitted size
    /// may not be under Interlock's control yet.
    func binds(_ placement: PodPlacement, to key: ObjectKey, _ spec: GPUNodePoolSpec) -> Bool {
        if spec.provider.karpenter != nil { return placement.pool(forPodsIn: key.namespace) == key }
        guard spec.provider.nodePool != nil, placement.selectsObject(of: spec) else { return false }
        let staying = (commitments[key]?.machines ?? []).filter { !$0.isDraining }
        return staying.reduce(Int128(0)) { $0 + Int128(spec.size(of: $1)) } <= Int128(spec.desiredReplicas)
    }

    func room(in key: ObjectKey) -> Int {
        if isEndless { return 1 << 40 }
        let gpus = spec(key).map { Int(min(PoolCount.gpus.value(of: $0), 1 << 40)) } ?? 0
        return max(0, gpus - taken[key.description, default: 0])
    }
}
