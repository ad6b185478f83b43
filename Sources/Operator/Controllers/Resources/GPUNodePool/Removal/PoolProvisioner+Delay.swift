import InterlockAPI
import KubeCore
import Providers

extension PoolProvisioner {
    /// A scale-down that is withheld from a provider that chooses the nodes itself, until the pods have had their
    /// notice.
    struct Delay: Sendable {
        var leaving: [LeavingNode] = []
        /// What the provider gets now.
        var size: Int
    }

    /// Finds the size that a provider which chooses the nodes can get now, and gives notice to the pods that the rest would evict.
    ///
    /// - Parameter written: the size that the provider has.
    func delay(
        of spec: GPUNodePoolSpec, written: Int, terms: RemovalTerms, _ observed: CapacityObservation,
        at target: ResourceReference
    ) async throws -> Delay {
        let machines = provider.machines(of: admitted, observed: observed).map { Fleet.Machine($0, of: target) }
        guard let shrink = DelayedShrink(of: machines, admitted: spec, written: written, terms: terms, at: now) else {
            return Delay(size: spec.desiredReplicas)
        }
        // Without an entry, the pods of a node are unknown, and it counts as busy.
        let isLocal = (provider as? any MachineProvider).map { type(of: $0).joinsThisCluster } ?? false
        let pods = isLocal ? try await providers.context.pods(onNodes: shrink.nodesToRead, at: now) : [:]
        let (leaving, size) = shrink.step(with: pods, after: pool.status.leaving)
        let announced = Set(pool.status.leaving.filter { $0.isChosenByProvider == true }.compactMap(\.noticeUntil))
        if let first = leaving.first(where: { $0.noticeUntil.map { !announced.contains($0) } ?? false }),
            let time = first.drainAt
        {
            for (node, found) in pods {
                let note =
                    "GPUNodePool \(pool.key) scales down at \(time.withoutFraction), and its provider may remove \(node)"
                notify(found.pods, note: note, cause: first.cause)
            }
        }
        return Delay(leaving: leaving, size: size)
    }
}
