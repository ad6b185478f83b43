import Cryptography
import HTML
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Text

/// The output of `report`.
package enum FiguresDocument {
    private static let columns = [
        "REQUESTED", "DENIED", "ADMITTED", "FAILED", "FAILURE RATE", "TIME TO APPROVAL", "TIME TO RECOVERY", "SPENT",
    ]

    /// - Parameter spent: the cost of each agent by currency; empty where it is not known.
    package static func lines(_ figures: MonthFigures, spent: [String: [String: Money]]) -> [String] {
        let header = header(figures)
        var table = Table(header)
        table.numbers = Set(header.dropFirst())
        for row in figures.rows + [figures.total] { table.add(cells(row, spent)) }
        return ["\(figures.month)"] + table.lines()
    }

    private static func header(_ figures: MonthFigures) -> [String] {
        [figures.grouping.rawValue.uppercased()] + columns
    }

    /// RFC 4180 with a header.
    package static func csv(_ figures: MonthFigures, spent: [String: [String: Money]]) -> String {
        let lines =
            [["month"] + header(figures).map { $0.lowercased() }]
            + figures.rows.map { ["\(figures.month)"] + cells($0, spent, unknown: "", money: { "\($0.roundedUp)" }) }
        return CSVText.table(lines)
    }

    package static func json(_ figures: MonthFigures, spent: [String: [String: Money]]) -> JSONValue {
        func json(_ row: MonthFigures.Row) -> JSONValue {
            var entry: JSONObject = [
                "name": .string(row.name), "requested": row.requested.json, "denied": row.denied.json,
                "admitted": row.admitted.json, "failed": row.failed.json,
            ]
            entry["secondsToApproval"] = MonthFigures.Row.median(row.approvals).map { .integer($0.components.seconds) }
            entry["secondsToRecovery"] = MonthFigures.Row.median(row.recoveries).map { .integer($0.components.seconds) }
            entry["spent"] = spent[row.name]?.json
            return .object(entry)
        }
        return [
            "month": .string(figures.month.description), "by": .string(figures.grouping.rawValue),
            "rows": .array(figures.rows.map(json)), "total": json(figures.total),
        ]
    }

    private static let style: HTML = """
        body{font:15px system-ui;margin:3em auto;max-width:70em}table{border-collapse:collapse;width:100%}\
        td,th{padding:.4em .8em;border-bottom:1px solid #ccc;text-align:right}\
        td:first-child,th:first-child{text-align:left;overflow-wrap:anywhere}tr:last-child td{font-weight:600}
        """

    private static let note: HTML = """
        A change has failed if its task failed or was rolled back. Times are medians: from the plan to its admission, and from the \
        first failure until the previous state was restored.
        """

    /// One page to look at and to print. Its content policy allows its own style and nothing else.
    package static func page(_ figures: MonthFigures, spent: [String: [String: Money]]) -> String {
        let digest = Base64.encode(Digest.sha256(style.markup.utf8))
        let policy = "default-src 'none'; style-src 'sha256-\(digest)'; base-uri 'none'; form-action 'none'"
        let titles = header(figures).map { HTML("th", [:], HTML(String($0.prefix(1)) + $0.dropFirst().lowercased())) }
        let rows = (figures.rows + [figures.total]).map { row in
            HTML("tr", [:], cells(row, spent).map { HTML("td", [:], HTML($0)) })
        }
        let head: [HTML] = [
            HTML("meta", ["charset": "utf-8"]),
            HTML("meta", ["http-equiv": "Content-Security-Policy", "content": policy]),
            HTML.title("Interlock \(figures.month)"), HTML("style", [:], style),
        ]
        let table = HTML("table", [:], HTML("thead", [:], HTML("tr", [:], titles)), HTML("tbody", [:], rows))
        let heading = HTML("h1", [:], "Changes by agents in \(figures.month)")
        return HTML.document(head, [heading, table, HTML("p", [:], note)]) + "\n"
    }

    private static func cells(
        _ row: MonthFigures.Row, _ spent: [String: [String: Money]], unknown: String = "-",
        money: (Money) -> String = \.text
    ) -> [String] {
        func text(_ times: [Duration]) -> String {
            MonthFigures.Row.median(times).map { Age.text($0) } ?? unknown
        }
        return [
            row.name, "\(row.requested)", "\(row.denied)", "\(row.admitted)", "\(row.failed)",
            row.failureRate.map { "\($0)%" } ?? unknown, text(row.approvals), text(row.recoveries),
            spent[row.name]?.sorted { $0.key < $1.key }.map { "\(money($0.value)) \($0.key)" }.joined(separator: " + ")
                ?? unknown,
        ]
    }
}
