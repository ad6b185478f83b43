/// The acts that are written in one place and read in another. The end of a task has its phase as its name.
package enum ActName {
    // Of a plan.
    package static let requested = "Requested"
    package static let planned = "Planned"
    package static let judged = "Judged"
    package static let approved = "Approved"
    package static let admitted = "Admitted"
    package static let taskDenied = "TaskDenied"

    // Of an admitted task.
    package static let changeStarted = "ChangeStarted"
    package static let changeApplied = "ChangeApplied"
    package static let changeFailed = "ChangeFailed"
    package static let checkPassed = "CheckPassed"
    package static let checkFailed = "CheckFailed"
    package static let rollingBack = "RollingBack"

    // Of a write that an agent sends to the API server itself.
    package static let writePassed = "WritePassed"
    package static let writeRefused = "WriteRefused"

    /// Of a workload whose lease or grant is over.
    package static let leaseEnded: String = "LeaseEnded"

    // Of the journal itself.
    package static let leaderStarted = "LeaderStarted"
    package static let leaderStopped = "LeaderStopped"
    package static let gap = "Gap"
    package static let clusterRestored = "ClusterRestored"

    // Of other objects, and of agents.
    package static let policyChanged = "PolicyChanged"
    package static let pricesChanged = "PricesChanged"
    package static let deleted = "Deleted"
    package static let modelCalled = "ModelCalled"
    package static let toolCalled = "ToolCalled"
}
