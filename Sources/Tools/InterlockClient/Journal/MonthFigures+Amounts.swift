import InterlockAPI

extension MonthFigures {
    /// The spent money of each row, one amount for each currency.
    package func amounts(in rows: [CostStatement.Row]) -> [String: [String: Money]] {
        var sums: [String: [String: Money]] = [:]
        for row in rows {
            for name in [owner(of: row.name), total.name] {
                let earlier = sums[name]?[row.currency] ?? .zero
                sums[name, default: [:]][row.currency] = earlier + row.spent
            }
        }
        return sums
    }
}
