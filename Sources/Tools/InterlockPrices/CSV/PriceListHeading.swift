import InterlockCheck
import InterlockClient

/// The position of a price list's column names, and its separator.
struct PriceListHeading {
    /// From 1.
    private(set) var line = 1
    private(set) var separator = UInt8(ascii: ",")

    /// Spreadsheets use semicolons if they have decimal commas, and tabs in UTF-16.
    private static let separators = Array(",;\t|".utf8)
    /// Titles or notes may be above the table.
    private static let maximumLines = 50

    /// Finds the line with the most column names; without any, the first line with commas.
    init(_ text: [UInt8]) {
        var most = 0
        let lines = text.split(
            separator: UInt8(ascii: "\n"), maxSplits: Self.maximumLines, omittingEmptySubsequences: false)
        for (index, line) in lines.prefix(Self.maximumLines).enumerated() {
            for separator in Self.separators {
                let cells = line.split(separator: separator, maxSplits: CSVDocument.maximumCells)
                let count = cells.count { PriceImport.Column(heading: String(decoding: $0, as: UTF8.self)) != nil }
                if count > most { (most, self.line, self.separator) = (count, index + 1, separator) }
            }
        }
    }
}

extension PriceImport.Column {
    /// Accepts any letter case, and names in several words.
    init?(heading cell: String) {
        let name = cell.cellText.folded
        guard let column = Self.allCases.first(where: { $0.rawValue.folded == name }) else { return nil }
        self = column
    }
}
