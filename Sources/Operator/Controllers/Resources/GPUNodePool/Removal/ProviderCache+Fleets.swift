import Gate
import InterlockAPI
import JSON
import KubeRuntime
import Providers

extension ProviderCache: FleetSource {
    func machines(of pool: GPUNodePool, admitted spec: GPUNodePoolSpec) -> Result<[Fleet.Machine], UnknownCapacity> {
        let admitted = AdmittedPool(pool, with: pool.status.admitted ?? spec)
        guard let provider = ProviderChoice(for: spec).machineProvider, let target = provider.target(of: admitted)
        else { return .success([]) }
        guard type(of: provider).joinsThisCluster else {
            return .failure(UnknownCapacity(message: "the nodes belong to another cluster"))
        }
        if let reason = unknownReason(of: target.kind) { return .failure(UnknownCapacity(message: reason)) }
        return capacity(of: target).map { capacity in
            let observed = CapacityObservation(
                capabilities: capabilities, target: capacity.target?.value, machines: capacity.decodedMachines,
                nodes: capacity.decodedNodes())
            let fleet = provider.fleet(of: admitted, observed: observed).machines
            // The fleet is empty if the provider removes nodes itself or the target is not visible, so fall back to the
            // plain node list.
            return fleet.isEmpty
                ? provider.machines(of: admitted, observed: observed).map { Fleet.Machine($0, of: target) } : fleet
        }
    }
}
