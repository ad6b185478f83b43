import HTML
import InterlockAPI

/// Which changes of a task wait for which, from left to right.
struct ChangeGraph {
    let changes: [TaskChange]
    let steps: [StepStatus]

    private static let box: (width: Int, height: Int) = (150, 32)
    private static let gap: (width: Int, height: Int) = (48, 12)

    /// Empty if no change waits for another.
    var card: HTML {
        let waiting = changes.filter { !$0.dependsOn.isEmpty }
        guard !waiting.isEmpty else { return "" }
        let places = places
        var shapes: [HTML] = []
        for change in changes {
            guard let (x, y) = places[change.name] else { continue }
            for (startX, startY) in change.dependsOn.compactMap({ places[$0] }) {
                let (from, middle, end) = (startX + Self.box.width, Self.box.height / 2, y + Self.box.height / 2)
                let line =
                    "M\(from) \(startY + middle)C\(from + 24) \(startY + middle) \(x - 24) \(end) \(x) \(end)m-6 -4l6 4l-6 4"
                shapes.insert(HTML("path", ["d": line]), at: 0)
            }
            let tone = TaskProgress.tone(of: steps.first { $0.name == change.name }?.phase ?? .pending)
            let name = change.name.count > 20 ? change.name.prefix(19) + "…" : change.name[...]
            shapes.append(
                HTML(
                    "g", ["class": tone.style],
                    HTML(
                        "rect",
                        [
                            "x": "\(x)", "y": "\(y)", "width": "\(Self.box.width)", "height": "\(Self.box.height)",
                            "rx": "7",
                        ]),
                    HTML("text", ["x": "\(x + 10)", "y": "\(y + 20)"], HTML(String(name)))))
        }
        let words = waiting.map { "\($0.name) after \($0.dependsOn.joined(separator: " and "))" }.joined(
            separator: "; ")
        let width = (places.values.map(\.x).max() ?? 0) + Self.box.width + 1
        let height = (places.values.map(\.y).max() ?? 0) + Self.box.height + 1
        let picture = HTML(
            "svg", ["width": "\(width)", "height": "\(height)", "role": "img", "aria-label": words], shapes)
        return ConsoleParts.card(
            "Order of changes", id: "order",
            [
                HTML(
                    "div", ["class": "graph", "tabindex": "0", "role": "group", "aria-label": "Order of the changes"],
                    picture)
            ])
    }

    /// A change stands one column after the last that it waits for. The rounds are limited, because a spec can have a circle.
    private var places: [String: (x: Int, y: Int)] {
        var columns: [String: Int] = [:]
        for _ in changes {
            for change in changes {
                columns[change.name] = min(
                    changes.count, change.dependsOn.compactMap { columns[$0] }.max().map { $0 + 1 } ?? 0)
            }
        }
        var rows: [Int: Int] = [:]
        var places: [String: (x: Int, y: Int)] = [:]
        for change in changes {
            let column = columns[change.name] ?? 0
            let row = rows[column] ?? 0
            rows[column] = row + 1
            places[change.name] = (
                1 + column * (Self.box.width + Self.gap.width), 1 + row * (Self.box.height + Self.gap.height)
            )
        }
        return places
    }
}
