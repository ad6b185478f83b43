import InterlockAPI

/// The axis of a chart's values, from zero to a round number.
struct ChartScale: Sendable, Hashable {
    let ticks: [Double]

    /// - Parameter isWhole: for counts, which have no ticks between whole numbers.
    init(reaching most: Double, isWhole: Bool = false) {
        let most = most.isFinite && most > 0 ? min(most, 1e15) : 1
        var unit = isWhole ? 1 : 0.01
        while unit * 10 * 5 < most { unit *= 10 }
        let step = [unit, unit * 2, unit * 5].first { $0 * 5 >= most } ?? unit * 10
        ticks = (0...Int((most / step).rounded(.up))).map { Double($0) * step }
    }

    /// From 0 at the top of the chart to 1 at its bottom.
    func depth(of value: Double) -> Double { 1 - min(1, max(0, value / (ticks.last ?? 1))) }

    /// `0.5`, `800`, `12k`, `1.5M`.
    static func text(of tick: Double) -> String {
        let units: [(size: Double, sign: String)] = [(1e12, "T"), (1e9, "B"), (1e6, "M"), (1e3, "k")]
        let unit = units.first { tick >= $0.size } ?? (1, "")
        let number = (tick / unit.size * 100).rounded() / 100
        return (Int(exactly: number)?.groupedText ?? "\(number)") + unit.sign
    }
}
