/// Breaks a line that is wider than the terminal between words, and aligns the rest below its last column.
///
/// Commands, long words and quoted source lines stay whole, because users copy them.
struct LineWrap {
    let width: Int

    /// A narrower column is harder to read than a line that the terminal breaks.
    private static let narrowest: Int = 30
    private static let programs: Set<Substring> = ["interlock", "kubectl", "helm", "export", "ssh-keygen"]

    /// - Parameter line: already escaped, so that it has no sequences other than styles.
    func lines(of line: String) -> [String] {
        guard line.utf8.count > width, Self.columns(of: line) > width, !line.contains(" | ") else { return [line] }
        let words: [String] = Self.words(of: line)
        // An empty word is a second space: indentation, or the gap before a column.
        let first: Int = words.lastIndex(of: "").map { $0 + 1 } ?? 0
        guard first < words.count else { return [line] }
        let lead: String = words[..<first].map { $0 + " " }.joined()
        let indent: Int = Self.columns(of: lead) + (lead.allSatisfy { $0 == " " } ? 2 : 0)
        guard width - indent >= Self.narrowest else { return [line] }
        var lines: [String] = []
        var current: String = lead + words[first]
        for word in words.dropFirst(first + 1) {
            // A word that fits on no line gains nothing from a new one.
            let (used, needed): (Int, Int) = (Self.columns(of: current), Self.columns(of: word))
            if used + 1 + needed <= width || (indent + needed > width && used < width / 2) {
                current += " " + word
            } else {
                lines.append(current)
                current = String(repeating: " ", count: indent) + word
            }
        }
        return lines + [current]
    }

    /// A command counts as one word, up to the end of its clause.
    private static func words(of line: String) -> [String] {
        var words: [String] = []
        var isInCommand: Bool = false
        var quote: Character?
        for word in line.split(separator: " ", omittingEmptySubsequences: false) {
            if isInCommand { words[words.count - 1] += " " + word } else { words.append(String(word)) }
            let text: String = unstyled(word)
            guard isInCommand else {
                isInCommand = programs.contains(text.drop { "`('".contains($0) })
                continue
            }
            for mark in text where mark == "\"" || mark == "'" {
                if quote == nil { quote = mark } else if quote == mark { quote = nil }
            }
            let endsClause: Bool = text.last.map { ";,.`".contains($0) } == true && text.contains { $0 != "." }
            if quote == nil, endsClause { isInCommand = false }
        }
        return words
    }

    private static func columns(of text: String) -> Int { DifferenceReport.width(of: unstyled(text[...])) }

    private static func unstyled(_ text: Substring) -> String {
        let parts: [Substring.UnicodeScalarView] = text.unicodeScalars.split(
            separator: "\u{1B}", omittingEmptySubsequences: false)
        return parts.enumerated().map { index, part in
            String(Substring(index == 0 ? part : part.drop { $0 != "m" }.dropFirst()))
        }.joined()
    }
}
