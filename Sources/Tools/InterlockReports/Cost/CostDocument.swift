import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Text

/// The output of `cost`.
package enum CostDocument {
    private static let unknown = "-"

    package static func lines(_ statement: CostStatement, _ terminal: Terminal) -> [String] {
        var table = Table(
            statement.grouping.rawValue.uppercased(), "SPENT", "COMMITTED", "FORECAST", "BUDGET", "LEFT", "CURRENCY")
        table.numbers = ["SPENT", "COMMITTED", "FORECAST", "BUDGET", "LEFT"]
        // The total of one namespace has its name, and would repeat its row.
        let totals = statement.totals.filter { total in
            statement.grouping != .namespace
                || !statement.rows.contains { ($0.name, $0.currency) == (statement.namespace, total.currency) }
        }
        let rows: [CostStatement.Row] = statement.rows + totals + statement.ungoverned.map(\.row)
        for row in rows { table.add([row.name] + shown(row) + [row.currency]) }
        let through = statement.through.map { ", recorded up to \($0)" } ?? ""
        return [terminal.styled("\(statement.month)\(through)", .bold)] + table.lines() + notes(statement)
    }

    private static func notes(_ statement: CostStatement) -> [String] {
        let messages = closings(statement).map { printable($0.closing.message) }
        let more = messages.count > 8 ? ["and \(messages.count - 8) more; -o json lists all"] : []
        let notes: [String] = Array(messages.prefix(8)) + more + statement.ungoverned.map(\.message)
        return notes.isEmpty ? [] : [""] + notes
    }

    private static func closings(_ statement: CostStatement) -> [(policy: String, closing: BudgetClosing)] {
        statement.closings.sorted { $0.key < $1.key }.flatMap { policy, closings in closings.map { (policy, $0) } }
    }

    /// RFC 4180 with a header. Unknown values are empty.
    package static func csv(_ statement: CostStatement) -> String {
        let header = [
            "month", statement.grouping.rawValue, "spent", "committed", "forecast", "budget", "left", "currency",
        ]
        let all: [CostStatement.Row] = statement.rows + statement.ungoverned.map(\.row)
        let rows = all.map { row in
            [statement.month.description, row.name] + amounts(row).map { $0 == unknown ? "" : $0 } + [row.currency]
        }
        return CSVText.table([header] + rows)
    }

    package static func json(_ statement: CostStatement) -> JSONValue {
        var document: JSONObject = [
            "month": .string(statement.month.description), "by": .string(statement.grouping.rawValue),
            "rows": .array(statement.rows.map(json)), "totals": .array(statement.totals.map(json)),
        ]
        document["through"] = statement.through?.json
        if !statement.closings.isEmpty {
            document["closings"] = .array(
                closings(statement).map { policy, closing in
                    var object = closing.json.objectValue ?? JSONObject()
                    object["policy"] = .string(policy)
                    return .object(object)
                })
        }
        if !statement.ungoverned.isEmpty { document["ungoverned"] = .array(statement.ungoverned.map(entry)) }
        if !statement.warnings.isEmpty { document["warnings"] = statement.warnings.json }
        return .object(document)
    }

    private static func json(_ row: CostStatement.Row) -> JSONValue {
        var object: JSONObject = [
            "name": .string(row.name), "currency": .string(row.currency), "spent": row.spent.json,
        ]
        object["committed"] = row.committed?.json
        object["forecast"] = row.forecast?.json
        object["budget"] = row.budget?.json
        object["left"] = row.left?.json
        return .object(object)
    }

    private static func entry(_ cost: UngovernedCost) -> JSONValue {
        var object = cost.nodes.json.objectValue ?? JSONObject()
        object["currency"] = .string(cost.row.currency)
        object["committed"] = cost.row.committed?.json
        return .object(object)
    }

    /// In hundredths; JSON and CSV contain the exact amounts.
    private static func shown(_ row: CostStatement.Row) -> [String] {
        func future(_ amount: Money?) -> String? {
            guard let amount, row.hasUnpricedPools else { return amount?.text }
            return amount == .zero ? nil : "≥ \(amount.text)"
        }
        let cells: [String?] = [
            row.isCounted ? row.spent.text : nil, future(row.committed), future(row.forecast), row.budget?.text,
            row.left?.roundedDown.text,
        ]
        return cells.map { $0 ?? unknown }
    }

    private static func amounts(_ row: CostStatement.Row) -> [String] {
        let all: [Money?] = [row.isCounted ? row.spent : nil, row.committed, row.forecast, row.budget, row.left]
        return all.map { $0?.description ?? unknown }
    }
}
