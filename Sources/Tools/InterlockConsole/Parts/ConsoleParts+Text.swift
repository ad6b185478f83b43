import HTML

extension ConsoleParts {
    /// Text that a requester or an approver wrote, with its author. Interlock has not checked that it is true.
    ///
    /// - Parameter fact: what the text is, as in `Objective`.
    static func quotation(_ text: String, as fact: String, by author: String) -> HTML {
        guard !text.isEmpty else { return "" }
        return HTML(
            "figure", ["class": "quotation"], HTML("blockquote", ["data-fact": fact], HTML(text)),
            HTML("figcaption", [:], "\(fact) stated by ", HTML("strong", [:], HTML(author))))
    }

    /// The beginning of such a text, for a row that already names its author.
    static func quoted(_ text: String?) -> HTML {
        guard let text, !text.isEmpty else { return "" }
        return HTML("q", [:], excerpt(text))
    }

    /// The parts that are not empty, separated by dots.
    static func dotted(_ parts: [HTML]) -> HTML {
        HTML(Array(parts.filter { !$0.markup.isEmpty }.map { [$0] }.joined(separator: [" · "])))
    }

    /// A text in which each currency stays on the line of its amount.
    static func amounts(_ text: String) -> HTML {
        var parts: [HTML] = []
        var words = text.split(separator: " ", omittingEmptySubsequences: false)[...]
        while let word = words.popFirst() {
            if !parts.isEmpty { parts.append(" ") }
            if word.last?.isNumber == true, let unit = words.first, unit.prefix(while: \.isUppercase).count == 3 {
                parts.append(HTML("span", ["class": "amount"], "\(word) \(unit)"))
                words.removeFirst()
            } else {
                parts.append(HTML(String(word)))
            }
        }
        return HTML(parts)
    }
}
