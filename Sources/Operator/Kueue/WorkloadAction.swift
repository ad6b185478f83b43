import InterlockAPI
import KubeCore

/// What to do next for a workload that waits for a check.
enum WorkloadAction: Sendable, Hashable {
    /// Ask for a lease with this many nodes in the pool.
    case ask(nodes: Int)
    /// Ask for the permission to start the Job.
    case askToStart(RequestedWrite)
    /// Have the gate decide about the same task again.
    case askAgain
    /// Ask for another number in the same task.
    case change(nodes: Int)
    /// Ask for more time.
    case renew
    /// Delete the task, which ends its lease or its reservation.
    case release
    /// Deactivate the workload while it waits for this.
    case deactivate(String)
    /// Activate it again.
    case activate
    /// Ask again with a new task: somebody activated the workload after a denial.
    case restart
    /// Tell Kueue.
    case answer(QueuedWorkload.CheckState, String, requeueAfter: Duration? = nil)
    /// Nothing is due; look again after this time.
    case rest(Duration?)
}
