import HTML

/// Axes and shapes as SVG. Places are percentages, so the chart takes any width and its texts keep their size.
struct Chart {
    /// `x` runs from 0 at the left to 1 at the right.
    typealias Point = (x: Double, value: Double)

    /// The chart in words.
    let label: String
    let scale: ChartScale
    /// Texts below the chart.
    let marks: [(x: Double, text: String)]
    private var shapes: [HTML] = []

    init(_ label: String, scale: ChartScale, marks: [(x: Double, text: String)]) {
        self.label = label
        self.scale = scale
        self.marks = marks
    }

    mutating func addBox(x: Double, width: Double, values: ClosedRange<Double>, style: String, tip: String) {
        let (top, bottom) = (scale.depth(of: values.upperBound), scale.depth(of: values.lowerBound))
        shapes.append(
            HTML(
                "rect",
                [
                    "class": style, "x": Self.percent(x), "y": Self.percent(top), "width": Self.percent(width),
                    "height": Self.percent(bottom - top),
                ], HTML.title(tip)))
    }

    /// A path has no percentages, so it is drawn in a square that is stretched over the chart.
    mutating func addLine(_ points: [Point], style: String, isFilled: Bool = false) {
        guard let first = points.first, let last = points.last else { return }
        func text(_ points: [Point]) -> String {
            points.map { "\(Self.hundredths($0.x)),\(Self.hundredths(scale.depth(of: $0.value)))" }
                .joined(separator: " ")
        }
        let area = HTML("polygon", ["points": text([(first.x, 0)] + points + [(last.x, 0)])])
        shapes.append(
            HTML(
                "svg", ["class": style, "viewBox": "0 0 100 100", "preserveAspectRatio": "none"], isFilled ? area : "",
                HTML("polyline", ["points": text(points)])))
    }

    mutating func addDot(at point: Point, style: String, tip: String) {
        let y = Self.percent(scale.depth(of: point.value))
        shapes.append(
            HTML("circle", ["class": style, "cx": Self.percent(point.x), "cy": y, "r": "4"], HTML.title(tip)))
    }

    /// A line across the chart with its name, such as a budget.
    mutating func addLimit(_ value: Double, name: String, tone: Tone) {
        let y = Self.percent(scale.depth(of: value))
        shapes.append(
            HTML(
                "g", ["class": "limit \(tone.style)"], HTML("line", ["x2": "100%", "y1": y, "y2": y]),
                HTML("text", ["x": "6", "y": y, "dy": "-5"], HTML(name))))
    }

    var html: HTML {
        let grid = scale.ticks.flatMap { tick in
            let y = Self.percent(scale.depth(of: tick))
            return [
                HTML("line", ["x2": "100%", "y1": y, "y2": y]),
                HTML("text", ["class": "tick", "x": "-8", "y": y, "dy": "4"], HTML(ChartScale.text(of: tick))),
            ]
        }
        let below = marks.map { HTML("text", ["x": Self.percent($0.x), "y": "100%", "dy": "18"], HTML($0.text)) }
        return HTML(
            "div", ["class": "chart"],
            HTML("svg", ["role": "img", "aria-label": label], [HTML("g", ["class": "axes"], grid + below)] + shapes))
    }

    static func legend(_ entries: [(name: String, style: String)]) -> HTML {
        HTML("ul", ["class": "legend"], entries.map { HTML("li", ["class": $0.style], HTML($0.name)) })
    }

    private static func hundredths(_ share: Double) -> Double {
        share.isFinite ? (min(1, max(0, share)) * 10_000).rounded() / 100 : 0
    }

    private static func percent(_ share: Double) -> String { "\(hundredths(share))%" }
}
