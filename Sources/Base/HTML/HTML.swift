import Text

/// A part of a web page. Texts are escaped, so what somebody else wrote stays text.
///
/// Only this module writes markup: names of elements and attributes are in the program, and no input can choose them.
public struct HTML: Sendable, Hashable, ExpressibleByStringInterpolation {
    public let markup: String

    private init(markup: String) { self.markup = markup }

    /// Each run of hidden scalars is a `mark` element. No text can make one, so the reader can tell it from a text that
    /// only looks like `<U+202E>`.
    public init(_ text: String) {
        var shown = ""
        var hidden = ""
        var markup = ""
        func write() {
            markup += MarkupText.entities(in: shown)
            if !hidden.isEmpty { markup += Self.markStart + MarkupText.entities(in: hidden) + "</mark>" }
            shown = ""
            hidden = ""
        }
        for piece in VisibleText.pieces(of: text) {
            switch piece {
            case .hidden(let scalar): hidden += VisibleText.mark(for: scalar)
            case .visible(let scalar), .layout(let scalar):
                if !hidden.isEmpty { write() }
                shown.unicodeScalars.append(scalar)
            }
        }
        write()
        self.markup = markup
    }

    public init(stringLiteral text: String) { self.init(text) }

    public init(_ parts: [HTML]) { markup = parts.map(\.markup).joined() }

    private static let markStart = #"<mark dir="ltr" title="Invisible characters">"#
    private static let withoutEnd: Set = ["br", "img", "input", "link", "meta"]
    private static let addresses: Set = ["action", "href", "src"]

    /// An element. An attribute with nil is left out, and one with an empty text has only its name.
    public init(
        _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?> = [:], _ content: HTML...
    ) {
        self.init(name, attributes, content)
    }

    public init(_ name: StaticString, _ attributes: KeyValuePairs<StaticString, String?> = [:], _ content: [HTML]) {
        var text = "<\(name)"
        for (key, value) in attributes {
            guard let value else { continue }
            text += " \(key)"
            if value.isEmpty { continue }
            let isRefused = Self.addresses.contains("\(key)") && !WebAddress.isHarmless(value)
            text += "=\"\(isRefused ? "#" : MarkupText.escaped(value))\""
        }
        text += ">"
        if !Self.withoutEnd.contains("\(name)") { text += content.map(\.markup).joined() + "</\(name)>" }
        markup = text
    }

    /// The title of a page, which can have no elements.
    public static func title(_ text: String) -> HTML { HTML("title", [:], HTML(markup: MarkupText.escaped(text))) }

    /// A whole page.
    public static func document(_ head: [HTML], _ body: [HTML]) -> String {
        "<!doctype html>\n" + HTML("html", ["lang": "en"], HTML("head", [:], head), HTML("body", [:], body)).markup
    }
}
