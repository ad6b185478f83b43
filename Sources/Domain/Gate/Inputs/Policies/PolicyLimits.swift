import InterlockAPI

/// The bounds and budget amounts of a policy, as far as accounting and planning must know them.
struct PolicyLimits: Sendable {
    /// A sum over pools and workloads that the policy limits.
    struct Total: Sendable {
        let measure: Measure
        let per: BudgetDivision
        /// The amount above which the policy's status names the largest scope; nil if it never does.
        let ceiling: Int128?
    }

    var totals: [Total] = []
    var ignoredEntries: [PolicyProblem] = []
    /// A cache for `CompiledPolicy.bounds`. The checks read plans, which depend on policies, so their type is not
    /// known here.
    var checks: (any Sendable)?
}
