import InterlockAPI
import KubeCore
import KubeRuntime
import Providers

/// The machines of providers.
struct ProviderNodes: Sendable {
    let ledgers: Ledgers

    /// Nil if the pool's provider makes no machines: the admitted nodes then count as running. Throws if the machines
    /// are unknown.
    func nodes(of pool: GPUNodePool) throws(UnknownUsage) -> MachineLifetimes? {
        guard let source = ledgers.machines, Self.hasMachines(pool) else { return nil }
        switch source.usage(of: pool.key) {
        case .unknown(let message):
            throw UnknownUsage(description: "the nodes of GPUNodePool \(pool.key) are unknown: \(message)")
        case .known(let machines): return MachineLifetimes(nodes: machines, watched: source.watched(pool))
        }
    }

    /// The machines of a deleted pool; nil if its provider made none.
    func lastNodes(of pool: GPUNodePool) -> MachineLifetimes? {
        guard let source = ledgers.machines, Self.hasMachines(pool) else { return nil }
        return MachineLifetimes(nodes: source.lastSeen(of: pool), watched: source.watched(pool))
    }

    static func hasMachines(_ pool: GPUNodePool) -> Bool {
        (pool.status.admitted ?? pool.spec).hasMachines || pool.status.provider != nil
    }
}
