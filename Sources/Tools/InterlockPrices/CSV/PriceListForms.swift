import InterlockAPI
import KubeCore

/// The notation of a price list's amounts and days. Often only all cells together show it.
struct PriceListForms {
    /// An ambiguous cell, with the way to write it clearly.
    struct Question: Hashable {
        var line: Int
        var message: String
    }

    typealias Cell = (line: Int, text: String)

    var isCommaSeparated = true
    private var separator = ListedAmount.Separator.point
    private var startsWithDay = false

    /// Finds the decimal separator, and whether days are before months.
    mutating func find(amounts: [Cell], days: [Cell], currency: String) -> [Question] {
        [findSeparator(amounts, currency), findOrder(days)].compactMap(\.self)
    }

    func amount(_ text: String, currency: String) -> Money? {
        ListedAmount(text, currency: currency)?.money(separator)
    }

    func time(_ text: String) -> Timestamp? {
        ListedDay(text)?.time(startsWithDay: startsWithDay)
    }

    /// A whole number. Spreadsheets may write `8.0`.
    func count(_ text: String) -> Int? {
        let parts = text.split(omittingEmptySubsequences: false) { ".,".contains($0) }
        guard parts.count == 1 || parts.count == 2 && ["0", "00"].contains(parts[1]) else { return nil }
        return Int(parts[0])
    }

    private mutating func findSeparator(_ amounts: [Cell], _ currency: String) -> Question? {
        var certain: [ListedAmount.Separator: Cell] = [:]
        var open: [ListedAmount.Separator: Cell] = [:]
        var grouping: Set<ListedAmount.Separator> = []
        for cell in amounts {
            let amount = ListedAmount(cell.text, currency: currency)
            for mark in [ListedAmount.Separator.point, .comma] where amount?.hasGroups(by: mark) == true {
                grouping.insert(mark)
            }
            switch amount?.evidence {
            case .certain(let separator): certain[separator] = certain[separator] ?? cell
            case .ambiguous(let separator): open[separator] = open[separator] ?? cell
            case .nothing, nil: continue
            }
        }
        if let point = certain[.point], let comma = certain[.comma] {
            return Question(
                line: comma.line,
                message: """
                    hourly: "\(comma.text.prefix(40))" has a decimal comma, but "\(point.text.prefix(40))" in line \
                    \(point.line) has a decimal point; use points
                    """)
        }
        // In a comma-separated list, the documented decimal separator is the point.
        separator = certain.keys.first ?? .point
        // Beside 0.8048, 1,006 may be a slip. It is a thousand only if another amount groups its thousands so.
        let slip = grouping.contains(separator.other) ? nil : open[separator.other]
        guard let cell = slip ?? (certain.isEmpty && !isCommaSeparated ? open[.point] : nil) else { return nil }
        let digits = cell.text.filter { $0.isNumber }
        return Question(
            line: cell.line,
            message: """
                hourly: is "\(cell.text.prefix(40))" \(digits.prefix(16)) or \(digits.dropLast(3).prefix(16)).\
                \(digits.suffix(3))? Write it as \(digits.prefix(16)) or \(digits.dropLast(3).prefix(16))\(separator.rawValue)\
                \(digits.suffix(3))0
                """)
    }

    private mutating func findOrder(_ days: [Cell]) -> Question? {
        var certain: [Bool: Cell] = [:]
        var open: (cell: Cell, day: ListedDay)?
        for cell in days {
            guard let day = ListedDay(cell.text), case .ambiguous(let first, let second, _) = day else { continue }
            if let order = day.startsWithDay {
                certain[order] = certain[order] ?? cell
            } else if first != second, open == nil {
                open = (cell, day)
            }
        }
        if let day = certain[true], let month = certain[false] {
            return Question(
                line: month.line,
                message: """
                    "\(month.text.prefix(40))" begins with the month, but "\(day.text.prefix(40))" in line \(day.line) with \
                    the day; write both as 2026-11-01
                    """)
        }
        startsWithDay = certain.keys.first ?? true
        guard certain.isEmpty, let (cell, day) = open else { return nil }
        let times = [true, false].compactMap { day.time(startsWithDay: $0)?.description.prefix(10) }
        return Question(
            line: cell.line,
            message: "is \"\(cell.text.prefix(40))\" \(times.joined(separator: " or "))? Write the date in this format")
    }
}
