import InterlockAPI
import KubeCore
import Providers

/// The machines of a pool, or why they are unknown.
enum PoolMachines: Sendable, Hashable {
    /// The current machines, and those that disappeared recently.
    case known([MachineLifetime])
    /// Unknown does not mean that there are none.
    case unknown(String)
}

/// The machines of pools, for everything that computes their cost.
protocol PoolMachineSource: Sendable {
    func usage(of pool: ObjectKey) -> PoolMachines

    /// The machines of a deleted pool. The last ones disappeared with the pool.
    func lastSeen(of pool: GPUNodePool) -> [MachineLifetime]

    /// Since when every machine is known; nil while none is, for a provider without machines, and for a target that
    /// does not exist.
    func watched(_ pool: GPUNodePool) -> Timestamp?
}

extension PoolMachineSource {
    func lastSeen(of pool: GPUNodePool) -> [MachineLifetime] { [] }
    func watched(_ pool: GPUNodePool) -> Timestamp? { nil }
}
