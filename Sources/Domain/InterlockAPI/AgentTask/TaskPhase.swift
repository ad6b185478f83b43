/// The phase of a task.
public enum TaskPhase: String, SchemaEnum {
    /// Interlock is creating the plan, or is waiting for something that the plan needs.
    case planning = "Planning"
    /// A policy or an approver denied the task, or the task cannot be planned.
    case denied = "Denied"
    /// The plan requires approval.
    case awaitingApproval = "AwaitingApproval"
    /// The task is admitted, and Interlock is applying its changes.
    case applying = "Applying"
    /// The changes are applied, and the checks are running.
    case verifying = "Verifying"
    /// All changes are applied, and all checks passed.
    case succeeded = "Succeeded"
    /// Interlock is reverting the task's changes.
    case rollingBack = "RollingBack"
    /// The task's changes have been reverted.
    case rolledBack = "RolledBack"
    /// The task failed. The changes that it applied remain in place.
    case failed = "Failed"
    /// A check has no data, or the task repeatedly hit the same problem. It requires human intervention.
    case stalled = "Stalled"
    /// `spec.suspend` pauses the task.
    case suspended = "Suspended"

    /// Whether the task was admitted and has not ended.
    public var isInProgress: Bool {
        switch self {
        case .applying, .verifying, .rollingBack, .stalled: true
        case .planning, .denied, .awaitingApproval, .succeeded, .rolledBack, .failed, .suspended: false
        }
    }

    /// Whether the task stays in this phase until its spec changes.
    public var isEnd: Bool {
        switch self {
        case .denied, .succeeded, .rolledBack, .failed: true
        case .planning, .awaitingApproval, .applying, .verifying, .rollingBack, .stalled, .suspended: false
        }
    }

    /// Whether the task has failed, and its changes stay or are rolled back.
    public var isFailure: Bool { self == .failed || self == .rollingBack || self == .rolledBack }
}
