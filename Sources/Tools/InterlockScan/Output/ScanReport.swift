import InterlockAPI
import InterlockClient
import InterlockReports

/// A scan for the terminal, in 100 columns: the answer first, then its parts.
package struct ScanReport {
    private let scan: ClusterScan
    private let opinions: [PolicyOpinion]?
    private let terminal: Terminal

    private static let width: Int = 100
    /// Of namespaces and accounts. JSON and the page have all.
    private static let mostRows: Int = 10

    /// - Parameter opinions: nil without policies.
    package init(_ scan: ClusterScan, opinions: [PolicyOpinion]? = nil, terminal: Terminal) {
        self.scan = scan
        self.opinions = opinions
        self.terminal = terminal
    }

    package var lines: [String] {
        let next = [scan.rightsSentence, scan.nextSentence].compactMap(\.self).flatMap(wrapped)
        let parts = [
            answer, groups, limits, namespaces, accounts, verdicts, warnings, scan.priceSentences.flatMap(wrapped),
            next,
        ]
        return Array(parts.filter { !$0.isEmpty }.joined(separator: [""]))
    }

    private func wrapped(_ text: String) -> [String] { ScanText.wrapped(text, width: Self.width) }

    private func lines(of table: Table, cutting columns: [String]) -> [String] {
        table.lines(fitting: Self.width, cutting: columns).enumerated().map { $0 == 0 ? terminal.styled($1, .dim) : $1 }
    }

    private var hourlyTitle: String { scan.currency.isEmpty ? "COST/H" : "\(scan.currency)/H" }

    private var answer: [String] {
        let rest = [scan.limitSentence, scan.unrequestedSentence, scan.groups.isEmpty ? nil : scan.accessSentence]
        return wrapped(scan.costSentence).map { terminal.styled($0, .bold) } + rest.compactMap(\.self).flatMap(wrapped)
    }

    private var groups: [String] {
        guard !scan.groups.isEmpty else { return [] }
        let numbers = ["NODES", "GPUS", "FREE", hourlyTitle, "LIMIT", "AT LIMIT"]
        var table = Table(["GROUP", "PROVIDER", "HARDWARE"] + numbers)
        table.numbers = Set(numbers)
        for group in scan.groups {
            let isRead = scan.allNodes != nil || group.nodes > 0
            let figures = [
                group.nodes.groupedText, group.gpusCell, group.unrequestedCell, ScanText.cell(group.hourly),
            ]
            table.add(
                [group.label, group.makerCell, group.machinesCell] + figures.map { isRead ? $0 : ScanText.unknown }
                    + [group.limitCells.gpus, group.limitCells.hourly])
        }
        let legend = "FREE: unallocated GPUs. LIMIT: in GPUs. AT LIMIT: hourly cost of the most expensive mix."
        return lines(of: table, cutting: ["HARDWARE", "PROVIDER", "GROUP"]) + [terminal.styled(legend, .dim)]
    }

    /// One line for all groups of which the same is true.
    private var limits: [String] {
        var notes: [(text: String, groups: [String])] = []
        for group in scan.groups {
            let texts = [
                group.limitReason, group.pool.map { "governed by GPUNodePool \($0)" },
                group.isElsewhere ? "the nodes are in another cluster" : nil,
            ]
            for text in texts.compactMap(\.self) {
                if let index = notes.firstIndex(where: { $0.text == text }) {
                    notes[index].groups.append(group.label)
                } else {
                    notes.append((text, [group.label]))
                }
            }
        }
        return notes.flatMap { wrapped("\(ScanText.list($0.groups)): \($0.text).") }
    }

    private var namespaces: [String] {
        guard let all = scan.namespaces, !all.isEmpty else { return [] }
        let numbers = ["PODS", "WAITING", "GPUS", hourlyTitle]
        var table = Table(["NAMESPACE"] + numbers + ["GROUPS"])
        table.numbers = Set(numbers)
        for use in all.prefix(Self.mostRows) {
            table.add(
                use.name, use.pods.groupedText, use.waitingPods.groupedText, ScanText.gpus(use.share),
                ScanText.cell(use.share.hourly), ScanText.list(scan.groupLabels(usedBy: use.name), most: 3))
        }
        return lines(of: table, cutting: ["GROUPS", "NAMESPACE"]) + more(than: all.count)
    }

    private var accounts: [String] {
        guard !scan.groups.isEmpty, let all = scan.accounts, let own = scan.ownAccounts else { return [] }
        var table = Table("SERVICE ACCOUNT", "CAN", "THROUGH")
        for account in own.prefix(Self.mostRows) {
            guard let grant = account.grants.first else { continue }
            let rest = account.grants.count > 1 ? " (+\(account.grants.count - 1))" : ""
            table.add(account.subject.title, grant.ability + rest, grant.role)
        }
        let system = all.count - own.count
        let note = "Not shown: \(ScanText.count(system, "account")) of system components; -o json lists all."
        return (own.isEmpty ? [] : lines(of: table, cutting: ["THROUGH", "SERVICE ACCOUNT", "CAN"]))
            + more(than: own.count) + (system > 0 ? [terminal.styled(note, .dim)] : [])
    }

    private func more(than count: Int) -> [String] {
        count > Self.mostRows ? ["and \((count - Self.mostRows).groupedText) more; -o json lists all."] : []
    }

    private var verdicts: [String] {
        guard let opinions, !opinions.isEmpty else { return [] }
        return [terminal.styled("If the policies were enforced and each group were a new pool:", .bold)]
            + opinions.flatMap { opinion in
                let style: Terminal.Style =
                    opinion.answer == .denied ? .red : opinion.answer == .allowed ? .green : .yellow
                let subject = printable(opinion.group.label, limit: 50) + (opinion.subject.map { ", \($0)" } ?? "")
                let head = "  \(subject): \(terminal.styled(opinion.answer.title, style))"
                return [head]
                    + opinion.reasons.flatMap {
                        ScanText.wrapped($0.text, width: Self.width, first: "    ", indent: "      ")
                    }
            }
    }

    private var warnings: [String] {
        let mark = "warning:"
        return scan.problems.flatMap { problem in
            wrapped("\(mark) \(problem.message)").enumerated().map { index, line in
                index == 0 ? terminal.styled(mark, .yellow) + line.dropFirst(mark.count) : line
            }
        }
    }
}

extension ClusterScan {
    func groupLabels(usedBy namespace: String) -> [String] {
        groups.filter { $0.namespaces?.contains { $0.name == namespace } == true }.map(\.label)
    }
}
