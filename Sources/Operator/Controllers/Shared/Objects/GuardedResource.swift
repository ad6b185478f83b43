import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// A resource whose spec takes effect only when it is admitted.
protocol GuardedResource: PlannedResource where Status: GuardedStatus {
    /// The audit events that are specific to this kind of object.
    func ownActs(now: Timestamp) -> [JournalEntry]
}

extension GPUNodePool: GuardedResource {}
extension AgentConfig: GuardedResource {}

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
