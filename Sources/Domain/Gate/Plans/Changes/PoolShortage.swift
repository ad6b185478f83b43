import InterlockAPI
import KubeCore
import Text

/// A workload that grows beyond the pools to which its pods are bound. The surplus pods will stay pending.
///
/// It compares sums of GPUs, so fewer pods may fit if the free GPUs are spread over several nodes.
struct PoolShortage: Sendable, Hashable {
    private let pools: [ObjectKey]
    private let gpus: Int
    private let heldByOthers: Int
    private let fitting: Int
    private let wanted: Int
    private let noun: String

    /// Nil if all pods fit, or the change adds none to these pools.
    ///
    /// - Parameters:
    ///   - current: the size that the workload asks for now.
    ///   - replicas: after the change; nil for a kind without replicas.
    init?(
        of change: TargetChange, in namespace: String, sizes: WorkloadChange.Sizes, current: WorkloadSize,
        replicas: Int?, _ room: PoolRoom, in context: GateContext
    ) {
        func units(of size: WorkloadSize, on pools: [ObjectKey]) -> Int {
            size.boundPods.filter { $0.pools == pools }.reduce(0) { sum, bound in
                let sharing: Int = room.reach(of: bound.set, bound.pod, prices: context.prices)?.sharing ?? 1
                return sum + min(bound.pod.total, 1 << 30) * bound.set.count / sharing
            }
        }
        func held(byOthersOn pools: [ObjectKey]) -> Int {
            let all: Int = pools.reduce(0) { $0 + min(max(0, context.commitments.gpusHeld[$1] ?? 0), 1 << 30) }
            guard change.before != nil, let tenants = context.commitments.gpusHeldByWorkload else {
                return max(0, all - Accelerators.gpus(inUnits: units(of: current, on: pools)))
            }
            let workload = ObjectKey(namespace: namespace, name: change.target)
            let own: [Int] = pools.map { tenants[PoolTenant(pool: $0, kind: change.kind, workload: workload)] ?? 0 }
            return max(0, own.reduce(all, -))
        }
        for pools in sizes.after.boundPods.map(\.pools).withoutRepetition {
            let needed: Int = units(of: sizes.after, on: pools)
            guard needed > units(of: sizes.before, on: pools) else { continue }
            let gpus: Int = pools.reduce(0) { min($0 + room.gpus(of: $1), 1 << 40) }
            let others: Int = min(gpus, held(byOthersOn: pools))
            let free: Int = (gpus - others) * Accelerators.unitsPerGPU
            guard free < needed else { continue }
            let wanted: Int =
                replicas ?? sizes.after.boundPods.filter { $0.pools == pools }.reduce(0) { $0 + $1.set.count }
            self.pools = pools
            self.gpus = gpus
            self.wanted = wanted
            heldByOthers = others
            fitting = Int(Int128(free) * Int128(wanted) / Int128(needed))
            noun = replicas == nil ? "pod" : "replica"
            return
        }
        return nil
    }

    /// `1 of 10 replicas fit; GPUNodePool serve has 4 GPUs, of which other pods hold 3`.
    var summary: String {
        let size: String = "\(pools.poolTitle) \(pools.count == 1 ? "has" : "have") \(NumberText.count(gpus, "GPU"))"
        let others: String = heldByOthers > 0 ? ", of which other pods hold \(heldByOthers)" : ""
        return "\(fitting) of \(NumberText.count(wanted, noun)) fit; \(size)\(others)"
    }
}

extension [ObjectKey] {
    /// `GPUNodePool serve`, `GPUNodePools serve and train`, or `5 GPUNodePools`.
    var poolTitle: String {
        count > 3 ? "\(count) GPUNodePools" : "GPUNodePool\(count == 1 ? "" : "s") \(map(\.name).inWords)"
    }
}

extension GateInput {
    /// For each workload that the request makes too large for its pools, how many of its replicas fit.
    package var shortages: [String] { changes.compactMap { $0.workload?.shortage?.summary } }
}
