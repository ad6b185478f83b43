import InterlockAPI
import KubeCore

/// An exact amount of money that can be negative, such as what is left of a budget.
package struct Balance: Sendable, Hashable, Comparable, AdditiveArithmetic {
    /// Amounts are stored in units of 1/3600 of a millionth, so that an hourly price multiplied by any number of
    /// seconds is exact. See `docs/decisions/0008`.
    static let partsPerMillionth: Int128 = 3_600

    let parts: Int128

    init(parts: Int128) { self.parts = parts }

    package init(_ amount: Money) { parts = Int128(amount.millionths) * Self.partsPerMillionth }
    package init(_ amount: ExactAmount) { parts = amount.parts }

    package static let zero = Balance(parts: 0)

    package static func + (left: Balance, right: Balance) -> Balance { Balance(parts: left.parts + right.parts) }
    package static func - (left: Balance, right: Balance) -> Balance { Balance(parts: left.parts - right.parts) }
    package static func * (left: Balance, factor: Int) -> Balance { Balance(parts: left.parts * Int128(factor)) }
    package static func < (left: Balance, right: Balance) -> Bool { left.parts < right.parts }

    /// Never more than the exact amount, so that what is left is not reported too high.
    var money: Money {
        let (quotient, remainder) = parts.quotientAndRemainder(dividingBy: Self.partsPerMillionth)
        return Money(clamping: remainder < 0 ? quotient - 1 : quotient)
    }

    /// In whole units of the currency, for metrics.
    package var units: Double { Double(parts) / (Double(Self.partsPerMillionth) * Double(FixedDecimal.scale)) }
}

/// Money per hour, without the upper limit of `Money`.
struct HourlyRate: Sendable, Hashable, Comparable {
    let millionths: Int128

    static let zero = HourlyRate(millionths: 0)

    static func < (left: HourlyRate, right: HourlyRate) -> Bool { left.millionths < right.millionths }

    /// Nothing for a negative time.
    func cost(overSeconds seconds: Int64) -> Balance { Balance(parts: millionths * Int128(max(0, seconds))) }

    var money: Money { Money(clamping: millionths) }
}
