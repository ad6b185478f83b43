import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// The changes that wait: for each a row, and under it what it does. Nothing is cut.
package struct PendingTable {
    /// One line for each, with all columns.
    package var isWide: Bool
    package var showsNamespaces: Bool
    package var showsCaller: Bool
    package let now: Timestamp

    package init(isWide: Bool = false, showsNamespaces: Bool = false, showsCaller: Bool = false, now: Timestamp) {
        self.isWide = isWide
        self.showsNamespaces = showsNamespaces
        self.showsCaller = showsCaller
        self.now = now
    }

    /// The width of tables in a pipe.
    static let width: Int = 100

    private struct Column {
        let title: String
        /// The words before the cell, if it has to move to the line under the row; nil if it stays.
        var aside: String?
        let cell: (PendingItem) -> String
    }

    package func lines(_ items: [PendingItem], on terminal: Terminal) -> [String] {
        var columns = columns(expires: isWide || items.contains { $0.expires != nil })
        var rows = table(items, columns)
        guard !isWide else { return rows }
        var moved: [Column] = []
        while rows.contains(where: { $0.count > terminal.width ?? Self.width }),
            let index = columns.lastIndex(where: { $0.aside != nil })
        {
            moved.insert(columns.remove(at: index), at: 0)
            rows = table(items, columns)
        }
        return [rows[0]]
            + zip(items, rows.dropFirst()).flatMap { item, row in
                let asides = moved.filter { !$0.cell(item).isEmpty }.map { ($0.aside ?? "") + $0.cell(item) }
                let text = ([Self.change(of: item)] + asides).joined(separator: "; ")
                return [row]
                    + terminal.paragraph(text, indent: 2, style: item.rank.impact == .destructive ? .red : .dim)
            }
    }

    private func table(_ items: [PendingItem], _ columns: [Column]) -> [String] {
        var table = Table(columns.map(\.title))
        for item in items { table.add(columns.map { $0.cell(item) }) }
        return table.lines()
    }

    private func columns(expires: Bool) -> [Column] {
        var columns: [Column] = []
        if showsNamespaces { columns.append(Column(title: "NAMESPACE") { $0.rank.key.namespace }) }
        columns += [
            Column(title: "OBJECT") { $0.name },
            Column(title: "REQUESTED BY", aside: "requested by ") { $0.asker },
            Column(title: "IMPACT") { $0.rank.impact.rawValue },
            Column(title: "COST/H") { $0.cost },
            Column(title: "NEEDS", aside: "needs ") { item in
                item.obstacle == nil ? item.needs : ""
            },
            Column(title: "AGE") { item in item.rank.since.map { Age.text(now - $0) } ?? "" },
        ]
        if expires {
            columns.append(Column(title: "EXPIRES") { item in item.expires.map { Age.text($0 - now) } ?? "" })
        }
        if isWide {
            columns += [
                Column(title: "USER") { $0.requester ?? "" },
                Column(title: "PLAN") { DigestText.short($0.digest) },
                Column(title: "CHANGE", cell: Self.change),
            ]
        }
        if showsCaller { columns.append(Column(title: "YOU", aside: "you: ") { Self.text(of: $0.eligibility) }) }
        return columns
    }

    private static func change(of item: PendingItem) -> String {
        item.change + (item.obstacle.map { "; it cannot be approved now: \($0)" } ?? "")
    }

    private static func text(of eligibility: ApproverEligibility?) -> String {
        switch eligibility {
        case .counts: "counts"
        case .no(let reason): reason
        case .signatureNeeded: "with --sign-with"
        case .unknown: "unknown"
        case nil: ""
        }
    }

    /// The number of changes, and the most that they add. Savings are not subtracted: they may be denied.
    package static func summary(_ items: [PendingItem]) -> String {
        let increases = items.compactMap { item in item.rank.hourlyDelta.map { (item.currency ?? "", $0) } }
        let sums = Dictionary(increases.filter { $0.1 > .zero }, uniquingKeysWith: +)
        let amounts = sums.sorted { $0.key < $1.key }.map { "\($0.value.text) \(printable($0.key, limit: 16))" }
        let unpriced = items.count { $0.rank.hourlyDelta == nil }
        var parts = ["\(items.count.groupedText) \(items.count == 1 ? "change is" : "changes are") pending approval"]
        if unpriced > 0 { parts.append("\(unpriced.groupedText) without a price") }
        if !amounts.isEmpty {
            let who = unpriced > 0 ? "the others add" : items.count == 1 ? "it adds" : "they add"
            parts.append("\(who) up to \(amounts.joined(separator: " and ")) per hour")
        }
        return parts.joined(separator: "; ")
    }
}
