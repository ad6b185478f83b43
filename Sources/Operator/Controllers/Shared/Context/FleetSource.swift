import InterlockAPI
import Providers

/// Knows the machines of pools, for plans that would remove some.
protocol FleetSource: Sendable {
    /// Fails if the machines are unknown, or their pods do not run in this cluster.
    func machines(of pool: GPUNodePool, admitted spec: GPUNodePoolSpec) -> Result<[Fleet.Machine], UnknownCapacity>
}
