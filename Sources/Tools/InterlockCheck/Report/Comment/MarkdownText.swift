import Text

/// Makes text from files safe for a comment on GitHub or GitLab.
///
/// Backslashes are not enough there: mentions, references, links and emoji are found after the Markdown is read, everywhere
/// but in code. So each word that is not plainly a word or a number becomes code.
enum MarkdownText {
    /// For the inside of a line.
    static func inline(_ text: String) -> String {
        var parts: [String] = []
        var code: [Substring.UnicodeScalarView] = []
        func endCode(with end: Substring.UnicodeScalarView? = nil) {
            guard !code.isEmpty else { return }
            parts.append(span(code.map(String.init).joined(separator: " ")) + (end.map(String.init) ?? ""))
            code = []
        }
        for word in TerminalText.line(text)[...].unicodeScalars.split(separator: " ") {
            let core = withoutEnd(word, of: ".,;:)")
            if isPlain(core.first == "(" ? core.dropFirst() : core) {
                endCode()
                parts.append(String(word))
                continue
            }
            let body = withoutEnd(word, of: word.contains("(") ? ".,;:" : ".,;:)")
            code.append(body.isEmpty ? word : body)
            if !body.isEmpty, body.endIndex < word.endIndex { endCode(with: word[body.endIndex...]) }
        }
        endCode()
        return parts.joined(separator: " ")
    }

    /// For a cell of a table. Parsers disagree on escaped bars, and one that ends a cell would end its code, too.
    static func cell(_ text: String) -> String { inline(text.replacingScalars { $0 == "|" ? "¦" : nil }) }

    /// The whole text as code.
    static func code(_ text: String) -> String { span(TerminalText.line(text)) }

    /// A block of code that no line can end.
    static func block(_ lines: [String], language: String) -> String {
        let text = lines.map { TerminalText.line($0) }.joined(separator: "\n")
        let fence = String(repeating: "`", count: max(3, longestTicks(in: text) + 1))
        return "\(fence)\(language)\n\(text)\n\(fence)"
    }

    private static func span(_ text: String) -> String {
        let ticks = longestTicks(in: text)
        let (fence, space) = (String(repeating: "`", count: ticks + 1), ticks > 0 || text.isEmpty ? " " : "")
        return fence + space + text + space + fence
    }

    private static func longestTicks(in text: String) -> Int {
        text.utf8.split { $0 != UInt8(ascii: "`") }.map(\.count).max() ?? 0
    }

    private static func withoutEnd(_ word: Substring.UnicodeScalarView, of signs: String) -> Substring.UnicodeScalarView
    {
        var word = word
        while let last = word.last, signs.unicodeScalars.contains(last) { word = word.dropLast() }
        return word
    }

    private static func isPlain(_ word: Substring.UnicodeScalarView) -> Bool {
        func isDigit(_ scalar: Unicode.Scalar) -> Bool { ("0"..."9").contains(scalar) }
        guard let first = word.first else { return false }
        if word.count == 1, first == "→" || first == "×" { return true }
        // It would become a link to a commit.
        if word.count >= 7, word.allSatisfy(\.properties.isASCIIHexDigit) { return false }
        let number = withoutEnd(first == "+" || first == "-" ? word.dropFirst() : word, of: "%")
        if number.first.map(isDigit) == true, number.allSatisfy({ isDigit($0) || $0 == "." || $0 == "," }) {
            return true
        }
        // Trackers link names such as GH-12 and OPS-7.
        let parts = word.split(separator: "-")
        let isReference = zip(parts, parts.dropFirst()).contains { name, number in
            number.allSatisfy(isDigit)
                && (name.contains(where: \.properties.isUppercase) || name.elementsEqual("gh".unicodeScalars))
        }
        return !isReference && first != "-"
            && word.allSatisfy { $0.properties.isAlphabetic || isDigit($0) || $0 == "-" || $0 == "'" }
    }
}
