/// Why a message is sent.
enum EscalationReason: String, Sendable, Hashable, CaseIterable {
    case waitingForApproval = "WaitingForApproval"
    case denied = "Denied"
    /// An approval that counts expires soon, and others are still missing.
    case approvalExpiring = "ApprovalExpiring"
    case deadlineNear = "DeadlineNear"
    case breakGlassUsed = "BreakGlassUsed"
    case reviewOverdue = "BreakGlassReviewOverdue"
    /// Without the admission policies, no change is admitted that needs approval.
    case notInForce = "AdmissionPoliciesNotInForce"
    case halted = "Halted"
    case drift = "ShadowChange"
    /// A node's removal is blocked, and it still incurs cost.
    case nodesHeld = "NodesHeld"
    /// The notice before the drain of busy nodes has started.
    case nodesLeaving = "NodesLeaving"
    /// An announced drain does not take place.
    case drainCanceled = "DrainCanceled"
    /// A budget has reached a percentage of its `alertAt`.
    case budgetAlert = "BudgetAlert"
    case budgetExhausted = "BudgetExhausted"
    /// A budget that charges what runs expects to close its pools soon, or would if it were enforced.
    case budgetClosing = "BudgetClosing"
    case poolsClosed = "PoolsClosed"
    /// An agent's tasks keep failing, and a policy stops the agent.
    case circuitBreakerOpen = "CircuitBreakerOpen"
    /// The pods of a workload began to fail after a direct write.
    case regressed = "Regressed"
    /// A task, or the new revision of an agent.
    case rolledBack = "RolledBack"
    /// A change could not be rolled back, or the checks of a task have no data.
    case needsDecision = "NeedsDecision"
    /// The rollout of an agent's revision waits for a person.
    case rolloutPaused = "RolloutPaused"
    /// The pods of a workload's lease, or all pods of a grant, are gone.
    case leaseEnded = "LeaseEnded"
    case grantEnded = "GrantEnded"
    /// A workload has lost its end.
    case leaseTakenOver = "LeaseTakenOver"
    /// A budget will end a workload, or an end that 0.4.0 had left blocked has a new time.
    case leaseEnding = "LeaseEnding"
    /// See `StuckItem`.
    case stuck = "Stuck"

    /// Whether the message is dropped if its reason ends before it is sent. The other reasons are events, which stay
    /// true.
    var isDroppedWhenOver: Bool {
        switch self {
        case .waitingForApproval, .approvalExpiring, .deadlineNear, .reviewOverdue, .notInForce, .halted,
            .budgetExhausted, .nodesHeld, .nodesLeaving, .budgetClosing, .poolsClosed, .rolloutPaused, .stuck:
            true
        case .denied, .breakGlassUsed, .drift, .budgetAlert, .circuitBreakerOpen, .rolledBack, .needsDecision,
            .drainCanceled, .leaseEnded, .grantEnded, .leaseTakenOver, .leaseEnding, .regressed:
            false
        }
    }

    /// Whether the same reason can begin again, and needs a new message then.
    var recurs: Bool {
        switch self {
        case .notInForce, .halted: true
        case .waitingForApproval, .denied, .approvalExpiring, .deadlineNear, .breakGlassUsed, .reviewOverdue,
            .drift, .budgetAlert, .budgetExhausted, .circuitBreakerOpen, .rolledBack, .needsDecision, .nodesHeld,
            .nodesLeaving, .drainCanceled, .leaseEnded, .grantEnded, .leaseTakenOver, .leaseEnding, .budgetClosing,
            .poolsClosed, .rolloutPaused, .stuck, .regressed:
            false
        }
    }

    /// The heading of the message.
    var title: String {
        switch self {
        case .waitingForApproval: "Pending approval"
        case .denied: "Denied"
        case .approvalExpiring: "An approval expires soon"
        case .deadlineNear: "The deadline is near"
        case .breakGlassUsed: "Admitted by break-glass"
        case .reviewOverdue: "A break-glass review is overdue"
        case .notInForce: "Admission policies are not in force"
        case .halted: "Agents are halted"
        case .drift: "Drift detected at a provider"
        case .nodesHeld: "Node removal is blocked"
        case .nodesLeaving: "Busy nodes will be drained"
        case .drainCanceled: "A drain is canceled"
        case .budgetAlert: "A budget has reached an alert threshold"
        case .budgetExhausted: "A budget is exhausted"
        case .budgetClosing: "A budget is running out"
        case .poolsClosed: "A budget has closed pools"
        case .circuitBreakerOpen: "An agent's tasks keep failing"
        case .regressed: "A workload needs attention after an agent's write"
        case .rolledBack: "Rolled back"
        case .needsDecision: "A task needs a decision"
        case .rolloutPaused: "A rollout is waiting for promotion"
        case .leaseEnded: "A lease has ended"
        case .grantEnded: "A grant has ended"
        case .leaseTakenOver: "A workload no longer has an end"
        case .leaseEnding: "A workload will be stopped"
        case .stuck: "Stuck"
        }
    }
}
