import Gate
import InterlockAPI

extension PodSet {
    func accelerators(on pool: GPUNodePoolSpec, _ prices: PriceTable) -> Accelerators {
        devices.accelerators(claims: claims, prices: prices, gpuClass: pool.onlyGPUClass)
    }
}

extension [PodSet] {
    /// The size that a pool needs for the pods, in its unit; nil if one fits none of its machines.
    ///
    /// Each pod counts on the smallest machine that fits it, because a limit in GPUs has to have room for whole nodes.
    func size(of pool: GPUNodePoolSpec, _ prices: PriceTable) -> Int? {
        guard case .success(let machines) = prices.machines(of: pool) else { return nil }
        var byNodeSize: [Int: [PodGroup]] = [:]
        for set in self where set.count > 0 {
            let pod = set.accelerators(on: pool, prices)
            guard pod.total > 0 else { continue }
            let large = machines.filter { Swift.min($0.gpusPerNode, 1 << 20) * Accelerators.unitsPerGPU >= pod.total }
            let fitting = large.filter { machine in
                !pool.isMixed || pod.foreignResource(besidesAny: prices.resources(of: machine)) == nil
            }
            guard let gpus = fitting.map(\.gpusPerNode).min() else { return nil }
            byNodeSize[Swift.min(gpus, 1 << 20), default: []].append(PodGroup(count: set.count, size: pod.total))
        }
        return byNodeSize.reduce(0) { sum, share in
            let nodes = PodGroup.nodes(for: share.value, ofSize: share.key * Accelerators.unitsPerGPU) ?? 0
            return sum + nodes * (pool.countsGPUs ? share.key : 1)
        }
    }

    /// Without the pods that fit no machine of the pool, which can happen after a change of its type.
    func fitting(_ pool: GPUNodePoolSpec, _ prices: PriceTable) -> [PodSet] {
        filter { [$0].size(of: pool, prices) != nil }
    }

    /// False only if the pods certainly have no accelerators.
    func mayHaveGPUs(_ prices: PriceTable) -> Bool {
        contains { set in
            let pod = set.devices.accelerators(claims: set.claims, prices: prices, gpuClass: nil)
            return set.count > 0 && (pod.total > 0 || pod.unknown != nil)
        }
    }

    /// Whole GPUs of all pods.
    func gpus(on pool: GPUNodePoolSpec, _ prices: PriceTable) -> Int {
        reduce(0) { $0 + Accelerators.gpus(inUnits: $1.count * $1.accelerators(on: pool, prices).total) }
    }
}
