import InterlockAPI
import InterlockCheck
import InterlockClient
import KubeCore

extension PriceListReader {
    func text(_ column: PriceImport.Column, _ row: CSVDocument.Row) -> String? {
        // Spreadsheets omit the separators after the last filled cell.
        guard let index = columns[column], index < row.cells.count else { return nil }
        let text = row.cells[index].cellText
        return text.isEmpty ? nil : text
    }

    mutating func name(_ column: PriceImport.Column, _ row: CSVDocument.Row) -> String? {
        guard let text = text(column, row), column != .region || !ListedName.isAny(text) else { return nil }
        if ["total", "totals", "grandtotal", "subtotal", "sum"].contains(text.folded) {
            report(row.line, "\(column.rawValue): \"\(text.prefix(40))\" starts a total row; remove it")
            return nil
        }
        guard let name = ListedName.reading(text, in: column) else {
            report(
                row.line,
                """
                \(column.rawValue): "\(text.prefix(40))" is not a valid name; write it as the provider's node labels \
                do, as in \(column.example)
                """)
            return nil
        }
        return name
    }

    mutating func amount(_ row: CSVDocument.Row) -> Money? {
        guard let text = text(.hourly, row) else {
            report(row.line, "hourly: is missing")
            return nil
        }
        if let whole = spilledAmount(text, row) {
            report(
                row.line,
                """
                hourly: "\(whole.prefix(40))" may be one amount that its comma splits into two cells; write the amount \
                with a point and no comma, as in 1255.00
                """)
            return nil
        }
        guard let amount = forms.amount(text, currency: book.currency) else {
            report(
                row.line,
                """
                hourly: "\(text.prefix(40))" is not an amount in \(book.currency); write digits with a decimal point \
                and at most six decimal places, as in 98.32
                """)
            return nil
        }
        return amount
    }

    /// The amount together with the beginning of the next cell, if they could be one number with a comma.
    private func spilledAmount(_ text: String, _ row: CSVDocument.Row) -> String? {
        guard forms.isCommaSeparated, text.last?.isNumber == true, let index = columns[.hourly].map({ $0 + 1 }),
            index < row.cells.count, row.cells[index].first?.isNumber == true
        else { return nil }
        let next = row.cells[index].cellText
        // Other columns refuse a number by themselves, and `55,8` is a price and its GPUs.
        guard
            remarkColumns.contains(index) || index == columns[.gpuName]
                || index == columns[.gpus] && next.hasPrefix("0")
        else { return nil }
        let whole = "\(text),\(next.prefix { !$0.isWhitespace && $0 != "/" })"
        guard let amount = ListedAmount(whole, currency: book.currency) else { return nil }
        return amount.money(.point) != nil || amount.money(.comma) != nil ? whole : nil
    }

    mutating func capacityType(_ row: CSVDocument.Row) -> CapacityType? {
        guard let text = text(.capacityType, row), !ListedName.isAny(text) else { return nil }
        let known = CapacityType.allCases
        let type = known.first { $0.rawValue.folded == text.folded }
        if type == nil {
            let names = known.map(\.rawValue).joined(separator: ", ")
            report(row.line, "capacityType: \"\(text.prefix(40))\" is not one of \(names)")
        }
        return type
    }

    /// A day begins at midnight UTC.
    mutating func time(_ column: PriceImport.Column, _ row: CSVDocument.Row) -> Timestamp? {
        guard let text = text(column, row) else { return nil }
        let time = forms.time(text)
        if time == nil {
            // The day of a number depends on the spreadsheet's settings.
            let isSerial = text.count == 5 && Int(text) != nil
            let what = isSerial ? "is a spreadsheet's serial date number" : "is not a time"
            report(
                row.line,
                "\(column.rawValue): \"\(text.prefix(40))\" \(what); write 2026-11-01 or 2026-11-01T00:00:00Z")
        }
        return time
    }
}

extension PriceImport.Column {
    fileprivate var example: String {
        switch self {
        case .instanceType: "p5.48xlarge or Standard_ND96isr_H100_v5"
        case .gpuClass: "nvidia-h100-80gb"
        case .region: "eu-west-1"
        default: "h100"
        }
    }
}
