import HTML
import InterlockAPI

/// Horizontal bars on one scale. Only the bars are SVG, so that the texts wrap and can be searched.
struct BarChart {
    /// Its raw value is a class of the style sheet.
    enum Shade: String {
        case used, free, room
        /// Reaches the edge, whatever its value.
        case endless
    }

    struct Row {
        var label: String
        var detail: String
        var segments: [(shade: Shade, value: Double)]
        var figure: String
        var isAlarming: Bool = false
    }

    var title: String
    var subtitle: String
    var legend: [(shade: Shade, text: String)] = []
    var rows: [Row]

    /// The tables of the page have the rest.
    private static let mostRows: Int = 10

    var html: HTML {
        guard !rows.isEmpty else { return HTML([]) }
        let shown = rows.prefix(Self.mostRows)
        let isEndless = shown.contains { $0.segments.contains { $0.shade == .endless } }
        // A bar without an end must be the longest.
        let longest = (shown.map { $0.segments.reduce(0) { $0 + $1.value } }.max() ?? 0) * (isEndless ? 1.15 : 1)
        let keys = legend.filter { entry in shown.contains { $0.segments.contains { $0.shade == entry.shade } } }.map {
            HTML("span", [:], HTML("i", ["class": $0.shade.rawValue]), HTML($0.text))
        }
        let rest = rows.count > shown.count ? ", the first \(shown.count) of \(rows.count.groupedText)" : ""
        return HTML(
            "section", ["class": "card"], HTML("h2", [:], HTML(title)),
            HTML("p", ["class": "legend"], [HTML("span", ["class": "unit"], HTML(subtitle + rest))] + keys),
            HTML("div", ["class": "chart"], shown.map { html(of: $0, longest: longest) }))
    }

    private func html(of row: Row, longest: Double) -> HTML {
        var start = 0.0
        var bars: [HTML] = []
        for (shade, value) in row.segments where value > 0 || shade == .endless {
            let width = shade == .endless ? 100 - start : max(0.4, value / longest * 100)
            bars.append(
                HTML(
                    "rect",
                    ["class": shade.rawValue, "x": Self.percent(start), "width": Self.percent(width), "height": "100%"])
            )
            start += width
        }
        return HTML([
            HTML("div", ["class": "label"], HTML("b", [:], HTML(row.label)), HTML("small", [:], HTML(row.detail))),
            HTML("svg", ["role": "img", "aria-label": "\(row.label): \(row.figure)"], bars),
            HTML("div", ["class": row.isAlarming ? "figure bad" : "figure"], HTML(row.figure)),
        ])
    }

    private static func percent(_ value: Double) -> String { "\((min(max(0, value), 100) * 100).rounded() / 100)%" }

    /// The stripes of endless bars. A page needs them once.
    static var definitions: HTML {
        let pattern = HTML(
            "pattern",
            [
                "id": "stripes", "width": "8", "height": "8", "patternUnits": "userSpaceOnUse",
                "patternTransform": "rotate(45)",
            ],
            HTML("rect", ["class": "stripe", "width": "3", "height": "8"]))
        return HTML("svg", ["class": "definitions", "aria-hidden": "true"], HTML("defs", [:], pattern))
    }
}
