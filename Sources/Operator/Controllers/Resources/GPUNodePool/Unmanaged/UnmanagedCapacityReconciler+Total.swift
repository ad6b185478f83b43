import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

extension UnmanagedCapacityReconciler {
    /// The running GPU nodes of all provider objects without a pool; nil if there are none.
    static func total(in cache: ProviderCache?, _ context: ControllerContext) -> UngovernedNodes? {
        guard let cache else { return nil }
        let prices = context.cluster.prices(at: context.now())
        var total = UngovernedNodes()
        for kind in kinds {
            guard let name = ProviderKind(targetKind: kind), let provider = name.machineProvider,
                let informer = cache.informers[kind]
            else { continue }
            for key in informer.store.keys {
                let target = ResourceReference(kind: kind, key: key)
                // Skip an object that is being deleted, including that of a deleted pool, because its nodes are about
                // to be removed.
                guard let object = cache.cached(target), object[path: "metadata", "deletionTimestamp"] == nil,
                    context.cluster.pools(at: target).isEmpty
                else { continue }
                guard case .known(let machines, let nodes) = cache.contents(of: target) else {
                    total.isComplete = false
                    continue
                }
                let supply = provider.gpuSupply(of: object, machines: provider.machineKind == nil ? nodes : machines) {
                    hasGPUs($0, at: prices)
                }
                guard supply.machines > 0 else { continue }
                let costs = hourlyCosts(of: machines, at: prices)
                total.nodes += supply.machines
                total.hourly = costs.reduce(total.hourly, +)
                if costs.count < supply.machines { total.isComplete = false }
            }
        }
        return total.nodes == 0 && total.isComplete ? nil : total
    }
}
