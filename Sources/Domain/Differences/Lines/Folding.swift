/// Chooses the unchanged lines that tell a reader where a change is: its neighbours, and the keys above it.
enum Folding {
    /// How many neighbours stay on each side.
    private static let reach = 2
    /// Fewer lines are not worth the line that would stand for them.
    private static let fewest = 3
    private static let fewestDefaults: Int = 2

    static func folded(_ lines: [ChangeDifference.Line], keeping pinned: Set<Int>) -> [ChangeDifference.Line] {
        var isShown = lines.indices.map { lines[$0].mark != .same || pinned.contains($0) }
        for index in lines.indices where lines[index].mark != .same {
            let near = max(0, index - reach)..<min(lines.count, index + reach + 1)
            for other in near where !isShown[other] && lines[other].depth == lines[index].depth {
                isShown[other] = true
            }
        }
        // From the end: the next line that is less deep than a shown one has its key.
        var depth = 0
        for index in lines.indices.reversed() where isShown[index] || lines[index].depth < depth {
            isShown[index] = true
            depth = lines[index].depth
        }
        var folded = lines
        for index in lines.indices where !isShown[index] { folded[index].fold = .unchanged }
        var start = 0
        while start < folded.count {
            let end = folded[start...].firstIndex { $0.fold != folded[start].fold } ?? folded.count
            if end - start < (folded[start].fold == .defaults ? fewestDefaults : fewest) {
                for index in start..<end { folded[index].fold = nil }
            }
            start = end
        }
        return folded
    }
}
