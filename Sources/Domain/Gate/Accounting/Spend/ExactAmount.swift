import InterlockAPI
import KubeCore

/// An amount in ticks. A tick is 1/3600 of a millionth, the smallest fraction that an hourly price multiplied by
/// seconds can produce. See `docs/contributing/decisions/0004`.
public struct ExactAmount: Sendable, Hashable, Comparable {
    /// Never negative.
    public private(set) var ticks: Int128

    /// The most that a status can store. Larger amounts are stored as this, which is above every limit.
    private static let most = Int128(1_000_000_000_000_000_000) * unit - 1
    private static let unit: Int128 = Balance.ticksPerMillionth

    init(ticks: Int128) {
        self.ticks = min(max(0, ticks), Self.most)
    }

    /// Zero for a negative balance.
    init(_ balance: Balance) { self.init(ticks: balance.ticks) }

    public static let zero = ExactAmount(ticks: 0)

    /// The cost of nodes with an hourly price over some seconds.
    public init(hourly: Money, count: Int = 1, seconds: Int64) {
        let rate = Int128(max(0, hourly.millionths)) * Int128(min(max(0, count), Int(Int32.max)))
        self.init(rate: rate, seconds: seconds)
    }

    /// - Parameter rate: millionths per hour.
    init(rate: Int128, seconds: Int64) {
        let product = max(0, rate).multipliedReportingOverflow(by: Int128(max(0, seconds)))
        self.init(ticks: product.overflow ? Self.most : product.partialValue)
    }

    public init(_ amount: SpentAmount) {
        self.init(
            ticks: Int128(amount.amount.millionths) * Self.unit + min(Int128(max(0, amount.remainder)), Self.unit - 1))
    }

    public static func + (left: ExactAmount, right: ExactAmount) -> ExactAmount {
        ExactAmount(ticks: left.ticks + right.ticks)
    }

    public static func += (left: inout ExactAmount, right: ExactAmount) { left = left + right }

    public static func < (left: ExactAmount, right: ExactAmount) -> Bool { left.ticks < right.ticks }

    /// Rounded up to a millionth, so that spending is never reported too low.
    public var money: Money { Money(millionths: Int64(clamping: (ticks + Self.unit - 1) / Self.unit)) }

    /// For a status.
    public func spent(since: Timestamp?) -> SpentAmount {
        var amount = SpentAmount()
        amount.amount = Money(millionths: Int64(clamping: ticks / Self.unit))
        amount.remainder = Int(ticks % Self.unit)
        amount.since = since
        return amount
    }
}
