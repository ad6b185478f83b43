import InterlockAPI

/// The limits of a check's value.
struct CheckLimits: Sendable, Hashable {
    var lowest: Double?
    var highest: Double?
    private var baseline: Double?
    private let isExpression: Bool
    private var tolerated = ""
    private let comparison: String

    /// - Parameters:
    ///   - baseline: the value to compare with; nil if the check does not need it.
    ///   - comparison: what that value is of.
    init(_ check: Verification, baseline: Double?, _ comparison: String = "before the change") {
        self.comparison = comparison
        lowest = check.min.map(Double.init)
        highest = check.max.map(Double.init)
        isExpression = check.object != nil
        guard let tolerance = check.noWorseThan, let baseline else { return }
        self.baseline = baseline
        tolerated = "\(tolerance)"
        let room = abs(baseline) * tolerance.fraction + (check.slack.map(Double.init) ?? 0)
        switch check.better {
        case .lower: highest = min(highest ?? .infinity, baseline + room)
        case .higher: lowest = max(lowest ?? -.infinity, baseline - room)
        }
    }

    /// Why a value does not pass; nil if it does.
    func problem(with value: Double) -> String? {
        if isExpression { return value == 1 ? nil : "the expression is false" }
        let before =
            baseline.map { "; it was \(Self.text($0)) \(comparison), and may be at most \(tolerated) worse" } ?? ""
        if let highest, value > highest { return "\(Self.text(value)) is above \(Self.text(highest))\(before)" }
        if let lowest, value < lowest { return "\(Self.text(value)) is below \(Self.text(lowest))\(before)" }
        return nil
    }

    /// With six decimal places at most.
    static func text(_ value: Double) -> String {
        let rounded = (value * 1_000_000).rounded() / 1_000_000
        let number = rounded == 0 || !rounded.isFinite ? value : rounded
        return abs(number) < 1e15 && number == number.rounded() ? "\(Int64(number))" : "\(number)"
    }
}

extension Double {
    fileprivate init(_ number: FixedDecimal) { self = Double(number.millionths) / Double(FixedDecimal.scale) }
}
