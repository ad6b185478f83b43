import InterlockClient
import InterlockReports

/// A report in the form of compiler messages.
package struct CheckText {
    let terminal: Terminal
    /// By name, for excerpts.
    let texts: [String: SourceText]
    /// Longer lines are cut around the position.
    private static let maximumLine = 160

    package init(terminal: Terminal, texts: [SourceText]) {
        self.terminal = terminal
        self.texts = Dictionary(texts.map { ($0.name, $0) }) { first, _ in first }
    }

    package func lines(of report: CheckReport) -> [String] {
        let hasCost = report.comparison == .base && report.answer != .invalid
        let cost = hasCost ? [printable("\(report.costTitle): \(CheckCost(report.changes).text).")] : []
        let digests = report.changes.compactMap { change in
            change.reviewDigest.map { "Review digest of \(printable(change.title)): \($0)" }
        }
        return report.findings.flatMap(lines) + digests + cost + [summary(of: report)]
    }

    private func summary(of report: CheckReport) -> String {
        let style: Terminal.Style =
            switch report.answer {
            case .allowed: .green
            case .approvalNeeded: .yellow
            case .denied, .invalid: .red
            }
        return terminal.styled(report.summary, style, .bold) + "."
    }

    package func lines(of finding: CheckFinding) -> [String] {
        let place = terminal.styled(printable(finding.place.description), .bold)
        let word = terminal.styled(finding.word + ":", Self.style(of: finding.level), .bold)
        let message = printable(finding.fullMessage)
        let rule = terminal.styled("[\(printable(finding.rule))]", .dim)
        return ["\(place): \(word) \(message) \(rule)"] + excerpt(of: finding)
    }

    /// The line of the finding, with a caret below the position.
    private func excerpt(of finding: CheckFinding) -> [String] {
        guard let number = finding.place.line, let column = finding.place.column,
            let text = texts[finding.place.source], !Self.mayHoldSecrets(text, finding)
        else { return [] }
        let start = column > Self.maximumLine ? column - 40 : 1
        guard let shown = text.characters(ofLine: number, from: start, count: Self.maximumLine),
            let rest = text.characters(ofLine: number, from: column, count: Self.maximumLine)
        else { return [] }
        let label = String(repeating: " ", count: max(0, 5 - String(number).count)) + String(number)
        let width = Self.width(of: rest[...])
        // A tab counts as one character in both lines, and a mark as many as it has.
        func marked(_ part: ArraySlice<Unicode.Scalar>) -> String { printable(String(String.UnicodeScalarView(part))) }
        let value = marked(rest.prefix(min(width, Self.maximumLine)))
        let caret = "^" + String(repeating: "~", count: max(0, value.unicodeScalars.count - 1))
        let indent = marked(shown.prefix(column - start)).unicodeScalars.count
        return [
            terminal.styled("\(label) | ", .dim) + marked(shown[...]),
            terminal.styled("      | ", .dim) + String(repeating: " ", count: indent)
                + terminal.styled(caret, Self.style(of: finding.level)),
        ]
    }

    /// The length of the value or key.
    private static func width(of rest: ArraySlice<Unicode.Scalar>) -> Int {
        guard let first = rest.first else { return 1 }
        if first == "\"" || first == "'" {
            guard let end = rest.dropFirst().firstIndex(of: first) else { return rest.count }
            return end - rest.startIndex + 1
        }
        return max(1, rest.prefix { !" \t,:]}#".unicodeScalars.contains($0) }.count)
    }

    /// Invalid YAML has no known kind. If it may be a Secret, its lines are not shown.
    private static func mayHoldSecrets(_ text: SourceText, _ finding: CheckFinding) -> Bool {
        guard finding.verdict == nil, finding.rule == "manifest/syntax" else { return false }
        let word = Array("secret".utf8)
        return text.bytes.indices.dropLast(word.count - 1).contains { start in
            zip(text.bytes[start...], word).allSatisfy { $0 | 0x20 == $1 }
        }
    }

    private static func style(of level: CheckFinding.Level) -> Terminal.Style {
        switch level {
        case .invalid, .denied: .red
        case .approval, .warning: .yellow
        case .note: .cyan
        }
    }
}
