import HTML

/// One large figure.
struct Tile {
    var label: String
    var value: String
    /// In small letters after the value.
    var unit: String?
    var note: String?
    var tone: Tone = .plain

    static func row(_ tiles: [Tile]) -> HTML { HTML("dl", ["class": "tiles"], tiles.map(\.html)) }

    private var html: HTML {
        HTML(
            "div", ["class": "tile \(tone.style)"], HTML("dt", [:], HTML(label)),
            HTML(
                "dd", ["class": "value", "data-fact": label], HTML(value),
                unit.map { HTML([" ", HTML("span", [:], HTML($0))]) } ?? ""),
            note.map { HTML("dd", ["class": "note"], HTML($0)) } ?? "")
    }
}
