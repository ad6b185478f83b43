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
///
/// A check returns the reason for a denial. Its last argument is the bound's name for that message, such as
/// `maxGPUs of policy gpu-guard`.
enum BoundCheck: Sendable {
    /// The request as a whole.
    case request(@Sendable (ChangeRequest, String) -> String?)
    /// The state of a target after the change. Violations are also reported for admitted objects.
    case target(@Sendable (DecodedChange, String) -> [TargetDenial])
    /// The size of a pool that scales up. Violations are also reported for admitted pools.
    case size(@Sendable (PoolGrowth, String) -> String?)
    /// How fast a pool scales up.
    case growth(@Sendable (PoolGrowth, String) -> String?)
    /// The total over all pools that the policy matches.
    case total(TotalCheck)
}

/// Why a bound denies a target.
struct TargetDenial: Sendable, ExpressibleByStringInterpolation {
    let message: String
    /// The name that is denied; nil if the denial is about a field as a whole.
    var value: String?
}

extension TargetDenial {
    init(stringLiteral message: String) {
        self.init(message: message)
    }
}

/// A limit on a sum over pools.
struct TotalCheck: Sendable {
    let measure: Measure
    /// Which pools are added up: all that match, or those of one namespace, agent or task.
    let per: BudgetDivision
    /// The total above which `overrun` looks up the largest scope; nil if it never does.
    let ceiling: Int128?
    let findings: @Sendable (PolicyTotal, String) -> [Finding]
    /// Why committed pools exceed the limit already; nil if they do not.
    let overrun: @Sendable (PolicyLedger) -> String?

    enum Finding: Sendable {
        case denied(String)
        /// The size or cost of another workload is unknown, so the request is held until it is known.
        case held(String)
        /// The total is unknown. `isUncounted` is true if the next update of the spend ledger will provide it.
        case unknown(String, isUncounted: Bool)
    }
}
