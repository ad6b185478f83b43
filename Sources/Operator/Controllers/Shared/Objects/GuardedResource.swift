import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// A resource whose spec takes effect only when it is admitted.
protocol GuardedResource: CustomResource where Status: GuardedStatus, Status.Admitted == Spec {
    static var targetKind: TargetKind { get }
    /// Messages about parts of the spec that this version does not support.
    var unavailableParts: [String] { get }
    /// The audit events that are specific to this kind of object.
    func ownActs(now: Timestamp) -> [JournalEntry]
}

extension GPUNodePool: GuardedResource {
    static var targetKind: TargetKind { .gpuNodePool }
    var unavailableParts: [String] { spec.unavailableParts }
}

extension AgentConfig: GuardedResource {
    static var targetKind: TargetKind { .agentConfig }
    var unavailableParts: [String] { spec.unavailableParts }
}

extension TargetKind {
    /// Nil for other kinds than Interlock's own in the cluster: the API server has to be asked for their resource.
    var resourceKind: ResourceKind? {
        switch self {
        case .gpuNodePool: GPUNodePool.kind
        case .agentConfig: AgentConfig.kind
        default: nil
        }
    }
}
