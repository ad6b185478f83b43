import JSON
import KubeCore

/// The cost of a plan.
public struct PlanCost: SchemaObject {
    public var currency = ""
    public var hourlyBefore = Money.zero
    public var hourlyAfter = Money.zero
    public var hourlyDelta = Money.zero
    public var hourlyOverlap: Money?
    package var peakHourlyDelta: Money?
    /// Nil unless a target runs on a schedule. `monthly` has the amounts of any plan.
    package var monthlyBefore: Money?
    package var monthlyAfter: Money?
    public var worstCase: Money?
    package var unnoticed: Money?
    package var overrun: Money?
    public var note: String?

    public init() {}

    /// The amounts for `Money.hoursPerMonth`, without the hours in which scheduled workloads cannot run.
    package var monthly: (before: Money, after: Money, delta: Money) {
        let hours = Money.hoursPerMonth
        guard let before = monthlyBefore, let after = monthlyAfter else {
            return (hourlyBefore * hours, hourlyAfter * hours, hourlyDelta * hours)
        }
        // The delta can include the requester's recent increases of other targets.
        let earlier = hourlyDelta - (hourlyAfter - hourlyBefore)
        return (before, after, after - before + earlier * hours)
    }

    public static let fields: [Field<Self>] = [
        .required("currency", \.currency, "Currency of all amounts."),
        .required("hourlyBefore", \.hourlyBefore, "Hourly cost of the targets before the change."),
        .required("hourlyAfter", \.hourlyAfter, "Hourly cost of the targets after the change."),
        .required("hourlyDelta", \.hourlyDelta, "Hourly cost that the change adds. Negative if it saves money."),
        .optional(
            "peakHourlyDelta", \.peakHourlyDelta,
            "Highest hourly cost that the change adds, if an announced price raises it soon."),
        .optional(
            "hourlyOverlap", \.hourlyOverlap, "Hourly cost of old nodes while they run beside their replacements."),
        .optional(
            "monthlyBefore", \.monthlyBefore,
            "Monthly cost of the targets before the change. Set only if one of them runs on a schedule."),
        .optional(
            "monthlyAfter", \.monthlyAfter,
            "Monthly cost of the targets after the change. Set only if one of them runs on a schedule."),
        .optional(
            "worstCase", \.worstCase,
            "Highest cost that the change can cause until it ends, or for a pool without a lease, before a human can react. Empty if nothing limits it."
        ),
        .optional(
            "unnoticed", \.unnoticed,
            "Instead of worstCase, for a workload that nothing ends: its cost before a human can react."),
        .optional(
            "overrun", \.overrun,
            "What autoscaled nodes can cost beyond worstCase, until the pods have stopped and the nodes have left."),
        .optional("note", \.note, "What the worst case assumes, or why there is none."),
    ]
}

/// An earlier digest of a plan, and why it changed.
public struct PreviousPlan: SchemaObject {
    /// The oldest digests beyond this number are removed.
    public static let maximumKept = 3

    public var digest = ""
    public var reason = ""
    public var at: Timestamp?
    package var terms: PlanTerms?

    public init() {}

    public init(digest: String, reason: String, at: Timestamp?) {
        self.digest = digest
        self.reason = reason
        self.at = at
    }

    public static let fields: [Field<Self>] = [
        .required("digest", \.digest, "Earlier digest of the plan."),
        .required("reason", \.reason, "Why the digest changed: fields, prices or rules."),
        .optional("at", \.at, "When the digest changed."),
        .optional("terms", \.terms, "Terms of that plan. Its approvals count for a later plan that stays within them."),
    ]
}

/// A plan: the difference, the cost and the impact.
public struct PlanStatus: SchemaObject {
    public var digest = ""
    public var impact = Impact.none
    public var cost: PlanCost?
    package var unknownCost: String?
    package var reviewDigest: String?
    /// Nil in the statuses of earlier releases.
    package var terms: PlanTerms?
    package var source: ChangeSource?
    public var changes: [PlannedChange] = []
    /// A short digest of each field in `purposes` that the task sets.
    public var purpose: [String: String] = [:]
    public var previous: [PreviousPlan] = []
    public var explanation: PlanExplanation?

    /// The fields of a task's spec that explain the change to approvers.
    public static let purposes = ["objective", "justification", "context", checks, "sandbox"]
    /// The checks and the rollback, which are several fields of the spec.
    public static let checks = "checks"

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "digest", \.digest,
            "SHA-256 digest of the terms of the plan. An approval refers to it."),
        .optional("terms", \.terms, "What an approval of this plan agrees to."),
        .optional(
            "reviewDigest", \.reviewDigest,
            "For a direct edit that needs approval: the digest that interlock check prints and interlock sign signs."),
        .optional("source", \.source, "For a direct edit by a sync tool: its commit. It is unverified."),
        .required("impact", \.impact, "Highest impact of all changes."),
        .optional("cost", \.cost, "Cost of the plan."),
        .optional(
            "unknownCost", \.unknownCost,
            "Why the cost is unknown. A plan with neither this field nor cost adds no cost for GPUs."),
        .collection("changes", \.changes, "Changes, in order.", .atomicItems),
        .collection(
            "purpose", \.purpose,
            "Short digests of the task's objective, justification, context, checks and sandbox. The digest of the plan covers them.",
            .maximumProperties(Self.purposes.count)),
        .collection(
            "previous", \.previous, "Earlier digests of the plan, latest first, and why they changed.",
            .atomicItems, .maximumItems(PreviousPlan.maximumKept)),
        .optional("explanation", \.explanation, "Summary of the plan and its effect on budgets."),
    ]
}
