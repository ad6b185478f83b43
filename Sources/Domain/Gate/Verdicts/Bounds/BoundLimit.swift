import Findings
import InterlockAPI
import KubeCore

/// The compiled form of one bound in one policy.
struct BoundLimit: Sendable {
    /// What it denies, a phrase each: `more than 16 nodes in one pool`.
    let denies: [String]
    /// Why the policy cannot be used with this limit; empty if it can.
    let problems: [String]
    let checks: [BoundCheck]
    /// The names in it; nil for a number.
    var names: NameList?
}

/// The input that the gate compares with a limit.
enum BoundCheck: Sendable {
    /// The request as a whole.
    case request(@Sendable (ChangeRequest) -> Finding?)
    /// The state of a target after the change. Violations are also reported for admitted objects.
    case target(@Sendable (DecodedChange) -> [Finding])
    /// The size of a pool that scales up. Violations are also reported for admitted pools.
    case size(@Sendable (PoolGrowth) -> Finding?)
    /// How fast a pool scales up.
    case growth(@Sendable (PoolGrowth) -> Finding?)
    /// The total over all pools that the policy matches.
    case total(TotalCheck)
}

/// A limit on a sum over pools.
struct TotalCheck: Sendable {
    let measure: Measure
    /// Which pools are added up: all that match, or those of one namespace, agent or task.
    let per: BudgetDivision
    /// The total above which `overrun` looks up the largest scope; nil if it never does.
    let ceiling: Int128?
    let findings: @Sendable (PolicyTotal) -> [Outcome]
    /// Why committed pools exceed the limit already; nil if they do not.
    let overrun: @Sendable (PolicyLedger) -> String?

    enum Outcome: Sendable {
        case denied(Finding)
        /// The size or cost of another workload is unknown, so the request is held until it is known.
        case held(Finding)
        /// The total is unknown. `isUncounted` is true if the next update of the spend ledger will provide it.
        case unknown(Finding, isUncounted: Bool)
    }
}
