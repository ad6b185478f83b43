import InterlockClient

/// Lines with a label at the left. Their text is made safe, is never cut, and wraps at the edge of a terminal.
struct Facts {
    let terminal: Terminal
    var labelWidth: Int = 10

    /// The label stands before the first text only.
    func lines(_ name: String, _ texts: [String], style: Terminal.Style? = nil) -> [String] {
        texts.filter { !$0.isEmpty }.enumerated().flatMap { index, text in
            terminal.wrapped(text, indent: 2 + labelWidth).enumerated().map { row, line in
                label(index == 0 && row == 0 ? name : "") + (style.map { terminal.styled(line, $0) } ?? line)
            }
        }
    }

    func lines(_ name: String, _ text: String?, style: Terminal.Style? = nil) -> [String] {
        lines(name, text.map { [$0] } ?? [], style: style)
    }

    /// A line that does not wrap, so that it can be copied.
    func unbroken(_ name: String, _ text: String) -> String { label(name) + printable(text) }

    func command(_ name: String, _ arguments: String) -> String { unbroken(name, Invocation.command(arguments)) }

    private func label(_ name: String) -> String {
        "  " + (name.isEmpty ? "" : terminal.styled(name, .dim))
            + String(repeating: " ", count: max(1, labelWidth - name.count))
    }
}

extension Terminal {
    /// The whole text, made safe, in lines that fit behind `indent` columns.
    ///
    /// Even a long word is broken. If the terminal broke it, a text could put what looks like a fact at the margin.
    func wrapped(_ text: String, indent: Int) -> [String] {
        let text = printable(text, limit: .max)
        guard let width else { return [text] }
        let room = max(20, width - indent)
        var (lines, rest) = ([String](), text[...])
        repeat {
            var (end, used) = (rest.startIndex, 0)
            while end < rest.endIndex,
                end == rest.startIndex || used + DifferenceReport.width(of: String(rest[end])) <= room
            {
                used += DifferenceReport.width(of: String(rest[end]))
                end = rest.index(after: end)
            }
            let space = end == rest.endIndex ? nil : rest[...end].lastIndex(of: " ")
            lines.append(String(rest[..<(space ?? end)]))
            rest = rest[(space.map(rest.index(after:)) ?? end)...]
        } while !rest.isEmpty
        return lines
    }

    /// The same with the indentation.
    package func paragraph(_ text: String, indent: Int = 0, style: Style? = nil) -> [String] {
        wrapped(text, indent: indent).map { line in
            String(repeating: " ", count: indent) + (style.map { styled(line, $0) } ?? line)
        }
    }
}

extension [[String]] {
    /// With an empty line between the parts that have any.
    var paragraphs: [String] { [String](filter { !$0.isEmpty }.joined(separator: [""])) }
}
