import InterlockAPI

extension ChangeDifference {
    /// Lines that follow each other, and are shown or folded together.
    package struct Section: Sendable {
        package var fold: Line.Fold?
        package var lines: ArraySlice<Line>

        /// What stands for the lines while they are folded: `12 unchanged lines`.
        package var title: String {
            let count = lines.count.groupedText
            return fold == .defaults ? "\(count) fields with harmless defaults" : "\(count) unchanged lines"
        }

        /// The title at the depth of the lines. It has no bar, so no text can imitate it.
        package var placeholder: String { String(repeating: "  ", count: lines.first?.depth ?? 0) + "… " + title }
    }

    package var sections: [Section] {
        var sections: [Section] = []
        var rest = lines[...]
        while let first = rest.first {
            let run = rest.prefix { $0.fold == first.fold }
            sections.append(Section(fold: first.fold, lines: run))
            rest = rest[run.endIndex...]
        }
        return sections
    }

    /// The gap as it is shown; nil if there is none.
    package var gapText: String? { gap.map { (isVerified ? "Not shown: " : "Not verified: ") + $0 + "." } }

    /// As a unified difference, for models and for Markdown's `diff` blocks. Each line begins with `+`, `-`, a space, `~` for
    /// a remark, or `!` for the gap. Only unchanged lines and harmless defaults are left out.
    package var unifiedLines: [String] {
        let shown = sections.flatMap { section -> [String] in
            guard section.fold == nil else { return ["  " + section.placeholder] }
            return section.lines.flatMap(\.sides).map { "\($0.mark.sign) \($0.margin)\($0.text)" }
        }
        return (hasChanges ? shown : gap == nil ? ["  no changes"] : []) + (gapText.map { ["! " + $0] } ?? [])
    }
}

extension ChangeDifference.Line {
    /// Without the margin.
    package var text: String { pieces.map(\.text).joined() }

    /// The indentation, and the bar of a text.
    package var margin: String { String(repeating: "  ", count: depth) + (isText ? "│ " : "") }

    /// A changed line as a removed and an added one; any other as it is.
    package var sides: [Self] {
        guard mark == .changed, pieces.contains(where: { $0.kind == .arrow }) else { return [self] }
        return [(Mark.removed, ChangeDifference.Piece.Side.after), (.added, .before)].map { mark, other in
            var line = self
            line.mark = mark
            line.pieces.removeAll { $0.kind == .arrow || $0.side == other }
            return line
        }
    }
}

extension ChangeDifference.Line.Mark {
    package var sign: String {
        switch self {
        case .same: " "
        case .added: "+"
        case .removed: "-"
        case .changed: "~"
        }
    }
}
