/// The rows of a CSV file that is too large for memory, as programs write it: with commas, in UTF-8.
struct CSVStream {
    /// Only the cells that a reader asks for become text.
    struct Row {
        fileprivate let bytes: [UInt8]
        /// The position after each cell.
        fileprivate let ends: [Int]

        var count: Int { ends.count }

        /// Without its outer quotes; empty if the row has no such cell.
        subscript(index: Int) -> String {
            guard ends.indices.contains(index) else { return "" }
            var cell = bytes[(index == 0 ? 0 : ends[index - 1] + 1)..<ends[index]]
            if cell.last == 0x0D { cell.removeLast() }
            if cell.count > 1, cell.first == 0x22 { cell = cell.dropFirst().dropLast() }
            return String(decoding: cell, as: UTF8.self)
        }
    }

    let input: ListInput

    /// Nil at the end.
    func next() throws -> Row? {
        var (ends, isQuoted, before) = ([Int](), false, 0)
        ends.reserveCapacity(128)
        let piece = try input.piece(isKept: true) { bytes, count in
            var index = 0
            while index < count {
                let byte = bytes[index]
                if byte == 0x22 {
                    isQuoted = !isQuoted
                } else if !isQuoted, byte == 0x2C || byte == 0x0A {
                    ends.append(before + index)
                    if byte == 0x0A { return index + 1 }
                }
                index += 1
            }
            before += count
            return nil
        }
        if piece.bytes.isEmpty { return nil }
        if isQuoted { throw ListFault("is truncated; download it again") }
        return Row(bytes: piece.bytes, ends: piece.isComplete ? ends : ends + [piece.bytes.count])
    }
}
