import Gate
import InterlockAPI
import KubeCore
import Providers

/// One machine of a pool, and how long it existed.
struct MachineLifetime: Sendable, Hashable {
    var machine: PoolMachine
    /// The spec for which the machine was made. For prices, with the machine's own values. If it still has several kinds of
    /// machines, it stands for the dearest ones of its size.
    var spec: GPUNodePoolSpec
    /// Nil while the machine exists. Too late if no process watched it disappear.
    var goneAt: Timestamp?
    /// Whether it only stands for a machine that may have run while no process watched.
    var isAssumed: Bool = false

    init(machine: PoolMachine, spec: GPUNodePoolSpec, goneAt: Timestamp?) {
        self.machine = machine
        self.spec = spec
        self.goneAt = goneAt
    }

    /// A machine of which only its time is known.
    init(name: String, spec: GPUNodePoolSpec, created: Timestamp, goneAt: Timestamp?) {
        self.init(
            machine: PoolMachine(name: name, uid: name, created: created, isReady: true, isDraining: false), spec: spec,
            goneAt: goneAt)
    }

    /// Whether the machine existed at this time.
    func exists(at time: Timestamp) -> Bool { machine.created <= time && goneAt.map { time < $0 } ?? true }

    /// How much of a pool's size it takes.
    func size(in pool: GPUNodePoolSpec) -> Int {
        spec.isMixed ? max(0, spec.desiredReplicas) : pool.size(of: MachineGroup(nodes: 1, like: spec))
    }

    /// When the machine appeared and disappeared.
    var times: [Timestamp] { [machine.created, goneAt].compactMap(\.self) }
}
