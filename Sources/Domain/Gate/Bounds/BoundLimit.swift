import InterlockAPI
import KubeCore

/// What a bound is in one policy: its limit, made ready for use.
struct BoundLimit: Sendable {
    /// What it denies, a phrase each: `more than 16 nodes in one pool`.
    let denies: [String]
    /// Why the policy cannot be used with this limit; empty where it can.
    let problems: [String]
    let checks: [BoundCheck]
    /// The names in it; nil for a number.
    var names: NameList?
}

/// What the gate compares with a limit.
///
/// A check returns why it denies. Its last argument names the bound in that message: `maxGPUs of policy gpu-guard`.
enum BoundCheck: Sendable {
    /// The request as a whole.
    case request(@Sendable (ChangeRequest, String) -> String?)
    /// What a target is after the change. Also reported for admitted objects.
    case target(@Sendable (DecodedChange, String) -> [TargetDenial])
    /// How many nodes a growing pool has. Also reported for admitted pools.
    case size(@Sendable (PoolGrowth, String) -> String?)
    /// How fast a pool grows.
    case growth(@Sendable (PoolGrowth, String) -> String?)
    /// What all pools that the policy matches come to.
    case total(TotalCheck)
}

/// Why a bound denies a target.
struct TargetDenial: Sendable, ExpressibleByStringInterpolation {
    let message: String
    /// The name that is denied; nil where the denial is about a field as a whole.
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
    /// The sum above which `overrun` asks for the largest scope; nil where it never does.
    let ceiling: Int128?
    let findings: @Sendable (PolicyTotal, String) -> [Finding]
    /// Why committed pools exceed the limit already; nil where they do not.
    let overrun: @Sendable (PolicyLedger) -> String?

    enum Finding: Sendable {
        case denied(String)
        /// The amount of another workload is not known.
        case held(String)
        /// The sum is not known. `isUncounted` where the spend ledger will know it soon.
        case unknown(String, isUncounted: Bool)
    }
}
