import JSON

/// Writes a comparison as lines of YAML.
struct LineWriter {
    typealias Line = ChangeDifference.Line
    typealias Piece = ChangeDifference.Piece

    /// Where a value stands.
    private struct Place {
        var depth: Int
        /// What its first line begins with: `- `, `name: `, or both.
        var label: [Piece] = []
        /// The depth of what is inside it.
        var inner: Int
        var remark: String?
        var isDefault: Bool = false
        /// Whether it is a part of a command that changes. A command is read as a whole.
        var isCommand: Bool = false
    }

    /// Two values up to this length share a line. In bytes.
    private static let longestShared = 24
    /// A longer text with spaces gets lines of its own.
    private static let longestInline = 60

    private var lines: [Line] = []
    /// Unchanged lines that are shown however far they are from a change.
    private var pinned: Set<Int> = []
    private var texts: TextComparer = TextComparer()

    static func lines(of comparisons: [Comparison]) -> [Line] {
        var writer = LineWriter()
        for comparison in comparisons { writer.write(comparison, at: Place(depth: 0, inner: 0)) }
        return Folding.folded(writer.lines, keeping: writer.pinned)
    }

    private mutating func write(_ comparison: Comparison, at place: Place) {
        var place = place
        place.remark = comparison.remark ?? place.remark
        place.isDefault = place.isDefault || comparison.isDefault
        switch comparison.content {
        case .note(let text):
            lines.append(Line(mark: .changed, depth: place.depth, pieces: [Piece(text: "(\(text))", kind: .remark)]))
        case .leaf(let before, let after): write(from: before, to: after, at: place)
        case .members(let members): write(members, comparison.mark, at: place)
        case .items(let items):
            if !place.label.isEmpty { add(comparison.mark, [], at: place) }
            let isCommand = place.isCommand && items.contains { $0.mark != .same }
            for item in items {
                let at = Place(
                    depth: place.inner, label: [Piece(text: "- ")], inner: place.inner + 1, isDefault: place.isDefault,
                    isCommand: isCommand)
                if isCommand { pinned.insert(lines.count) }
                write(item, at: at)
            }
        }
    }

    private mutating func write(_ members: [Comparison.Member], _ mark: Line.Mark, at place: Place) {
        // The dash of an element shares a line with its first member, unless only one version has that member.
        let sharesLine = place.label == [Piece(text: "- ")] && members.first?.value.mark == mark
        if !place.label.isEmpty, !sharesLine { add(mark, [], at: place) }
        for (index, member) in members.enumerated() {
            let key = ShownText.pieces(of: ShownText.inline(.string(member.key)), member.value.mark)
            var at = Place(
                depth: place.inner, label: key + [Piece(text: ": ")], inner: place.inner + 1,
                isDefault: place.isDefault,
                isCommand: member.key == "command" || member.key == "args")
            if index == 0, sharesLine {
                (at.depth, at.label, at.remark) = (place.depth, place.label + at.label, place.remark)
            }
            write(member.value, at: at)
        }
    }

    private mutating func write(from before: Comparison.Value?, to after: Comparison.Value?, at place: Place) {
        guard let before, let after, before != after else {
            guard let value = before ?? after else { return }
            return write(value, before == nil ? .added : after == nil ? .removed : .same, at: place)
        }
        let isText = Self.isText(before) || Self.isText(after)
        if isText, let old = before.wholeText, let new = after.wholeText {
            let (left, right) = (Self.header(of: old), Self.header(of: new))
            if left == right {
                add(.same, [Piece(text: left)], at: place)
            } else {
                let note = "the last line \(right == "|" ? "gains" : "loses") its line break"
                var place = place
                place.remark = place.remark.map { "\($0); \(note)" } ?? note
                add(.changed, Self.both([Piece(text: left)], [Piece(text: right)]), at: place)
            }
            return add(texts.compare(TextComparer.lines(of: old), TextComparer.lines(of: new)), at: place)
        }
        let (old, new) = (Self.bytes(of: before), Self.bytes(of: after))
        guard !isText, old.count <= Self.longestShared || before.remark == nil else {
            write(before, .removed, at: place)
            return write(after, .added, at: place)
        }
        let isShared = max(old.count, new.count) <= Self.longestShared
        let shown = zip(texts.replacing([old], with: [new]), [before, after]).map { line, value in
            var line = line
            if isShared { line.differs = line.bytes.map { _ in true } }
            return ShownText.pieces(of: line) + value.remarkPieces
        }
        if isShared {
            add(.changed, Self.both(shown[0], shown[1]), at: place)
        } else {
            add(.removed, shown[0], at: place)
            add(.added, shown[1], at: place)
        }
    }

    private mutating func write(_ value: Comparison.Value, _ mark: Line.Mark, at place: Place) {
        guard Self.isText(value), let text = value.wholeText else {
            let line = TextComparer.Line(mark: mark, bytes: Self.bytes(of: value))
            return add(mark, ShownText.pieces(of: line) + value.remarkPieces, at: place)
        }
        add(mark, [Piece(text: Self.header(of: text))], at: place)
        add(TextComparer.lines(of: text).map { TextComparer.Line(mark: mark, bytes: $0) }, at: place)
    }

    private mutating func add(_ mark: Line.Mark, _ value: [Piece], at place: Place) {
        var pieces = place.label
        if value.isEmpty, let last = pieces.indices.last { pieces[last].text.removeLast() }
        pieces += value + (place.remark.map { [Piece(text: " (\($0))", kind: .remark)] } ?? [])
        lines.append(Line(mark: mark, depth: place.depth, pieces: pieces, fold: place.isDefault ? .defaults : nil))
    }

    private mutating func add(_ text: [TextComparer.Line], at place: Place) {
        let depth = max(place.inner, place.depth + 1)
        lines += text.map { Line(mark: $0.mark, depth: depth, isText: true, pieces: ShownText.pieces(of: $0)) }
    }

    private static func both(_ before: [Piece], _ after: [Piece]) -> [Piece] {
        before.map { Piece(text: $0.text, kind: $0.kind, side: .before) } + [Piece(text: " → ", kind: .arrow)]
            + after.map { Piece(text: $0.text, kind: $0.kind, side: .after) }
    }

    private static func bytes(of value: Comparison.Value) -> TextComparer.Bytes {
        Array((value.json.map(ShownText.inline) ?? "").utf8)[...]
    }

    private static func isText(_ value: Comparison.Value) -> Bool {
        guard let bytes = value.wholeText?.utf8 else { return false }
        return bytes.contains(UInt8(ascii: "\n")) || (bytes.count > longestInline && bytes.contains(UInt8(ascii: " ")))
    }

    private static func header(of text: String) -> String { text.utf8.last == UInt8(ascii: "\n") ? "|" : "|-" }
}

extension Comparison.Value {
    fileprivate var wholeText: String? { remark == nil ? json?.stringValue : nil }

    fileprivate var remarkPieces: [ChangeDifference.Piece] {
        remark.map { [ChangeDifference.Piece(text: (json == nil ? "(" : " (") + $0 + ")", kind: .remark)] } ?? []
    }
}
