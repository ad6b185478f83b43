import InterlockAPI
import InterlockClient
import Text

/// Numbers and lists as all forms of a scan write them.
enum ScanText {
    static let unknown: String = "?"

    /// `1,200 nodes`.
    static func count(_ count: Int, _ noun: String) -> String { "\(count.groupedText) \(noun)\(count == 1 ? "" : "s")" }

    /// Whole units for a month at this hourly cost.
    static func month(_ hourly: Money) -> String {
        (((hourly * Money.hoursPerMonth) + Money(millionths: Money.scale / 2)).millionths / Money.scale).groupedText
    }

    /// For a column: `12.50`, `≥ 12.50` or `?`.
    static func cell(_ amount: Amount) -> String {
        amount.isWhole ? amount.known.text : amount.known == .zero ? unknown : "≥ \(amount.known.text)"
    }

    /// For a column: `0.25`, `≥ 3` or `?`.
    static func cell(_ share: GPUShare) -> String {
        share.isCounted ? gpus(share) : share.parts == 0 ? unknown : "≥ \(gpus(share))"
    }

    /// `3`, `0.25`.
    static func gpus(_ share: GPUShare) -> String {
        let hundredths = Int((share.gpus * 100).rounded())
        guard hundredths % 100 != 0 else { return (hundredths / 100).groupedText }
        let fraction = NumberText.padded(hundredths % 100, width: 2)
        return "\((hundredths / 100).groupedText).\(fraction.hasSuffix("0") ? String(fraction.dropLast()) : fraction)"
    }

    /// `a, b, c and 2 more`.
    static func list(_ names: [String], most: Int = 4) -> String {
        let rest = names.count > most ? " and \(names.count - most) more" : ""
        return names.prefix(most).map { printable($0, limit: 253) }.joined(separator: ", ") + rest
    }

    /// Lines of at most `width` characters, unless one word is longer. All but the first begin with `indent`.
    static func wrapped(_ text: String, width: Int, first: String = "", indent: String = "  ") -> [String] {
        var lines: [String] = []
        var line = first
        var isEmpty = true
        for word in printable(text).split(separator: " ") {
            if !isEmpty, line.count + 1 + word.count > width {
                lines.append(line)
                (line, isEmpty) = (indent, true)
            }
            line += (isEmpty ? "" : " ") + word
            isEmpty = false
        }
        return lines + [line]
    }
}
