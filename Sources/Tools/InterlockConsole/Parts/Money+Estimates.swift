import InterlockAPI

extension Money {
    /// Below this amount, cents are a noticeable part of an estimate.
    private static let leastWithoutCents: UInt64 = 100_000_000

    /// A forecast or a total, without the cents that would suggest a false precision: `225,800`, but `12.50`.
    var estimateText: String { wholeText(.toNearestOrAwayFromZero) }

    /// `+287,094`.
    var signedEstimateText: String { (self > .zero ? "+" : "") + estimateText }

    /// An upper bound, which rounding must not lower.
    var upperBoundText: String { wholeText(.up) }

    /// The rest of a budget, which rounding must not raise.
    var remainderText: String { roundedDown.wholeText(.down) }

    /// A configured limit, which is exact: `8,000`, but `8,000.50`.
    var limitText: String { millionths.isMultiple(of: 1_000_000) ? estimateText : text }

    private func wholeText(_ rule: FloatingPointRoundingRule) -> String {
        millionths.magnitude < Self.leastWithoutCents ? text : Int64(share.rounded(rule)).groupedText
    }
}
