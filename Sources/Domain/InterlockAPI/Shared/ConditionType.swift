/// The condition types of Interlock's resources. The first three follow kstatus.
public enum ConditionType {
    /// On every resource: `True` if the object has reached its desired state. The reason and message describe its
    /// current state.
    public static let ready = "Ready"
    /// On every resource: the object is not ready, and will progress automatically or after an approval.
    public static let reconciling = "Reconciling"
    /// On every resource: the object cannot become ready without intervention.
    public static let stalled = "Stalled"
    /// On a pool, agent or policy: a previously admitted spec exceeds a current limit. It remains in effect.
    public static let outOfBounds = "OutOfBounds"
    /// On a policy: its limits cannot count every workload that it matches.
    package static let workloadsUnknown: String = "WorkloadsUnknown"
    /// On a task, pool or agent: a change that used break-glass has not been reviewed yet.
    public static let breakGlass = "BreakGlass"
    /// On a policy: budget usage has reached one of the thresholds in `alertAt`.
    public static let budgetAlert = "BudgetAlert"
    /// On a pool: the provider cannot receive the admitted spec, because another manager or pool owns a field or the
    /// object.
    public static let conflict = "Conflict"
    /// On a pool: the provider has something that Interlock did not admit.
    public static let drift = "ShadowChange"
    /// On a pool: its deletion is admitted, and the provider is removing the nodes.
    public static let draining = "Draining"
    /// On a pool: the removal of a node is blocked.
    public static let nodesHeld = "NodesHeld"
    /// On a pool or a task: a lease ends soon.
    public static let leaseEnding = "LeaseEnding"
    /// On an agent: its tasks keep failing, or workloads do after its direct writes.
    public static let circuitBreakerOpen = "CircuitBreakerOpen"
    /// On an agent: its dangerous features are off.
    public static let flagsOff = "FlagsOff"
    /// On an agent: all endpoints of its model are failing.
    public static let endpointsFailing = "EndpointsFailing"
    /// On a ledger: the budget is exhausted. The reason is the window, `Day` or `Month`.
    package static let exhausted: String = "Exhausted"
    /// On a ledger: a budget with `charge: Running` will close pools soon, or would have closed them if its policy were
    /// enforced.
    package static let closing: String = "Closing"
    /// On a ledger: a budget with `charge: Running` has closed pools.
    package static let poolsClosed: String = "PoolsClosed"
    /// On a ledger: running nodes have no price in the PriceBooks. The message says what they are charged instead.
    package static let priceMissing: String = "PriceMissing"
}
