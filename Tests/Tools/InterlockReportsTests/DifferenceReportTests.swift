import Differences
import JSON
import Testing

@testable import InterlockClient
@testable import InterlockReports

@Suite("A difference on a terminal")
struct DifferenceReportTests {
    private static func lines(_ before: JSONValue?, _ after: JSONValue, width: Int? = nil, isColoured: Bool = false)
        -> [String]
    {
        let terminal = Terminal(isColoured: isColoured, isInteractive: true, width: width) { _ in }
        return DifferenceReport(terminal: terminal)
            .lines(of: ChangeDifference(change: "c", before: before, after: after), indent: "")
    }

    @Test("without colour, the words that differ are pointed at")
    func pointers() {
        #expect(
            Self.lines(["p": "Refund 50 EUR\n"], ["p": "Refund 5000 EUR\n"]) == [
                "  p: |", "-   │ Refund 50 EUR", "             ^^", "+   │ Refund 5000 EUR", "             ^^^^",
            ])
    }

    @Test("with colour, they are reversed, and the lines keep their marks")
    func colour() {
        let lines = Self.lines(["p": "Refund 50 EUR\n"], ["p": "Refund 5000 EUR\n"], isColoured: true)
        #expect(lines.count == 3 && lines[2].hasPrefix("\u{1B}[32m+ ") && lines[2].contains("\u{1B}[32;7m5000"))
    }

    @Test("a long line wraps inside the terminal, and each of its rows has the mark and the bar")
    func wrapping() {
        let text = "echo " + String(repeating: "語 word ", count: 500) + "&& rm -r /data"
        let rows = Self.lines(nil, ["run": .string(text)], width: 60).dropFirst()
        #expect(rows.allSatisfy { $0.hasPrefix("+   │ ") && $0.count + $0.count { $0 == "語" } <= 60 })
        #expect(rows.map { $0.dropFirst(6).trimmingPrefix("↪ ") }.joined() == text)
    }

    @Test("equal documents say so, and a gap is never taken for that")
    func empty() {
        #expect(Self.lines(["a": 1], ["a": 1]) == ["no changes"])
        var difference = ChangeDifference(change: "c", lines: [], gap: "the task was edited")
        difference.isVerified = false
        let report = DifferenceReport(terminal: Terminal(isColoured: false, isInteractive: false) { _ in })
        #expect(report.lines(of: difference, indent: "") == ["! Not verified: the task was edited."])
    }
}
