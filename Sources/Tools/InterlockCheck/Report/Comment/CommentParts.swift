import InterlockAPI
import Text

/// The parts of a comment in reading order. If they are too many, the least important stay out, and the comment says so.
struct CommentParts {
    /// What a part is, the most important first.
    enum Rank: Int, CaseIterable {
        case frame, error, firstRow, details, firstLine, row, line, difference
    }

    private struct Part {
        var rank: Rank
        /// With the line breaks before it.
        var text: String
        /// It makes no sense without this part.
        var parent: Int?
    }

    private var parts: [Part] = []

    /// What the sentence on missing parts needs at most.
    private static let noticeBytes = 300

    /// Adds a block, or with `isNextLine` a line of the block before it.
    ///
    /// - Parameter parent: a part that was added earlier and is at least as important.
    @discardableResult
    mutating func add(_ text: String, as rank: Rank, below parent: Int? = nil, isNextLine: Bool = false) -> Int {
        parts.append(Part(rank: rank, text: (isNextLine ? "\n" : "\n\n") + text, parent: parent))
        return parts.count - 1
    }

    /// - Parameters:
    ///   - head: comes first, in any case.
    ///   - limit: in bytes, which are never fewer than the characters that services count; nil for none.
    func text(after head: String, limit: Int?) -> String {
        let whole = head + parts.map(\.text).joined()
        // A line break follows.
        guard let limit, whole.utf8.count >= limit else { return whole }
        var room = limit - head.utf8.count - Self.noticeBytes
        var isShown = [Bool](repeating: false, count: parts.count)
        for rank in Rank.allCases {
            for (index, part) in parts.enumerated() where part.rank == rank {
                guard part.text.utf8.count <= room, part.parent.map({ isShown[$0] }) ?? true else { continue }
                room -= part.text.utf8.count
                isShown[index] = true
            }
        }
        let missing = parts.indices.filter { !isShown[$0] }.map { parts[$0].rank }
        let shown = parts.indices.filter { isShown[$0] }.map { parts[$0].text }
        return head + Self.notice(missing: missing, limit: limit) + shown.joined()
    }

    private static func notice(missing: [Rank], limit: Int) -> String {
        func words(_ ranks: [Rank], _ one: String, _ many: String) -> String? {
            let count = missing.count(where: ranks.contains)
            return count == 0 ? nil : "\(count.groupedText) \(count == 1 ? one : many)"
        }
        let list = [
            words([.error], "error", "errors"), words([.firstRow, .row], "table row", "table rows"),
            words([.details], "change's details", "changes' details"),
            words([.firstLine, .line], "other line", "other lines"),
            words([.difference], "difference", "differences"),
        ].compactMap(\.self)
        return """
            \n\n> ⚠️ **This comment is truncated.** To stay within \(limit.groupedText) bytes, it omits \
            \(list.joined(separator: ", ")). The verdict and the cost above include all changes. `--comment-size 0` \
            prints the full comment.
            """
    }
}
