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
            HTML("dd", ["class": "value", "data-fact": label], figure),
            note.map { HTML("dd", ["class": "note"], ConsoleParts.amounts($0)) } ?? "")
    }

    /// The unit stays on the line of the value, unless that is a sum of several currencies.
    private var figure: HTML {
        guard let unit else { return ConsoleParts.amounts(value) }
        return HTML(
            "span", ["class": value.contains(" ") ? nil : "amount"], ConsoleParts.amounts(value), " ",
            HTML("span", ["class": "unit"], HTML(unit)))
    }
}
