/// Amounts as people read them. JSON has the exact amounts.
extension FixedDecimal {
    /// With two decimals and separators: `1,234.50`.
    ///
    /// It is rounded away from zero, so that no cost looks smaller than it is, or like none. For an amount that is left, use
    /// `roundedDown.text`.
    package var text: String {
        let hundredths = millionths.magnitude / 10_000 + (millionths.magnitude % 10_000 == 0 ? 0 : 1)
        let fraction = hundredths % 100
        return (millionths < 0 ? "-" : "") + (hundredths / 100).groupedText + (fraction < 10 ? ".0" : ".")
            + "\(fraction)"
    }

    /// A difference: `+1,234.50`, `-3.00` or `0.00`.
    package var signedText: String { millionths > 0 ? "+" + text : text }

    /// The twelfth of a year, as the clouds count.
    package static let hoursPerMonth: Int = 730
}

extension BinaryInteger {
    /// With separators: `12,345`.
    package var groupedText: String {
        let digits = Array(String(magnitude))
        let grouped = digits.enumerated().map { $0 > 0 && (digits.count - $0) % 3 == 0 ? ",\($1)" : String($1) }
        return (self < 0 ? "-" : "") + grouped.joined()
    }
}
