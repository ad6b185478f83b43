/// The phase of a task.
public enum TaskPhase: String, SchemaEnum {
    /// Interlock makes the plan, or waits for something that the plan needs.
    case planning = "Planning"
    /// A policy or an approver denied the task, or the task cannot be planned.
    case denied = "Denied"
    /// The plan needs approvals.
    case awaitingApproval = "AwaitingApproval"
    /// The task is admitted, and Interlock applies its changes.
    case applying = "Applying"
    /// The changes are applied, and the checks run.
    case verifying = "Verifying"
    /// All changes are applied, and all checks passed.
    case succeeded = "Succeeded"
    /// Interlock restores what the task changed.
    case rollingBack = "RollingBack"
    /// What the task changed is restored.
    case rolledBack = "RolledBack"
    /// The task failed. The changes that it applied stay.
    case failed = "Failed"
    /// A check has no data, or the task met the same problem again and again. It needs a person.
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
