import HTML
import InterlockAPI
import KubeCore

/// The details of the page.
extension ScanPage {
    /// - Parameter numbers: the columns that are aligned to the right.
    private static func table(_ titles: [String], numbers: Range<Int> = 0..<0, rows: [[HTML]]) -> HTML {
        func style(_ column: Int) -> String? { numbers.contains(column) ? "number" : nil }
        let head = titles.enumerated().map { HTML("th", ["class": style($0), "scope": "col"], HTML($1)) }
        let body = rows.map { HTML("tr", [:], $0.enumerated().map { HTML("td", ["class": style($0)], $1) }) }
        return HTML(
            "div", ["class": "scroll"],
            HTML("table", [:], HTML("thead", [:], HTML("tr", [:], head)), HTML("tbody", [:], body)))
    }

    private static func card(_ title: String, _ content: HTML...) -> HTML {
        HTML("section", ["class": "card"], [HTML("h2", [:], HTML(title))] + content)
    }

    private static func named(_ name: String, _ notes: [String?]) -> HTML {
        HTML([HTML("b", [:], HTML(name))] + notes.compactMap(\.self).map { HTML("small", [:], HTML($0)) })
    }

    private static func lines(_ texts: [String]) -> HTML { HTML(texts.map { HTML("div", [:], HTML($0)) }) }

    var groupTable: HTML {
        let hourly = "\(scan.currency)/h"
        let rows = scan.groups.map { group -> [HTML] in
            let running = group.machines.map {
                "\($0.nodes) × \($0.title)"
                    + ($0.capacityType == .onDemand ? "" : ", \($0.capacityType.rawValue.lowercased())")
            }
            let notes = [
                [group.maker.title, group.region].compactMap(\.self).joined(separator: ", "),
                group.pool.map { "governed by \($0)" }, group.isElsewhere ? "in another cluster" : nil,
            ]
            var limit = group.limitReason ?? ""
            if case .limited(let most) = group.limit {
                limit = ScanText.list(most.dearestMix.map { "\($0.nodes) × \($0.title)" }, most: 2)
            }
            let figures = [group.gpusCell, group.unrequestedCell, ScanText.cell(group.hourly)]
            let isRead = scan.allNodes != nil || group.nodes > 0
            return [Self.named(group.label, notes), Self.lines(running.isEmpty && isRead ? ["none"] : running)]
                + (figures.map { isRead ? $0 : ScanText.unknown } + [group.limitCells.gpus, group.limitCells.hourly])
                .map { HTML($0) } + [HTML("small", [:], HTML(limit))]
        }
        let titles = [
            "Group", "Nodes", "GPUs", "Free", hourly, "GPU limit", "\(hourly) at limit", "Most expensive mix",
        ]
        return Self.card("Groups", Self.table(titles, numbers: 2..<7, rows: rows))
    }

    var namespaceTable: HTML {
        guard let namespaces = scan.namespaces, !namespaces.isEmpty else { return HTML([]) }
        let rows = namespaces.map { use -> [HTML] in
            let cells = [
                use.pods.groupedText, use.waitingPods.groupedText, ScanText.gpus(use.share),
                ScanText.cell(use.share.hourly), ScanText.list(scan.groupLabels(usedBy: use.name)),
            ]
            return [Self.named(use.name, [])] + cells.map { HTML($0) }
        }
        let titles = ["Namespace", "Pods", "Waiting", "GPUs", "\(scan.currency)/h", "Groups"]
        return Self.card("Namespaces", Self.table(titles, numbers: 1..<5, rows: rows))
    }

    var accounts: HTML {
        guard let all = scan.accounts else { return HTML([]) }
        func table(_ accounts: [AccountAccess]) -> HTML {
            guard !accounts.isEmpty else { return HTML([]) }
            let rows = accounts.flatMap { account in
                account.grants.enumerated().map { index, grant -> [HTML] in
                    [
                        index == 0 ? Self.named(account.subject.title, []) : "",
                        HTML("span", ["title": grant.resources.joined(separator: ", ")], HTML(grant.ability)),
                        HTML("small", [:], HTML("\(grant.role), by \(grant.binding)")),
                    ]
                }
            }
            return Self.table(["Service account", "Can", "Through"], rows: rows)
        }
        let system = all.filter(\.isSystem)
        let summary = HTML("summary", [:], HTML("\(ScanText.count(system.count, "account")) of system components"))
        return Self.card(
            "Who can change GPU capacity", HTML("p", ["class": "legend"], HTML(scan.accessSentence)),
            table(all.filter { !$0.isSystem }), system.isEmpty ? "" : HTML("details", [:], summary, table(system)))
    }

    var verdicts: HTML {
        guard let opinions, !opinions.isEmpty else { return HTML([]) }
        let rows = opinions.map { opinion -> [HTML] in
            let tone = opinion.answer == .denied ? "bad" : opinion.answer == .allowed ? "good" : "doubt"
            return [
                Self.named(opinion.group.label, [opinion.subject]),
                HTML("b", ["class": "answer \(tone)"], HTML(opinion.answer.title)),
                Self.lines(opinion.reasons.map(\.text)),
            ]
        }
        return Self.card(
            "Policy verdicts",
            HTML("p", ["class": "legend"], "Assuming that the policies were enforced and each group were a new pool."),
            Self.table(["Group", "Answer", "Reasons"], rows: rows))
    }
}
