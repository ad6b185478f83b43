import Differences
import InterlockClient

/// A difference as lines of a report.
///
/// It wraps long lines itself. If the terminal did, a text could put what looks like a line of the difference at the margin.
package struct DifferenceReport {
    private typealias Line = ChangeDifference.Line
    private typealias Piece = ChangeDifference.Piece

    /// For a pipe, and for very wide terminals.
    private static let widest = 120
    private static let narrowest = 20

    private let terminal: Terminal

    package init(terminal: Terminal) {
        self.terminal = terminal
    }

    package func lines(of difference: ChangeDifference, indent: String) -> [String] {
        let width = min(terminal.width ?? Self.widest, Self.widest) - indent.count
        var rows: [String] = []
        for section in difference.hasChanges ? difference.sections : [] {
            if section.fold != nil {
                rows.append(terminal.styled("  " + section.placeholder, .dim))
            } else {
                rows += section.lines.flatMap { self.rows(of: $0, width: width) }
            }
        }
        if let gap = difference.gapText {
            rows += Self.wrapped([Piece(text: printable(gap))], room: max(Self.narrowest, width - 2)).map { row in
                terminal.styled("! " + row.map(\.text).joined(), difference.isVerified ? .yellow : .red, .bold)
            }
        }
        return (rows.isEmpty ? ["no changes"] : rows).map { indent + $0 }
    }

    private func rows(of line: Line, width: Int) -> [String] {
        let margin = Self.margin(of: line, width: width)
        let room = max(Self.narrowest, width - margin.count - 4)
        return Self.wrapped(line.pieces, room: room).enumerated().flatMap { number, pieces in
            let start = number == 0 ? margin : margin + "↪ "
            let row = styled(line.mark.sign + " " + start, line) + pieces.map { styled($0, in: line) }.joined()
            guard !terminal.isColoured, line.mark != .changed, let last = pieces.lastIndex(where: { $0.side != nil })
            else {
                return [row]
            }
            let pointers = pieces[...last].map {
                String(repeating: $0.side == nil ? " " : "^", count: Self.width(of: $0.text))
            }
            return [row, String(repeating: " ", count: start.count + 2) + pointers.joined()]
        }
    }

    /// Very deep lines begin further left, so that they still fit.
    private static func margin(of line: Line, width: Int) -> String {
        String(line.margin.suffix(max(2, width - narrowest - 4)))
    }

    private func styled(_ text: String, _ line: Line) -> String {
        Self.style(of: line).map { terminal.styled(text, $0) } ?? text
    }

    private func styled(_ piece: Piece, in line: Line) -> String {
        guard piece.kind != .remark else { return terminal.styled(piece.text, .dim) }
        guard let side = piece.side else { return line.mark == .changed ? piece.text : styled(piece.text, line) }
        return terminal.styled(piece.text, side == .before ? .red : .green, line.mark == .changed ? .bold : .reversed)
    }

    private static func style(of line: Line) -> Terminal.Style? {
        switch line.mark {
        case .same: nil
        case .added: .green
        case .removed: .red
        case .changed: .yellow
        }
    }

    /// Breaks after a space where the second half of a row has one.
    private static func wrapped(_ pieces: [Piece], room: Int) -> [[Piece]] {
        guard pieces.reduce(0, { $0 + $1.text.utf8.count }) > room else { return [pieces] }
        let cells = pieces.indices.flatMap { index in
            pieces[index].text.unicodeScalars.map { (scalar: $0, piece: index) }
        }
        var rows: [[Piece]] = []
        var start = 0
        while start < cells.count {
            var (end, used) = (start, 0)
            while end < cells.count, used + width(of: cells[end].scalar) <= room {
                used += width(of: cells[end].scalar)
                end += 1
            }
            if end < cells.count, let space = cells[(start + end) / 2..<end].lastIndex(where: { $0.scalar == " " }) {
                end = space + 1
            }
            var row: [Piece] = []
            for index in start..<end {
                if index == start || cells[index].piece != cells[index - 1].piece {
                    row.append(pieces[cells[index].piece])
                    row[row.count - 1].text = ""
                }
                row[row.count - 1].text.unicodeScalars.append(cells[index].scalar)
            }
            rows.append(row)
            start = end
        }
        return rows
    }

    static func width(of text: String) -> Int { text.unicodeScalars.reduce(0) { $0 + width(of: $1) } }

    /// In columns. Where terminals disagree, the larger number.
    private static func width(of scalar: Unicode.Scalar) -> Int {
        guard !scalar.isASCII else { return 1 }
        // This selector makes the symbol before it wide.
        if scalar == "\u{FE0F}" { return 1 }
        let properties = scalar.properties
        if [.nonspacingMark, .enclosingMark, .format].contains(properties.generalCategory) { return 0 }
        let isWide =
            scalar.value >= 0x2E80 || (0x1100...0x115F).contains(scalar.value) || properties.isEmojiPresentation
        return isWide || scalar == "\u{2329}" || scalar == "\u{232A}" ? 2 : 1
    }
}
