/// The reasons of events about tasks, pools and agents. A new phase of a task and a new reason of the condition `Ready`
/// also become event reasons.
public enum EventReason {
    /// A plan is new, or changed.
    public static let planned = "Planned"
    /// An approval of the plan counts.
    public static let approved = "Approved"
    /// A denial of the plan counts.
    public static let denied = "Vetoed"
    /// An approval or denial does not count.
    public static let approvalIgnored = "ApprovalIgnored"
    /// An approval names an older digest of the plan.
    public static let approvalOutdated = "ApprovalOutdated"
    /// Interlock admitted the plan.
    public static let admitted = "Admitted"
    /// One change of a task is done.
    public static let changeApplied = "ChangeApplied"
    /// An admitted change cannot start now, because of a halt or a policy.
    public static let held = "Held"
    /// A task was refused, because its agent or requester has too many open tasks or asks too often. At most one in an
    /// hour for each requester and namespace.
    public static let tooManyTasks: String = "TooManyTasks"
    /// A task ended, and its agent reported no call although a policy expects that.
    public static let noTelemetry = "NoTelemetry"
    /// A break-glass approval admitted a change.
    public static let breakGlass = "BreakGlass"
    /// Another person approved a change that had used break-glass.
    public static let breakGlassReviewed = "BreakGlassReviewed"
    /// The review of a break-glass is overdue.
    public static let breakGlassOverdue = "BreakGlassOverdue"
    /// Another field manager owns a field of the provider's object.
    public static let conflict = "Conflict"
    /// Something changed at the provider that Interlock did not admit.
    public static let drift = "ShadowChange"
    /// Interlock wrote the admitted values to the provider again.
    public static let driftCorrected = "PutBack"
    /// The provider did not make the nodes in time.
    public static let noCapacity = "NoCapacity"
    /// Interlock removed nodes of a pool by itself.
    public static let scaledDown = "Restrained"
    /// A pool that a budget had closed has its admitted size again.
    public static let reopened: String = "Reopened"
    /// On a pool, and on the pods of a node: the node will be drained.
    public static let nodeLeaving = "NodeLeaving"
    /// A node that should go stays.
    public static let nodesHeld = "NodesHeld"
    /// The last node that had to go is gone.
    public static let nodesRemoved = "NodesRemoved"
    /// A pool adopted a lease.
    public static let leased = "Leased"
    /// A lease ends soon.
    public static let leaseEnding = "LeaseEnding"
    /// A lease ended, and the pool returned to its own spec.
    public static let leaseEnded = "LeaseEnded"
}
