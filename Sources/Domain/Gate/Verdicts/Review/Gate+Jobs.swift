import InterlockAPI
import KubeCore

extension Gate {
    /// What the GPUs of a Job cost while it ran; nil if they or their price are not known.
    ///
    /// - Parameter change: with the operation Run.
    public static func cost(
        ofJob change: TargetChange, in namespace: String, running duration: Duration, _ context: GateContext
    )
        -> (amount: Money, currency: String)?
    {
        // The pool may have become smaller since.
        var pools = PoolRoom(context.commitments)
        pools.isEndless = true
        let size = WorkloadSize(
            of: context.policies.workloadKinds.shapes(of: change).after, in: namespace,
            on: change.pool.map { ObjectKey(namespace: namespace, name: $0) }, pools, prices: context.prices)
        let estimate = JobEstimate(
            change, size: size, duration: .seconds(max(0, duration.components.seconds)), in: namespace, pools,
            prices: context.prices)
        return estimate.cost.flatMap { cost in estimate.currency.map { (cost, $0) } }
    }
}

extension Snapshot {
    /// See `Gate.cost(ofJob:in:running:_:)`.
    package func cost(ofJob change: TargetChange, in namespace: String, running duration: Duration) throws(NotReady)
        -> (amount: Money, currency: String)?
    {
        if policies.workloadKinds.shapes(of: change).after?.mayCost == true {
            try context.commitments.existing.unread.filter { [.nodes, .nodePools].contains($0.role) }.requireNone()
        }
        return Gate.cost(ofJob: change, in: namespace, running: duration, context)
    }
}
