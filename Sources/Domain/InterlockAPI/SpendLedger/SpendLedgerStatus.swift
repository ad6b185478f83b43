import KubeCore

/// The reserved and spent money.
public struct SpendLedgerStatus: SchemaObject {
    public var observedGeneration = 0
    public var through: Timestamp?
    public var reserved: Money?
    public var spent: Money?
    public var committed: Money?
    public var forecast: Money?
    /// Nil if the parts of the forecast are unknown.
    public var breakdown: ForecastBreakdown?
    public var ungoverned: UngovernedNodes?
    public var budget: Money?
    public var left: Money?
    public var days: [SpentAmount] = []
    public var daily: [DailySpend] = []
    public var accounts: [SpendAccount] = []
    package var running: [RunningCost] = []
    package var podsSince: Timestamp?
    package var countsNodes: Bool?
    public var prices: [KnownPrice] = []
    public var reservations: [Reservation] = []
    public var workloads: [CountedWorkload] = []
    package var leases: [WorkloadLease] = []
    package var grants: [GrantPeriod] = []
    package var increases: [RecentIncrease] = []
    package var operations: [RecentOperation] = []
    package var teams: [String: String] = [:]
    public var alerts: [SpendAlert] = []
    public var closings: [BudgetClosing] = []
    public var conditions: [Condition] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .observed("observedGeneration", \.observedGeneration, "Generation of the spec that this status describes."),
        .optional(
            "through", \.through, "All cost up to this time is counted."),
        .optional("reserved", \.reserved, "Sum of the reservations, per hour."),
        .optional("spent", \.spent, "Spend in the period."),
        .optional(
            "committed", \.committed,
            "Cost of the running nodes and pods until the end of the period, their lease or their deadline, or until the budget closes their pool."
        ),
        .optional("forecast", \.forecast, "Expected total at the end of the period."),
        .optional("breakdown", \.breakdown, "The committed cost by namespace, pool and agent."),
        .optional(
            "ungoverned", \.ungoverned,
            "Only in the cluster-wide ledger: running GPU nodes that no pool governs. The other fields include only the shares that pods hold."
        ),
        .optional("budget", \.budget, "The policy's budget.maxMonthly, if it is one amount for everything."),
        .optional(
            "left", \.left,
            "Amount of the budget that is neither spent nor committed. Negative if the budget is exceeded."),
        .collection("days", \.days, "Spend on each day of the period.", .maximumItems(32), .atomicItems),
        .collection(
            "daily", \.daily, "Only in the cluster-wide ledger: daily spend by pool and agent.",
            .maximumItems(DailySpend.maximumKept), .atomicItems),
        .collection("accounts", \.accounts, "Spend by pool or workload, agent and task.", .atomicItems),
        .collection(
            "running", \.running, "Hourly cost of the pods that run outside of pools, the most expensive first.",
            .maximumItems(RunningCost.maximumKept), .atomicItems),
        .optional(
            "countsNodes", \.countsNodes,
            "False in the month of an upgrade from 0.4.0, when the unused part of autoscaled nodes is only assumed spend."
        ),
        .optional(
            "podsSince", \.podsSince,
            "Since when pods are counted. It is after the start of the period only in the month of an upgrade from 0.3.0."
        ),
        .collection(
            "prices", \.prices,
            "Only in the cluster-wide ledger: the last known node prices, which apply while the PriceBooks have none.",
            .maximumItems(KnownPrice.maximumKept), .atomicItems),
        .collection("reservations", \.reservations, "All reservations.", .itemsByKey(["uid"])),
        .collection(
            "workloads", \.workloads,
            "Only in the ledger interlock-workloads: who pays for the workloads that admitted changes have scaled up, and what is reserved for them.",
            .atomicItems),
        .collection(
            "leases", \.leases,
            "Only in the ledger interlock-workloads: the workloads that Interlock will end, is ending, or keeps stopped.",
            .atomicItems),
        .collection(
            "grants", \.grants,
            "Only in the ledger interlock-workloads: the grants whose time is not over, including revoked ones.",
            .atomicItems),
        .collection(
            "increases", \.increases,
            "Only in the ledger interlock-workloads: recent increases of pools and workloads that nobody approved.",
            .maximumItems(RecentIncrease.maximumKept), .atomicItems),
        .collection(
            "operations", \.operations,
            "Only in the ledger interlock-workloads: routine operations of the last hour that nobody approved.",
            .maximumItems(RecentOperation.maximumKept), .atomicItems),
        .collection(
            "teams", \.teams,
            "For a budget per team, and in the cluster-wide ledger: the team of each namespace that has an account."),
        .collection("alerts", \.alerts, "Alerts that Interlock sent.", .atomicItems),
        .collection(
            "closings", \.closings,
            "For a budget that charges for running nodes: when it closed its pools, or expects to.",
            .maximumItems(BudgetClosing.maximumKept), .atomicItems),
        .collection(
            "conditions", \.conditions, "Conditions: Ready, Stalled, Exhausted, Closing, PoolsClosed, PriceMissing.",
            .itemsByKey(["type"])),
    ]
}
