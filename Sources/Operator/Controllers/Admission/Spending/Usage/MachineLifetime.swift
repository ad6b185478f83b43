import Gate
import InterlockAPI
import KubeCore
import Providers

/// One machine of a pool, and how long it existed.
struct MachineLifetime: Sendable, Hashable {
    var machine: PoolMachine
    /// The spec for which the node was created. For pricing, it carries the node's own values. If it still allows
    /// several instance types, it represents the most expensive ones of its size.
    var spec: GPUNodePoolSpec
    /// Nil while the node exists. Later than the real time if no process observed the removal.
    var goneAt: Timestamp?
    /// Whether this is a placeholder for a node that may have run while no process was watching.
    var isAssumed: Bool = false

    init(machine: PoolMachine, spec: GPUNodePoolSpec, goneAt: Timestamp?) {
        self.machine = machine
        self.spec = spec
        self.goneAt = goneAt
    }

    /// A node of which only the lifetime is known.
    init(name: String, spec: GPUNodePoolSpec, created: Timestamp, goneAt: Timestamp?) {
        self.init(
            machine: PoolMachine(name: name, uid: name, created: created, isReady: true, isDraining: false), spec: spec,
            goneAt: goneAt)
    }

    /// Whether the machine existed at this time.
    func exists(at time: Timestamp) -> Bool { machine.created <= time && goneAt.map { time < $0 } ?? true }

    /// How much of the pool's size the node accounts for, in nodes or GPUs.
    func size(in pool: GPUNodePoolSpec) -> Int {
        spec.isMixed ? max(0, spec.desiredReplicas) : pool.size(of: MachineGroup(nodes: 1, like: spec))
    }

    /// When the machine appeared and disappeared.
    var times: [Timestamp] { [machine.created, goneAt].compactMap(\.self) }
}
