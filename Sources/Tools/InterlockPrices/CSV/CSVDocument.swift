/// A table as in RFC 4180, also with other separators.
struct CSVDocument {
    struct Row: Hashable {
        /// The first line of the row, from 1.
        var line: Int
        var cells: [String]
    }

    /// A syntax error, with its line.
    struct SyntaxError: Error, Hashable {
        var line: Int
        var message: String
    }

    static let maximumRows = 10_000
    static let maximumCells = 64

    /// Empty rows are left out.
    let rows: [Row]

    /// - Parameters:
    ///   - text: in UTF-8, with line feeds.
    ///   - line: the first line to read, from 1.
    init(_ text: [UInt8], separator: UInt8, from line: Int) throws(SyntaxError) {
        var reader = CSVReader(text, separator, from: line)
        rows = try reader.rows()
    }
}

private struct CSVReader {
    private let bytes: [UInt8]
    private let separator: UInt8
    private var position = 0
    private var line = 1

    init(_ bytes: [UInt8], _ separator: UInt8, from first: Int) {
        self.bytes = bytes
        self.separator = separator
        while line < first, position < bytes.count {
            if bytes[position] == UInt8(ascii: "\n") { line += 1 }
            position += 1
        }
    }

    mutating func rows() throws(CSVDocument.SyntaxError) -> [CSVDocument.Row] {
        var rows: [CSVDocument.Row] = []
        while position < bytes.count {
            let start = line
            let cells = try row()
            if cells.allSatisfy({ $0.withoutEdges.isEmpty }) { continue }
            guard rows.count < CSVDocument.maximumRows else {
                throw CSVDocument.SyntaxError(
                    line: start, message: "there are more than \(CSVDocument.maximumRows) rows; split the list")
            }
            rows.append(CSVDocument.Row(line: start, cells: cells))
        }
        return rows
    }

    private mutating func row() throws(CSVDocument.SyntaxError) -> [String] {
        var cells = [try cell()]
        while position < bytes.count, bytes[position] == separator {
            position += 1
            guard cells.count < CSVDocument.maximumCells else {
                throw CSVDocument.SyntaxError(
                    line: line, message: "there are more than \(CSVDocument.maximumCells) cells")
            }
            cells.append(try cell())
        }
        position += 1
        line += 1
        return cells
    }

    /// Whether the cell ends here.
    private var isAtEnd: Bool {
        position >= bytes.count || bytes[position] == separator || bytes[position] == UInt8(ascii: "\n")
    }

    private mutating func skipBlanks() {
        while !isAtEnd, bytes[position] == UInt8(ascii: " ") || bytes[position] == UInt8(ascii: "\t") { position += 1 }
    }

    private mutating func cell() throws(CSVDocument.SyntaxError) -> String {
        let (start, first) = (line, position)
        skipBlanks()
        guard position < bytes.count, bytes[position] == UInt8(ascii: "\"") else {
            while !isAtEnd {
                guard bytes[position] != UInt8(ascii: "\"") else {
                    throw CSVDocument.SyntaxError(
                        line: line,
                        message: "there is a quote inside a cell; enclose the whole cell in quotes and double the quote"
                    )
                }
                position += 1
            }
            return String(decoding: bytes[first..<position], as: UTF8.self)
        }
        var content: [UInt8] = []
        position += 1
        while true {
            guard position < bytes.count else {
                throw CSVDocument.SyntaxError(
                    line: start, message: "a quoted cell is not terminated; add the closing quote")
            }
            let byte = bytes[position]
            position += 1
            if byte == UInt8(ascii: "\n") { line += 1 }
            guard byte == UInt8(ascii: "\"") else {
                content.append(byte)
                continue
            }
            guard position < bytes.count, bytes[position] == UInt8(ascii: "\"") else { break }
            content.append(byte)
            position += 1
        }
        skipBlanks()
        guard isAtEnd else {
            throw CSVDocument.SyntaxError(
                line: line, message: "there is text after a quoted cell; end the cell with a separator")
        }
        return String(decoding: content, as: UTF8.self)
    }
}
