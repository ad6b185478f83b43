import HTML
import InterlockAPI

/// Amounts side by side in one bar. It is SVG, because the content policy allows no style in a page.
struct Bar {
    struct Part {
        var amount: Double
        var tone: Tone = .info
        var isFaint: Bool = false
        /// For the legend.
        var name: String = ""

        fileprivate var style: String { tone.style + (isFaint ? " faint" : "") }
    }

    /// The bar in words.
    var label: String
    var parts: [Part]
    /// What the whole width stands for, unless the parts are more.
    var total: Double
    /// Lines across the bar, such as a limit.
    var marks: [Double] = []

    var html: HTML {
        let whole = max(total, parts.reduce(0) { $0 + max(0, $1.amount) })
        func percent(_ amount: Double) -> String {
            let share = amount / whole
            return "\(share.isFinite ? (min(1, max(0, share)) * 1000).rounded() / 10 : 0)%"
        }
        var start = 0.0
        var shapes: [HTML] = []
        for part in parts where part.amount > 0 {
            shapes.append(
                HTML(
                    "rect", ["class": part.style, "x": percent(start), "width": percent(part.amount), "height": "100%"])
            )
            start += part.amount
        }
        shapes += marks.map { HTML("line", ["x1": percent($0), "x2": percent($0), "y2": "100%"]) }
        return HTML("svg", ["class": "bar", "role": "img", "aria-label": label], shapes)
    }

    var legend: HTML {
        HTML(
            "ul", ["class": "legend"],
            parts.filter { !$0.name.isEmpty }.map { HTML("li", ["class": $0.style], HTML($0.name)) })
    }
}

extension FixedDecimal {
    /// For the length of a bar, which need not be exact.
    var share: Double { Double(millionths) / Double(Self.scale) }
}
