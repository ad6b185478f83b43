import InterlockAPI
import KubeCore

/// What is left of one amount of a budget after a request.
public struct BudgetOutlook: Sendable, Hashable {
    /// What the amount limits.
    public enum Window: String, Sendable, Hashable {
        case task = "Task"
        case hour = "Hour"
        case day = "Day"
        case month = "Month"
    }

    public var policy: String
    public var window: Window
    public var currency: String
    /// The namespace, agent or task that has the amount; nil if it is for all matching pools.
    public var of: String?
    public var limit: Money
    /// What was spent in the day or month; nil for a rate, or where it is not known.
    public var spent: Money?
    /// What is admitted or reserved without the request: per hour, or until the day or month ends.
    public var committed: Money?
    /// Negative where the request exceeds the amount; nil if it is not known.
    public var left: Money?
    /// The permanent cost in a whole day or month, where that exceeds the amount.
    public var lasting: Money?
    /// For a budget with `charge: Running`, the highest hourly cost of autoscaled pools above their minimum sizes after
    /// the request. This cost is not reserved, and is paid from the remaining budget.
    public var unreservedHourly: Money?
    /// The end of the day or month for which that budget has closed these pools.
    public var closedUntil: Timestamp?
    /// Why an amount is not known.
    public var problem: String?

    init(policy: String, _ window: Window, _ budget: Budget, limit: Money) {
        self.policy = policy
        self.window = window
        self.limit = limit
        currency = budget.currency
    }

    /// The budget's field that has the amount.
    public var field: String {
        switch window {
        case .task: "maxPerTask"
        case .hour: "maxHourly"
        case .day: "maxDaily"
        case .month: "maxMonthly"
        }
    }
}
