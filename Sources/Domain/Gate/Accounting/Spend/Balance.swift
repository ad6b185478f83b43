import InterlockAPI
import KubeCore

/// An exact amount of money that can be negative, such as what is left of a budget.
package struct Balance: Sendable, Hashable, Comparable, AdditiveArithmetic {
    /// Amounts are stored in ticks of 1/3600 of a millionth, so that an hourly price multiplied by any number of
    /// seconds is exact. See `docs/contributing/decisions/0004`.
    static let ticksPerMillionth: Int128 = 3_600

    let ticks: Int128

    init(ticks: Int128) { self.ticks = ticks }

    package init(_ amount: Money) { ticks = Int128(amount.millionths) * Self.ticksPerMillionth }
    package init(_ amount: ExactAmount) { ticks = amount.ticks }

    package static let zero = Balance(ticks: 0)

    package static func + (left: Balance, right: Balance) -> Balance { Balance(ticks: left.ticks + right.ticks) }
    package static func - (left: Balance, right: Balance) -> Balance { Balance(ticks: left.ticks - right.ticks) }
    package static func * (left: Balance, factor: Int) -> Balance { Balance(ticks: left.ticks * Int128(factor)) }
    package static func < (left: Balance, right: Balance) -> Bool { left.ticks < right.ticks }

    /// Never more than the exact amount, so that what is left is not reported too high.
    var money: Money {
        let (quotient, remainder) = ticks.quotientAndRemainder(dividingBy: Self.ticksPerMillionth)
        return Money(clamping: remainder < 0 ? quotient - 1 : quotient)
    }

    /// In whole units of the currency, for metrics.
    package var units: Double { Double(ticks) / (Double(Self.ticksPerMillionth) * Double(FixedDecimal.scale)) }
}

/// Money per hour, without the upper limit of `Money`.
struct HourlyRate: Sendable, Hashable, Comparable {
    let millionths: Int128

    static let zero = HourlyRate(millionths: 0)

    static func < (left: HourlyRate, right: HourlyRate) -> Bool { left.millionths < right.millionths }

    /// Nothing for a negative time.
    func cost(overSeconds seconds: Int64) -> Balance { Balance(ticks: millionths * Int128(max(0, seconds))) }

    var money: Money { Money(clamping: millionths) }
}
