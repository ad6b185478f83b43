/// What a rule is. Its name does not show that: users may give their rules the names of built-in ones.
public enum RuleKind: String, SchemaEnum {
    /// A rule that a user wrote: one of `rules.validations` or `approvals`.
    case expression = "Expression"
    case halt = "Halt"
    case freeze = "Freeze"
    /// A policy has an error.
    case invalidPolicy = "InvalidPolicy"
    /// An amount of a budget for the cost per hour.
    case hourlyBudget = "HourlyBudget"
    /// An amount of a budget for a day or a month.
    case periodBudget = "PeriodBudget"
    /// A bound on the GPUs of several pools together.
    case gpuTotal = "GPUTotal"
    /// A bound on the nodes of one pool, or on how fast it grows.
    case poolSize = "PoolSize"
    /// The bound on the changes of one task.
    case changeCount = "ChangeCount"
    /// The warm pools from which a task may get a sandbox.
    case warmPool = "WarmPool"
    /// Any other bound.
    case bound = "Bound"
    /// A price or a cost is not known.
    case price = "Price"
    /// The GPUs or the cost of another workload are not known, so a limit cannot be checked.
    case unknownWorkload = "UnknownWorkload"
    /// Tasks may not change this kind or this object.
    case closedTarget = "ClosedTarget"
    /// The built-in approval of a change that no approval rule covers.
    case highImpact = "HighImpact"
    /// The request has an error, or exceeds its own bounds.
    case request = "Request"

    public var isBudget: Bool { self == .hourlyBudget || self == .periodBudget }
}
