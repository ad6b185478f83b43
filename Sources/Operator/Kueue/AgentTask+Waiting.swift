import InterlockAPI
import JSON
import KubeCore

/// What the task of a workload says about its request.
extension AgentTask {
    /// Whether a limit on requests has refused it.
    var isRefused: Bool { status.refusal != nil && status.observedGeneration == metadata.generation }

    /// Whether the controller has not seen the last edit yet.
    var isEdited: Bool { status.phase != nil && status.observedGeneration < metadata.generation }

    /// The size of the pool that it asks for.
    var leasedNodes: Int? { spec.changes.first?.spec?["replicas"]?.integerValue.map { Int(clamping: $0) } }

    var waitingReason: String {
        "AgentTask \(key): " + (status.needs.map { "the approval of \($0)" } ?? status.message ?? "a decision")
    }

    /// The workload stays as it is until somebody activates it.
    var denialReason: String {
        "AgentTask \(key) is denied: \((status.message ?? "").prefix(500)); activate the workload to ask again"
    }
}

extension String {
    /// As it is stored in a Workload.
    var shortened: String { String(prefix(1_024)) }
}
