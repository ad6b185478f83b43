/// The reasons of events. A new phase of a task and a new reason of the condition `Ready` also become event reasons.
///
/// The comments are the manual's reference, in the form "Warning on a pool: what happened".
public enum EventReason {
    /// Normal on a task, pool or agent: Interlock created a plan, or the plan changed. A task that is admitted
    /// immediately has only the event `Admitted`.
    public static let planned = "Planned"
    /// Normal on a task, pool or agent: a valid approval of the plan was recorded.
    public static let approved = "Approved"
    /// Warning on a task, pool or agent: an approver denied the plan.
    public static let denied = "Vetoed"
    /// Warning on a task, pool or agent: an approval or denial does not count. The message says why.
    public static let approvalIgnored = "ApprovalIgnored"
    /// Warning on a task, pool or agent: an approval or denial is for an older plan. The message says what changed.
    public static let approvalOutdated = "ApprovalOutdated"
    /// Normal on a task, pool or agent: Interlock admitted the change.
    public static let admitted = "Admitted"
    /// Normal on a task: one of its changes was applied.
    public static let changeApplied = "ChangeApplied"
    /// Warning on a task: a halt or a policy holds the task temporarily. The task resumes automatically afterward.
    public static let held = "Held"
    /// Warning on a task: Interlock refused it, because its agent or requester has too many open tasks or exceeded the
    /// request rate limit. There is at most one such event per hour for each requester and namespace.
    public static let tooManyTasks: String = "TooManyTasks"
    /// Warning on a task: the task ended, and its agent reported no model call although a policy expects that.
    public static let noTelemetry = "NoTelemetry"
    /// Warning on a task, pool or agent: a break-glass approval admitted the change, and another user must review it.
    public static let breakGlass = "BreakGlass"
    /// Normal on a task, pool or agent: another user reviewed a change that had used break-glass.
    public static let breakGlassReviewed = "BreakGlassReviewed"
    /// Warning on a task, pool or agent: the review of a break-glass approval is overdue.
    public static let breakGlassOverdue = "BreakGlassOverdue"
    /// Warning on a pool: another field manager or pool owns the provider's object, or a field of it.
    public static let conflict = "Conflict"
    /// Warning on a pool or a provider's object: the provider has values or nodes that Interlock did not admit, or GPU
    /// nodes belong to no pool.
    public static let drift = "ShadowChange"
    /// Warning on a pool: Interlock restored the admitted values at the provider.
    public static let driftCorrected = "PutBack"
    /// No event has this reason. Such a scale-down is the event `Restrained`, whose message begins with it.
    public static let noCapacity = "NoCapacity"
    /// Warning on a pool: Interlock scaled the pool down automatically. The message begins with the cause, such as
    /// `Idle`, `LeaseEnded`, `NoCapacity` or `BudgetExhausted`.
    public static let scaledDown = "Restrained"
    /// Normal on a pool: a budget had closed the pool, and the pool has its admitted size again.
    public static let reopened: String = "Reopened"
    /// Normal on a pool: a node will be drained. Each pod that would lose its work gets this event as a warning, when its notice starts.
    public static let nodeLeaving = "NodeLeaving"
    /// Normal on a pool or workload: an announced drain or end does not take place. The pods that got the notice of a drain get this event, too.
    package static let drainCanceled: String = "DrainCanceled"
    /// Normal on a pool: a pending request to keep a node pauses its drain. The node's pods get this event, too.
    package static let drainPaused: String = "DrainPaused"
    /// Warning on a pool: the removal of a node is blocked. The message says what blocks it.
    public static let nodesHeld = "NodesHeld"
    /// Normal on a pool: the last node that was pending removal has been removed.
    public static let nodesRemoved = "NodesRemoved"
    /// Normal on a pool: a task's lease adds nodes for a limited time.
    public static let leased = "Leased"
    /// Warning on a pool, task or workload: a lease ends soon.
    public static let leaseEnding = "LeaseEnding"
    /// Normal on a pool, task or workload: a lease ended. Its nodes are no longer admitted, or its workload has shrunk or stopped.
    public static let leaseEnded = "LeaseEnded"
    /// Warning on a workload: somebody has taken it over, so Interlock leaves it running after its lease or grant.
    package static let leaseTakenOver: String = "LeaseTakenOver"
    /// Warning on a workload: its lease is over, but Interlock cannot end it now. The message says why.
    package static let leaseBlocked: String = "LeaseBlocked"
    /// Warning on a task: the time or the money of its grant ends soon.
    package static let grantEnding: String = "GrantEnding"
    /// Normal on a task: its grant allows no more writes, and Interlock ends its workloads.
    package static let grantStopped: String = "GrantStopped"
}
