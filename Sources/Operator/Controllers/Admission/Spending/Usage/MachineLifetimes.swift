import Gate
import InterlockAPI
import KubeCore
import Providers

/// The machines that ran for a pool.
struct MachineLifetimes: Sendable, Hashable {
    var nodes: [MachineLifetime]
    /// Nodes that were removed before this time may be missing from the list; nil if the list is complete.
    var watched: Timestamp?

    /// The same machines with the specs for their prices.
    func priced(by pricing: PoolPricing) -> MachineLifetimes {
        func facts(_ type: String) -> InstanceTypeFacts? { pricing.prices.facts(of: type, known: pricing.known) }
        let priced = nodes.map { node in
            MachineLifetime(
                machine: node.machine, spec: node.machine.priced(as: node.spec, knowing: facts), goneAt: node.goneAt)
        }
        return MachineLifetimes(nodes: priced, watched: watched)
    }
}
