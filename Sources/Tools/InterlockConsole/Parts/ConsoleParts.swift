import HTML
import InterlockAPI

/// Parts that several pages have.
enum ConsoleParts {
    /// - Parameters:
    ///   - id: lets a link, and the script that keeps the page current, find it.
    ///   - aside: stands beside the title.
    static func card(_ title: String, id: String? = nil, aside: HTML = "", _ content: [HTML]) -> HTML {
        let header = HTML("header", [:], HTML("h2", [:], HTML(title)), HTML("div", [:], aside))
        return HTML("section", ["class": "card", "id": id], [header] + content)
    }

    /// Side by side where there is room.
    static func columns(_ parts: [HTML]) -> HTML { HTML("div", ["class": "columns"], parts) }

    static func inline(_ parts: [HTML]) -> HTML { HTML("div", ["class": "inline"], parts) }

    /// A line, and a smaller one below it.
    static func lines(_ first: HTML, _ second: HTML, style: String? = nil) -> HTML {
        HTML(
            "div", ["class": "lines" + (style.map { " \($0)" } ?? "")], HTML("div", [:], first),
            second.markup.isEmpty ? "" : HTML("div", [:], second))
    }

    /// One text below the other.
    static func rows(_ texts: [String]) -> HTML { list(texts, style: "rows") }

    /// Short texts side by side, each in a box.
    static func values(_ texts: [String]) -> HTML { list(texts, style: "values") }

    private static func list(_ texts: [String], style: String) -> HTML {
        texts.isEmpty ? "" : HTML("ul", ["class": style], texts.map { HTML("li", [:], HTML($0)) })
    }

    static func quiet(_ text: String) -> HTML { HTML("p", ["class": "quiet small"], HTML(text)) }

    /// The beginning of a text, for a list whose rows lead to the whole. It keeps the page small, whatever an agent wrote.
    static func excerpt(_ text: String) -> HTML {
        let beginning = text.unicodeScalars.prefix(160)
        return HTML(String(beginning) + (beginning.endIndex < text.endIndex ? "…" : ""))
    }

    static func link(_ text: String, to address: String) -> HTML { HTML("a", ["href": address], HTML(text)) }

    static func badge(_ text: String, _ tone: Tone) -> HTML {
        HTML("span", ["class": "badge \(tone.style)"], HTML(text))
    }

    /// Facts without a value are left out.
    static func facts(_ facts: [(name: String, value: HTML?)]) -> HTML {
        HTML(
            "dl", ["class": "facts"],
            facts.flatMap { name, value in value.map { [HTML("dt", [:], HTML(name)), HTML("dd", [:], $0)] } ?? [] })
    }

    static func notice(_ tone: Tone, _ content: HTML...) -> HTML {
        let icon: Icon = tone == .good ? .check : tone == .wait || tone == .danger ? .warning : .information
        return HTML(
            "div", ["class": "notice \(tone.style)"], icon.html, HTML("div", [:], content.map { HTML("div", [:], $0) }))
    }

    /// In place of a list that was read, and has nothing.
    static func empty(_ title: String, _ advice: String) -> HTML {
        HTML("div", ["class": "card empty"], HTML("strong", [:], HTML(title)), HTML("p", [:], HTML(advice)))
    }

    /// A rule, a step or a check, as an item of a list with the class `results`.
    static func result(_ tone: Tone, title: String, state: String, _ content: [HTML]) -> HTML {
        let heading = inline([HTML("h3", [:], HTML(title)), badge(state, tone)])
        return HTML("li", ["class": tone.style], Icon(ofResult: tone).html, HTML("div", [:], [heading] + content))
    }

    /// Closed until the reader opens it.
    static func more(_ title: String, _ content: [HTML]) -> HTML {
        HTML("details", ["class": "more"], [HTML("summary", [:], HTML(title))] + content)
    }

    /// Links that choose one view of a page.
    static func tabs(_ label: String, _ tabs: [Tab]) -> HTML {
        let items = tabs.map { tab in
            HTML(
                "li", [:],
                HTML(
                    "a", ["href": tab.address.text, "aria-current": tab.isCurrent ? "true" : nil], HTML(tab.title),
                    tab.count.map { HTML([" ", HTML("span", [:], HTML($0.groupedText))]) } ?? ""))
        }
        return HTML("nav", ["class": "tabs", "aria-label": label], HTML("ul", [:], items))
    }

    struct Tab {
        var title: String
        var count: Int?
        var address: PageAddress
        var isCurrent: Bool
    }
}
