import InterlockAPI
import InterlockCheck
import InterlockClient
import Text

/// Converts the lines of a price list to prices.
struct PriceListReader {
    private let source: String
    private(set) var book: PriceImport
    private(set) var errors: [PriceImport.InputError] = []
    private(set) var columns: [PriceImport.Column: Int] = [:]
    private(set) var forms = PriceListForms()
    /// Columns with remarks, which are ignored.
    private(set) var remarkColumns: Set<Int> = []
    private var lines: [Int] = []
    private var periods = PricePeriods()
    private var knownFacts: [String: (facts: InstanceTypeFacts, line: Int)] = [:]

    private static let remarks = ["remark", "remarks", "note", "notes", "comment", "comments", "description"]

    init(_ source: String, _ book: PriceImport) {
        self.source = source
        self.book = book
    }

    mutating func report(_ line: Int?, _ message: String) {
        errors.append(PriceImport.InputError(source: source, line: line, message: message))
    }

    mutating func read(_ bytes: [UInt8]) {
        guard let table = table(bytes) else { return }
        guard let header = table.first else { return report(nil, "the list is empty") }
        guard readHeader(header) else { return }
        let rows = table.dropFirst()
        let amounts = rows.compactMap { row in text(.hourly, row).map { (row.line, $0) } }
        let days = rows.flatMap { row in [.from, .until].compactMap { text($0, row).map { (row.line, $0) } } }
        let questions = forms.find(amounts: amounts, days: days, currency: book.currency)
        for question in questions { report(question.line, question.message) }
        guard questions.isEmpty else { return }
        for row in rows { read(row) }
        if rows.isEmpty { report(header.line, "there are no prices below the column names") }
        guard errors.isEmpty else { return }
        if book.prices.count > PriceImport.maximumPrices || book.facts.count > PriceImport.maximumFacts {
            report(
                nil,
                """
                a PriceBook can contain at most \(PriceImport.maximumPrices) prices and \(PriceImport.maximumFacts) \
                instance types; split the list
                """)
            return
        }
        for error in book.schemaErrors { report(line(of: error.field), "\(error.field): \(error.message)") }
    }

    /// The rows from the column names on; nil if the bytes are no table.
    private mutating func table(_ bytes: [UInt8]) -> [CSVDocument.Row]? {
        let text: [UInt8]
        do throws(TextDecodingError) {
            text = try TextDecoder.utf8(bytes)
        } catch {
            if error.reason == .packed(by: "zip") {
                report(nil, "this is a workbook; save it from the spreadsheet as CSV in UTF-8")
            } else {
                report(bytes[..<error.offset].count { $0 == UInt8(ascii: "\n") } + 1, error.description)
            }
            return nil
        }
        let heading = PriceListHeading(text)
        forms.isCommaSeparated = heading.separator == UInt8(ascii: ",")
        do throws(CSVDocument.SyntaxError) {
            return try CSVDocument(text, separator: heading.separator, from: heading.line).rows
        } catch {
            report(error.line, error.message)
            return nil
        }
    }

    private func line(of field: String) -> Int? {
        guard let start = field.firstRange(of: "spec.prices[") else { return nil }
        return Int(String(field[start.upperBound...].prefix { $0.isNumber })).flatMap {
            lines.indices.contains($0) ? lines[$0] : nil
        }
    }

    private mutating func readHeader(_ header: CSVDocument.Row) -> Bool {
        var unknown: [String] = []
        for (index, cell) in header.cells.enumerated() where !cell.cellText.isEmpty {
            if Self.remarks.contains(cell.cellText.folded) {
                remarkColumns.insert(index)
                continue
            }
            guard let column = PriceImport.Column(heading: cell) else {
                unknown.append("\"\(cell.cellText.prefix(40))\"")
                continue
            }
            if columns.updateValue(index, forKey: column) != nil {
                report(header.line, "the column \(column.rawValue) appears twice")
            }
        }
        if !unknown.isEmpty {
            // An ignored column could be a mistyped region, and the price would then apply to every region.
            let known = PriceImport.Column.allCases.map(\.rawValue).joined(separator: ", ")
            report(
                header.line,
                """
                \(unknown.prefix(10).joined(separator: ", ")) \
                \(unknown.count == 1 ? "is not a known column" : "are not known columns"); use only \(known)
                """)
        }
        if errors.isEmpty, columns[.hourly] == nil { report(header.line, "the column hourly is missing") }
        if errors.isEmpty, columns[.instanceType] == nil, columns[.gpuClass] == nil {
            report(header.line, "the column instanceType or gpuClass is missing")
        }
        return errors.isEmpty
    }

    private mutating func read(_ row: CSVDocument.Row) {
        let before = errors.count
        let named = remarkColumns.union(columns.values)
        if let index = row.cells.indices.first(where: { !named.contains($0) && !row.cells[$0].cellText.isEmpty }) {
            return report(row.line, "\"\(row.cells[index].cellText.prefix(40))\" is in a column without a name")
        }
        var price = Price()
        price.instanceType = name(.instanceType, row)
        price.gpuClass = name(.gpuClass, row)
        price.region = name(.region, row)
        price.capacityType = capacityType(row)
        price.hourly = amount(row) ?? .zero
        price.from = time(.from, row)
        price.until = time(.until, row)
        guard errors.count == before else { return }
        readFacts(&price, row)
        if let from = price.from, let until = price.until, from >= until {
            report(row.line, "until is not after from")
        }
        guard errors.count == before else { return }
        if let twin = periods.insert(price, line: row.line) {
            return report(row.line, "this price is for the same nodes and time as line \(twin)")
        }
        book.prices.append(price)
        lines.append(row.line)
    }

    /// A line with an instance type can also define its GPUs. A line without one is for a GPU class.
    private mutating func readFacts(_ price: inout Price, _ row: CSVDocument.Row) {
        let (gpus, gpuName) = (text(.gpus, row), name(.gpuName, row))
        guard let name = price.instanceType else {
            if price.gpuClass == nil { report(row.line, "there is neither an instanceType nor a gpuClass") }
            if gpus != nil || gpuName != nil { report(row.line, "gpus and gpuName need an instanceType") }
            return
        }
        guard price.gpuClass != nil || gpus != nil || gpuName != nil else { return }
        guard let gpuClass = price.gpuClass, let gpus else {
            return report(row.line, "to define the GPUs of \(name), both gpuClass and gpus are needed")
        }
        guard let count = forms.count(gpus), (1...64).contains(count) else {
            return report(row.line, "gpus: \"\(gpus.prefix(40))\" is not a number from 1 to 64")
        }
        price.gpuClass = nil
        var facts = InstanceTypeFacts()
        (facts.name, facts.gpuClass, facts.gpus, facts.gpuName) = (name, gpuClass, count, gpuName)
        guard let other = knownFacts[name] else {
            knownFacts[name] = (facts: facts, line: row.line)
            return book.facts.append(facts)
        }
        if other.facts != facts {
            report(row.line, "the GPUs of \(name) differ from those in line \(other.line)")
        }
    }
}
