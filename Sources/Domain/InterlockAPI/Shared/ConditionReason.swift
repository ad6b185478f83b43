/// The reasons of the conditions of Interlock's resources. Health checks and events contain them, so they never change.
///
/// The condition `Ready` of a task has its phase as its reason unless it is outdated, and `ProvisioningError` has more for pools. The marks
/// and comments are the manual's reference.
package enum ConditionReason {
    // MARK: Ready, of every resource

    /// The object has an error, which the message names.
    package static let invalid = "Invalid"
    /// The policy or PriceBook has no error, and is in use.
    package static let valid = "Valid"
    /// The PriceBook contradicts another one.
    package static let conflict = "Conflict"

    // MARK: Ready, of a task

    /// The target of a direct write changed before the write was made, or its price rose after the admission. The phase
    /// is `Failed`, and the agent can request the write again.
    package static let outdated: String = "Outdated"

    // MARK: Ready, of a pool or agent whose change is not in effect yet

    /// Interlock waits for something that the message names, such as a cache or a provider's object.
    package static let waiting = "Waiting"
    /// A halt holds the change. It is also the reason of the condition `FlagsOff`.
    package static let halted = "Halted"
    /// The edit requires approval. The previously admitted spec remains in effect.
    package static let awaitingApproval = "AwaitingApproval"
    /// A policy or an approver denied the edit. The previously admitted spec remains in effect. On a schedule: a policy
    /// will deny its tasks.
    package static let denied = "Denied"
    /// The edit is admitted, and takes effect next.
    package static let admitted = "Admitted"
    /// The API server refused to apply the admitted spec. Interlock will retry.
    package static let failed = "Failed"

    // MARK: Ready, of a pool

    /// The provider matches the admitted spec.
    package static let ready = "Ready"
    /// The provider has not created all admitted nodes yet.
    package static let provisioning = "Provisioning"
    /// Nodes differ from the admitted spec, and are being replaced.
    package static let replacing = "Replacing"
    /// More nodes exist than are admitted, and the surplus is being removed.
    package static let draining = "Draining"
    /// A budget that charges for running nodes has scaled the pool down to its floor, until the day or month ends or
    /// the amount is raised.
    package static let closedByBudget: String = "ClosedByBudget"
    /// The pool is releasing an existing object, without removing any nodes.
    package static let lettingGo = "LettingGo"
    /// The pool took over more nodes from an earlier pool than are admitted, and keeps them until `spec.replicas` changes.
    package static let nodesKept: String = "NodesKept"
    /// The cloud provider currently has no capacity for these instances.
    package static let insufficientCapacity = "InsufficientCapacity"
    /// No instance type of the cloud meets the pool's requirements.
    package static let noCompatibleInstanceTypes = "NoCompatibleInstanceTypes"
    /// Karpenter could not launch an instance.
    package static let launchFailed = "LaunchFailed"
    /// Karpenter cannot use the pool's node class.
    package static let nodeClassNotReady = "NodeClassNotReady"
    /// Karpenter reports an error in the pool's NodePool.
    package static let validationFailed = "ValidationFailed"
    /// The API server or the provider refuses what Interlock writes to the provider's object.
    package static let providerRefused = "ProviderRefused"
    /// The admitted spec names no provider, several, or one without settings.
    package static let providerUnavailable = "ProviderUnavailable"

    // MARK: Ready, of an agent

    /// The admitted revision is delivered to sessions.
    package static let delivered = "Delivered"
    /// A user of the agent has permission to write objects, and the webhook would not see these writes.
    package static let writesUnchecked: String = "WritesUnchecked"
    /// A user of the agent also belongs to a shared agent, and so cannot act as this one.
    package static let userShared: String = "UserShared"
    /// The new revision waits for its evaluations. No session gets it yet.
    package static let evaluating = "Evaluating"
    /// A share of new sessions gets the new revision.
    package static let rollingOut = "RollingOut"
    /// The rollout is paused at its current share.
    package static let rolloutPaused = "RolloutPaused"
    /// The new revision was rolled back, and all sessions have the earlier one.
    package static let rolledBack = "RolledBack"
    /// Another object already has the name of the agent's ConfigMap.
    package static let nameTaken = "NameTaken"

    // MARK: Ready, of a policy

    /// The budget's currency differs from the PriceBook's.
    package static let currencyConflict = "CurrencyConflict"
    /// The policy is in force, but some of its entries have no effect. The message names them.
    package static let entriesIgnored = "EntriesIgnored"
    /// The policy is in force, but its query for idle GPUs fails. The pools also get a warning with this reason.
    package static let idlenessUnknown = "IdlenessUnknown"

    // MARK: Ready, of a schedule

    /// The schedule creates its tasks on time.
    package static let scheduled = "Scheduled"
    /// The API server refused to create or replace a task.
    package static let refused = "Refused"
    /// Interlock cannot verify who last changed the schedule, so it creates no task.
    package static let unknownRequester = "UnknownRequester"

    // MARK: Ready, of a ledger

    /// Spend is counted every minute.
    package static let counting = "Counting"
    /// The period is over, and all its spend is counted.
    package static let closed = "Closed"
    /// Some spend is not counted yet. The message says what is missing.
    package static let unknown = "Unknown"

    // MARK: Other conditions

    /// `PriceMissing`: nodes without a price are charged their last known price.
    package static let lastKnownPrice: String = "LastKnownPrice"
    /// `PriceMissing`: some nodes have no last known price either, and are charged an upper bound.
    package static let upperBound: String = "UpperBound"
    /// `BreakGlass`: the review is still open. A deleted pool that waits for this review has it as the reason of
    /// `Ready`, too.
    package static let reviewPending = "ReviewPending"
    /// `BreakGlass`: the time for the review has passed.
    package static let reviewOverdue = "ReviewOverdue"
    /// `Conflict`: another field manager owns a field of the provider's object.
    package static let fieldManagerConflict = "FieldManagerConflict"
    /// `Conflict`: the provider's object belongs to another pool or user.
    package static let notOurs = "NotOurs"
    /// `OutOfBounds` of a pool or agent: the current policies would deny the admitted spec.
    package static let policyChanged = "PolicyChanged"
    /// `OutOfBounds` of a policy: its pools together exceed one of its limits.
    package static let totalExceeded = "TotalExceeded"
    /// `WorkloadsUnknown` of a policy: the GPUs or the price of a workload are unknown.
    package static let sizeUnknown: String = "SizeUnknown"
    /// `WorkloadsUnknown` of a policy: it limits a kind that has no definition.
    package static let kindUndefined: String = "KindUndefined"
    /// `LeaseEnding`: a lease ends soon.
    package static let leaseEnding = "LeaseEnding"
    /// `CircuitBreakerOpen`: the agent's tasks keep failing.
    package static let tasksFail = "TasksFail"
    /// `CircuitBreakerOpen`: workloads keep failing after the agent's direct writes.
    package static let regressions: String = "Regressions"
    /// `Idle`: the pool's GPUs are not in use.
    package static let unused = "Unused"
    /// `EndpointsFailing`: all endpoints of the agent's model are failing.
    package static let noEndpoint: String = "NoEndpoint"
    /// `EndpointsFailing`: Interlock could not write the route to the endpoints.
    package static let routeNotWritten: String = "RouteNotWritten"
}
