import InterlockAPI

/// Amounts that are added only within a currency.
struct CurrencySums: Sendable, Hashable {
    private(set) var amounts: [String: Money] = [:]

    mutating func add(_ amount: Money, in currency: String) {
        amounts[currency] = amounts[currency, default: .zero] + amount
    }

    /// `12.00 EUR + 3.50 USD`; nil without amounts.
    var text: String? {
        guard !amounts.isEmpty else { return nil }
        return amounts.sorted { $0.key < $1.key }.map { "\($1.text) \($0)" }.joined(separator: " + ")
    }

    /// - Parameters:
    ///   - per: follows the currency, as `/h`.
    ///   - otherwise: the value without amounts.
    func tile(_ label: String, per: String = "", note: String?, otherwise: String = "unknown") -> Tile {
        guard amounts.count == 1, let only = amounts.first else {
            return Tile(
                label: label, value: text ?? otherwise, unit: text == nil || per.isEmpty ? nil : per, note: note)
        }
        return Tile(label: label, value: only.value.text, unit: only.key + per, note: note)
    }
}
