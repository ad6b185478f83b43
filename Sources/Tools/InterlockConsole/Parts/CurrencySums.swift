import InterlockAPI

/// Amounts that are added only within a currency.
struct CurrencySums: Sendable, Hashable {
    private(set) var amounts: [String: Money] = [:]

    mutating func add(_ amount: Money, in currency: String) {
        amounts[currency] = amounts[currency, default: .zero] + amount
    }

    /// `12.00 EUR + 3,500 USD`, rounded as an estimate; nil without amounts.
    var text: String? { joined(\.estimateText) }

    private func joined(_ format: (Money) -> String) -> String? {
        guard !amounts.isEmpty else { return nil }
        return amounts.sorted { $0.key < $1.key }.map { "\(format($1)) \($0)" }.joined(separator: " + ")
    }

    /// - Parameters:
    ///   - per: follows the currency, as `/h`. A rate keeps its cents.
    ///   - otherwise: the value without amounts.
    func tile(_ label: String, per: String = "", note: String?, otherwise: String = "unknown") -> Tile {
        func format(_ amount: Money) -> String { per.isEmpty ? amount.estimateText : amount.text }
        guard amounts.count == 1, let only = amounts.first else {
            return Tile(
                label: label, value: joined(format) ?? otherwise, unit: text == nil || per.isEmpty ? nil : per,
                note: note)
        }
        return Tile(label: label, value: format(only.value), unit: only.key + per, note: note)
    }
}
