import InterlockAPI
import KubeCore

/// Why a rule decided as it did: a code with values.
///
/// Statuses store the name of the case as the code, and its labels as the keys of the values. Programs read both, so
/// neither may be renamed. `target` is an object such as `GPUNodePool h100`, and `cause` is the error of whatever the
/// rule depends on, such as a price list or an expression.
package enum Finding: Sendable, Hashable {
    // MARK: The state of a policy

    case halted
    case frozen(window: String, until: Timestamp, orLater: Bool)
    case invalidPolicy(cause: String)
    case wrongCurrency(budget: String, prices: String)
    /// A rule has more findings than fit into a status. The number is nil if it is unknown.
    case moreNotListed(count: Int?)

    // MARK: Rules that users write

    /// `message` is the rule's own. The same message about several targets is one finding, so it has no `target`.
    case ruleViolated(target: String?, expression: String, message: String?, machine: String?)
    case ruleBroken(target: String, cause: String)
    case ruleUnproven(target: String, cause: String)
    /// `cause` is set if the condition has no value, which counts as true.
    case approvalRequired(approvers: String, condition: String, cause: String?, isBroken: Bool, machine: String?)

    // MARK: The baseline approval

    case highImpact(impact: Impact)
    case leaseRenewedTooLong(since: Timestamp, limit: DurationString, policy: String)
    case circuitBreakerOpen(policy: String, until: Timestamp)

    // MARK: Names and required fields

    /// `alias` is the other name of a GPU class under which it is denied.
    case nameDenied(name: String, alias: String?, target: String?, isWarmPool: Bool)
    case nameNotAllowed(name: String, allowed: [String], omitted: Int, target: String?, isWarmPool: Bool)
    case fieldRequired(target: String, field: String)
    /// For a NodePool, which has requirements on labels instead of fields.
    case requirementMissing(target: String, label: String)
    case imageWithoutDigest(target: String, image: String)
    case poolNotEncrypted(target: String)
    case indexNotEncrypted(target: String, index: String)
    case storeNotEncrypted(store: String)
    case modelWithoutPrice(target: String, endpoint: String)
    case modelTooExpensive(target: String, endpoint: String, found: Money, limit: Money)

    // MARK: Sizes and durations

    case tooManyChanges(found: Int, limit: Int)
    /// `target` is nil for the lease of a task.
    case leaseTooLong(target: String?, found: DurationString, limit: DurationString)
    /// `gpus` is the size of a pool that is sized in GPUs, and `smallestType` its instance type with the fewest.
    case tooManyNodes(target: String, found: Int, limit: Int, gpus: Int?, smallestType: String?)
    /// `window` is set if the growth counts from an earlier size, `from`.
    case scaleStepTooLarge(
        target: String, from: Int, to: Int, limit: Int, window: DurationString?, allowedAt: Timestamp?, gpus: Int?,
        smallestType: String?)
    case scaleFactorTooLarge(
        target: String, from: Int, to: Int, unit: String, limit: FixedDecimal, allowed: Int, window: DurationString?,
        allowedAt: Timestamp?)
    case scaleHistoryIncomplete(target: String, window: DurationString)
    case tooManyGPUs(scope: String, before: Int, found: Int, limit: Int)
    case surgeExceedsGPUs(found: Int, limit: Int, policy: String)
    case preemptsPods(priorityClass: String, pods: Int)
    case jobHasTooManyGPUs(target: String, found: Int, limit: Int)
    case jobRunsTooLong(target: String, found: DurationString, limit: DurationString)
    case jobCostsTooMuch(target: String, found: Money, limit: Money)

    // MARK: Budgets

    case increaseOverBudget(found: Money, limit: Money, currency: String)
    case rateOverBudget(
        scope: String, before: Money, found: Money, limit: Money, currency: String, assumption: String? = nil)
    case budgetExhausted(scope: String?, limit: Money, currency: String, until: Timestamp, isEnforced: Bool)
    /// `countsMinimums` says that autoscaled pools count at their minimum sizes.
    case restOfPeriodOverBudget(
        scope: String?, needed: Money, left: Money, limit: Money, spent: Money, committed: Money, currency: String,
        until: Timestamp, countsMinimums: Bool)
    case wholePeriodOverBudget(
        scope: String?, period: String, before: Money, found: Money, limit: Money, currency: String,
        countsMinimums: Bool)

    // MARK: Values that a limit needs

    /// `target` is nil if the limit is about the whole change.
    case notCheckable(target: String?, cause: String)
    case totalGPUsUnknown(cause: String)
    case totalCostUnknown(cause: String)
    case jobGPUsUnknown(target: String, cause: String)
    case jobCostUnknown(target: String, cause: String)
    case priceUnknown(cause: String)

    // MARK: The task's own limits

    case overTaskIncrease(found: Money, limit: Money, currency: String?)
    case overTaskTotal(found: Money, limit: Money, currency: String?)
    case taskTotalUnlimited(limit: Money, cause: String)
    case taskLimitNotCheckable(cause: String)

    // MARK: Leases of workloads, and grants

    case leaseNotPossible(target: String, cause: String)
    case leaseWouldNotEnd(target: String, cause: String)
    /// `resource` is a plural, such as `GPUs`. `found` includes the grant's other workloads.
    case grantCeilingExceeded(grant: String, resource: String, found: Int, limit: Int)
    case grantSpent(grant: String, limit: Money, currency: String, until: Timestamp)
    case grantNotApplicable(cause: String)
    case surgeExceedsGrant(grant: String, found: Int, limit: Int)
    case outsideOfGrant(grant: String, until: Timestamp)

    // MARK: The requester

    case agentDisabled(agent: String)
    case agentAdvisory(agent: String)
    case agentUnavailable(cause: String)
    /// `requester` is nil if it is unknown.
    case wrongUser(agent: String, requester: String?, users: [String])
    case usersChanged(target: String)
    /// `isBuiltIn` is true if no policy sets the limit.
    case tooManyOpenTasks(requester: String, namespace: String, found: Int, limit: Int, isBuiltIn: Bool)
    case tooManyRequests(requester: String, namespace: String, limit: Int, retryAt: Timestamp, isBuiltIn: Bool)

    // MARK: Targets

    /// `through` is the object of the change, if it only acts on `target`. `policy` is the one that should allow it; nil if
    /// that takes a new policy. `auditingPolicy` lists the kind, but is not enforced.
    case kindNotAllowed(
        target: String, kind: String, through: String?, policy: String? = nil, auditingPolicy: String? = nil)
    case targetProtected(cause: String)
    case nodeChangeNotAllowed(target: String)
    case nameReserved(target: String)
    case serviceAccountNotAllowed(target: String, account: String, policy: String? = nil)
    case warmPoolNotAllowed(warmPool: String, policy: String? = nil)
    /// `invalidPolicy` would allow it if it had no error.
    case nodePoolNotGranted(pool: String, nodePool: String, invalidPolicy: String?)
    case nodePoolTaken(nodePool: String, pool: String)
    /// The target cannot be read, or the API server rejects its change.
    case targetUnavailable(cause: String)

    // MARK: The request

    case invalidRequest(cause: String)
    case duplicateChange(name: String)
    case targetChangedTwice(target: String, first: String, second: String)
    case jobContradictsPool(target: String, pool: String, request: String)
    case jobMissesPool(target: String, pool: String, label: String)
    case tooManyWorkloads(found: Int, limit: Int)
    case nodesNotLimitable(target: String, gpuClass: String)
    /// Stands for any finding about a NodePool in a sensitive value of a Terraform plan.
    case concealed(resources: String, requiresApproval: Bool)
}
