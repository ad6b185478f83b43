import InterlockAPI
import KubeCore
import Providers

/// The machines of a pool, or why they are unknown.
enum PoolMachines: Sendable, Hashable {
    /// The current machines, and those that disappeared recently.
    case known([MachineLifetime])
    /// The nodes are unknown, which must not be treated as having none.
    case unknown(String)
}

/// The machines of pools, for everything that computes their cost.
protocol PoolMachineSource: Sendable {
    func usage(of pool: ObjectKey) -> PoolMachines

    /// The machines of a deleted pool. The last ones disappeared with the pool.
    func lastSeen(of pool: GPUNodePool) -> [MachineLifetime]

    /// The time since which every node has been observed. Nil before observation starts, for a provider without nodes,
    /// and for a target that does not exist.
    func watched(_ pool: GPUNodePool) -> Timestamp?
}

extension PoolMachineSource {
    func lastSeen(of pool: GPUNodePool) -> [MachineLifetime] { [] }
    func watched(_ pool: GPUNodePool) -> Timestamp? { nil }
}
