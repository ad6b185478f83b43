import InterlockAPI
import KubeCore
import Synchronization

/// A sum over one namespace, with everything that it depends on besides the objects of that namespace.
struct Remembered<Value: Sendable>: Sendable {
    private let value: Value
    private let prices: PriceTable
    private let pools: Revision
    private let raised: [RaisedWorkload]
    private let reads: MachineReads
    /// The latest machines for which `reads` hold.
    private var machines: Revision

    static func compute(
        into known: inout Remembered?, raised: [RaisedWorkload], in context: GateContext, _ body: (PoolRoom) -> Value
    ) -> Value {
        let reads = MachineReads()
        let value: Value = body(PoolRoom(context.commitments, notingIn: reads))
        known = Remembered(
            value: value, prices: context.prices, pools: context.commitments.index.revision, raised: raised,
            reads: reads, machines: context.commitments.machines.revision)
        return value
    }

    /// Nil if it has to be computed again.
    mutating func value(raised: [RaisedWorkload], in context: GateContext) -> Value? {
        let latest: Revision = context.commitments.machines.revision
        guard pools === context.commitments.index.revision, prices.isSame(as: context.prices), self.raised == raised,
            machines === latest || reads.hold(in: context)
        else { return nil }
        machines = latest
        return value
    }
}

/// What estimates have asked about the nodes and NodePools of a cluster. Most new nodes change none of the answers, so
/// asking again is enough to keep the sums of all namespaces.
final class MachineReads: Sendable {
    /// Everything that an estimate takes from a `PodReach`.
    private struct Answer: Equatable {
        let offers: Set<PriceTable.Offer>
        let sharing: Int
        let doubt: String?
        let pools: [ObjectKey]

        init?(_ reach: PodReach?, in room: PoolRoom) {
            guard let reach else { return nil }
            offers = Set(reach.offers)
            sharing = reach.sharing
            doubt = reach.doubt
            pools = room.pools(confining: reach)
        }
    }

    // Mutexes, because the copies of a `PoolRoom` share this object.
    private let reaches: Mutex<[ClusterChoices.Demand: Answer?]> = Mutex([:])
    private let sources: Mutex<[NodeSource: Bool]> = Mutex([:])

    func note(_ reach: PodReach?, of demand: ClusterChoices.Demand, in room: PoolRoom) {
        reaches.withLock { reaches in
            if reaches.index(forKey: demand) == nil { reaches.updateValue(Answer(reach, in: room), forKey: demand) }
        }
    }

    func note(_ source: NodeSource, hasNodes: Bool) { sources.withLock { $0[source] = hasNodes } }

    fileprivate func hold(in context: GateContext) -> Bool {
        let room = PoolRoom(context.commitments)
        return sources.withLock { $0 }.allSatisfy { context.commitments.machines.sources.contains($0.key) == $0.value }
            && reaches.withLock { $0 }.allSatisfy {
                Answer(room.reach(of: $0.key, prices: context.prices), in: room) == $0.value
            }
    }
}
