import CEL
import InterlockAPI
import JSON
import KubeCore

/// The values `cost` and `budget` in expressions.
enum RuleCost {
    static func value(_ estimate: CostEstimate, window: DurationString) -> Value {
        Value([
            "currency": .string(estimate.currency ?? ""), "hourlyBefore": .double(number(estimate.hourlyBefore)),
            "hourlyAfter": .double(number(estimate.hourlyAfter)), "hourlyDelta": .double(number(estimate.hourlyDelta)),
            "worstCase": .double(estimate.worstCase(over: window).map(number) ?? .infinity),
        ])
    }

    /// The nearest double: 98.32 in a policy then equals 98.32 in a PriceBook.
    static func number(_ amount: Money) -> Double { Double(amount.millionths) / Double(Money.scale) }
}
