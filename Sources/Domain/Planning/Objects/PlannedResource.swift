import InterlockAPI
import KubeCore
import Providers

/// A pool or an AgentConfig. Its plan is the difference between its spec and the spec that was admitted.
package protocol PlannedResource: CustomResource where Status: AdmittedStatus, Status.Admitted == Spec {
    static var targetKind: TargetKind { get }
    /// Messages about parts of the spec that this version does not support.
    var unavailableParts: [String] { get }
}

extension GPUNodePool: PlannedResource {
    package static var targetKind: TargetKind { .gpuNodePool }
    package var unavailableParts: [String] { spec.unavailableParts }
}

extension AgentConfig: PlannedResource {
    package static var targetKind: TargetKind { .agentConfig }
    package var unavailableParts: [String] { spec.unavailableParts }
}
