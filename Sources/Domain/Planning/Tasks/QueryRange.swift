/// How far a PromQL query looks back. After a change, values from before it have an effect for this long.
package enum QueryRange {
    /// Also applies to queries without a range, because the latest sample may be older than the change.
    package static let minimum = Duration.seconds(60)

    /// The longest range, plus those of subqueries and offsets, which look back from within it.
    package static func lookback(of query: String) -> Duration {
        var (longest, added) = (Int64(0), Int64(0))
        var rest = Substring(withoutTexts(query))
        while let start = rest.firstIndex(where: { $0 == "[" || $0 == "o" }) {
            let isRange = rest[start] == "["
            rest = rest[start...]
            if isRange {
                let content = rest.dropFirst().prefix { $0 != "]" }
                let parts = content.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
                let seconds = parts.first.flatMap { self.seconds($0) } ?? 0
                if parts.count == 1 { longest = max(longest, seconds) } else { added = add(added, seconds) }
                rest = rest.dropFirst(content.count + 1)
            } else if rest.hasPrefix("offset") {
                rest = rest.dropFirst(6)
                added = add(added, seconds(rest.drop(while: \.isWhitespace).prefix { $0.isLetter || $0.isNumber }) ?? 0)
            } else {
                // The rest of this name, such as `foo_offset`, is no keyword.
                rest = rest.drop { $0.isLetter || $0.isNumber || $0 == "_" || $0 == ":" }
            }
        }
        return max(minimum, .seconds(add(longest, added)))
    }

    private static func add(_ left: Int64, _ right: Int64) -> Int64 { min(left + right, 366 * 86_400) }

    /// Texts and comments may contain brackets.
    private static func withoutTexts(_ query: String) -> String {
        var result = ""
        var quote: Unicode.Scalar?
        var isEscaped = false
        var isComment = false
        for character in query.unicodeScalars {
            if isComment {
                isComment = character != "\n" && character != "\r"
            } else if let open = quote {
                if isEscaped {
                    isEscaped = false
                } else if character == "\\", open != "`" {
                    isEscaped = true
                } else if character == open {
                    quote = nil
                }
            } else if "\"'`".unicodeScalars.contains(character) {
                quote = character
            } else if character == "#" {
                isComment = true
            } else {
                result.unicodeScalars.append(character)
            }
        }
        return result
    }

    private static let units: [Substring: Int64] = [
        "ms": 0, "s": 1, "m": 60, "h": 3_600, "d": 86_400, "w": 604_800, "y": 31_536_000,
    ]

    /// A duration of Prometheus, such as `1h30m`; nil if it is none.
    private static func seconds(_ text: Substring) -> Int64? {
        var rest = text.drop(while: \.isWhitespace)
        var sum: Int64 = 0
        while let first = rest.first, first.isNumber {
            let digits = rest.prefix(while: \.isNumber)
            rest = rest.dropFirst(digits.count)
            let unit = rest.prefix(while: \.isLetter)
            rest = rest.dropFirst(unit.count)
            guard digits.count <= 9, let number = Int64(digits), let length = units[unit] else { return nil }
            sum = add(sum, min(number, 366 * 86_400) * length)
        }
        return sum
    }
}
