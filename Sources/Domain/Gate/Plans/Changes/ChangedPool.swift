import InterlockAPI
import KubeCore

/// A pool that a request changes, with its amounts before and after. It is computed once and shared by all policies.
final class ChangedPool: Sendable {
    let key: ObjectKey
    let change: DecodedChange
    /// As the totals have it; nil for a pool that they do not know.
    let committed: Commitments.Entry?
    let before: Commitments.Entry
    let after: Commitments.Entry
    /// What the request adds to the admitted pool.
    private let increase: (cost: Int128, counts: [(count: PoolCount, amount: Int128)])

    private init(
        _ key: ObjectKey, from old: GPUNodePoolSpec?, to new: GPUNodePoolSpec?, by change: DecodedChange,
        of request: ChangeRequest, _ context: GateContext
    ) {
        self.key = key
        self.change = change
        let timeline = context.commitments.timeline
        committed = context.commitments.entry(key)
        if let committed, let old, committed.pool.admitted == old {
            before = committed
        } else {
            let known = committed?.pool ?? Commitments.Pool(key: key, namespaceLabels: nil, admitted: nil)
            before = Commitments.Entry(known.before(old), timeline)
        }
        after = Commitments.Entry(before.pool.after(new, by: request, at: context.now), timeline)
        let old = change.released == nil ? old : nil
        increase = (
            context.prices.knownMillionths(of: new) - context.prices.knownMillionths(of: old),
            PoolCount.allCases.map { ($0, (new.map($0.value) ?? 0) - (old.map($0.value) ?? 0)) }
        )
    }

    /// Without reservations.
    func increase(of measure: Measure) -> Int128 {
        switch measure {
        case .cost: increase.cost
        case .count(let count): increase.counts.first { $0.count == count }?.amount ?? 0
        case .closable, .closing: 0
        }
    }

    static func all(in changes: [DecodedChange], of request: ChangeRequest, _ context: GateContext) -> [ChangedPool] {
        var names: Set<String> = []
        return changes.compactMap { change in
            guard case .pool(let before, let after) = change.content, names.insert(change.change.target).inserted else {
                return nil
            }
            let key = ObjectKey(namespace: request.namespace, name: change.change.target)
            return ChangedPool(key, from: before, to: after, by: change, of: request, context)
        }
    }
}

extension Commitments.Pool {
    /// The pool with the admitted spec that the request names.
    fileprivate func before(_ spec: GPUNodePoolSpec?) -> Commitments.Pool {
        var pool = self
        pool.admitted = spec
        pool.base = spec == nil ? nil : pool.base
        return pool
    }

    /// The pool after the request. A new base ends scale-downs; a lease adds nodes to the base.
    fileprivate func after(_ spec: GPUNodePoolSpec?, by request: ChangeRequest, at now: Timestamp) -> Commitments.Pool {
        var pool = self
        guard let spec else {
            (pool.admitted, pool.base, pool.activeLeases, pool.scaleDowns) = (nil, nil, [], [])
            return pool
        }
        let (agent, task) = (request.agent?.name, request.taskName)
        // The request replaces a lease that the same task has already.
        if let uid = request.task == nil ? nil : request.uid {
            pool.activeLeases.removeAll { $0.taskUID == uid }
        }
        if let lease = request.lease {
            // Otherwise, the nodes that a shorter or smaller lease gives up would be counted as permanent.
            pool.machines = pool.machines.withoutPlaces(of: activeLeases, like: spec)
            pool.claims.append(
                Commitments.Claim(
                    pool: key, spec: spec, until: now + lease.duration, over: pool.nodesBeneathLeases,
                    agent: agent, task: task))
        } else {
            if let own = pool.base ?? pool.admitted, !spec.hasSameNodes(as: own) {
                for index in pool.activeLeases.indices {
                    pool.activeLeases[index].over = pool.activeLeases[index].replicas
                }
            }
            (pool.admitted, pool.base, pool.scaleDowns) = (spec, nil, [])
            (pool.agent, pool.task) = (agent, task)
        }
        return pool
    }
}

extension [MachineGroup] {
    /// These groups without the nodes of the pool's own types, provided that the leases cover all nodes that are not
    /// draining.
    fileprivate func withoutPlaces(of leases: [ActiveLease], like spec: GPUNodePoolSpec) -> [MachineGroup] {
        let staying = reduce(Int128(0)) { $0 + ($1.isDraining ? 0 : Int128(spec.size(of: $1))) }
        guard leases.contains(where: { staying <= Int128($0.replicas) }) else { return self }
        return filter { group in
            let isOwnType = group.instanceType.map(spec.allInstanceTypes.contains) ?? spec.allInstanceTypes.isEmpty
            return group.isDraining || !isOwnType || !spec.allCapacityTypes.contains(group.capacityType)
        }
    }
}
