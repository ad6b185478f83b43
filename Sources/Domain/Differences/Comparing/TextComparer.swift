/// Compares texts by line, and the lines that differ by word. It compares bytes, because Swift finds texts equal that are not.
struct TextComparer {
    typealias Bytes = ArraySlice<UInt8>

    struct Line {
        var mark: ChangeDifference.Line.Mark
        var bytes: Bytes
        /// For each byte, whether it is in a word that differs; empty if no word stands out.
        var differs: [Bool] = []
        /// Whether the other version has a line that looks the same, and is made of other characters.
        var hasDouble: Bool = false
    }

    private var aligner: Aligner = Aligner()

    /// Without the break at the end of the text.
    static func lines(of text: String) -> [Bytes] {
        let lines = Array(text.utf8).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        return text.utf8.last == UInt8(ascii: "\n") ? lines.dropLast() : lines
    }

    mutating func compare(_ old: [Bytes], _ new: [Bytes]) -> [Line] {
        var lines: [Line] = []
        for run in aligner.runs(from: old, to: new) {
            if run.isSame {
                lines += old[run.before].map { Line(mark: .same, bytes: $0) }
            } else {
                lines += replacing(Array(old[run.before]), with: Array(new[run.after]))
            }
        }
        return lines
    }

    /// All lines are compared together, so that a word that moves to the next line is no change.
    mutating func replacing(_ old: [Bytes], with new: [Bytes]) -> [Line] {
        guard !old.isEmpty, !new.isEmpty else {
            return old.map { Line(mark: .removed, bytes: $0) } + new.map { Line(mark: .added, bytes: $0) }
        }
        let (oldWords, newWords) = (old.map(Self.words), new.map(Self.words))
        let runs = aligner.runs(from: Array(oldWords.joined()), to: Array(newWords.joined()))
        func lines(
            _ texts: [Bytes], _ words: [[Bytes]], _ mark: ChangeDifference.Line.Mark,
            _ side: KeyPath<Aligner.Run, Range<Int>>, other: [Bytes]
        ) -> [Line] {
            var rest = runs.flatMap { repeatElement(!$0.isSame, count: $0[keyPath: side].count) }[...]
            let (looks, exact) = (Set(other.map { String(decoding: $0, as: UTF8.self) }), Set(other))
            return zip(texts, words).map { bytes, words in
                defer { rest = rest.dropFirst(words.count) }
                return Line(
                    mark: mark, bytes: bytes, differs: Self.flags(of: words, Array(rest.prefix(words.count))),
                    hasDouble: looks.contains(String(decoding: bytes, as: UTF8.self)) && !exact.contains(bytes))
            }
        }
        return lines(old, oldWords, .removed, \.before, other: new) + lines(new, newWords, .added, \.after, other: old)
    }

    /// Empty if most of the line differs: to point at all of it helps nobody.
    private static func flags(of words: [Bytes], _ differs: [Bool]) -> [Bool] {
        var flags: [Bool] = []
        var (all, changed) = (0, 0)
        for (index, word) in words.enumerated() {
            let isSpace = word.first == UInt8(ascii: " ")
            let isBetween =
                word == [0x20] && index > 0 && index + 1 < words.count && differs[index - 1] && differs[index + 1]
            flags += repeatElement(differs[index] || isBetween, count: word.count)
            if !isSpace { (all, changed) = (all + word.count, changed + (differs[index] ? word.count : 0)) }
        }
        return changed * 10 > all * 7 ? [] : flags
    }

    private enum Class { case letters, spaces, single }

    /// Runs of letters and digits, runs of spaces, and each other character. Chinese and Japanese have no spaces, so each of their
    /// characters is a word.
    private static func words(of line: Bytes) -> [Bytes] {
        var words: [Bytes] = []
        var start = line.startIndex
        var current: Class?
        for index in line.indices where !UTF8.isContinuation(line[index]) {
            let next: Class =
                switch line[index] {
                case 0x20: .spaces
                case 0x30...0x39, 0x41...0x5A, 0x61...0x7A, 0xC2...0xE1: .letters
                default: .single
                }
            if let current, current != next || next == .single {
                words.append(line[start..<index])
                start = index
            }
            current = next
        }
        return line.isEmpty ? [] : words + [line[start...]]
    }
}
