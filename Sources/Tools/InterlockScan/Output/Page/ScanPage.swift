import HTML
import InterlockAPI
import KubeCore

/// A scan as one web page that loads nothing and runs no script.
package struct ScanPage {
    let scan: ClusterScan
    let opinions: [PolicyOpinion]?

    /// - Parameter opinions: nil without policies.
    package init(_ scan: ClusterScan, opinions: [PolicyOpinion]? = nil) {
        self.scan = scan
        self.opinions = opinions
    }

    package var text: String {
        let head: [HTML] = [
            HTML("meta", ["charset": "utf-8"]),
            HTML("meta", ["name": "viewport", "content": "width=device-width, initial-scale=1"]),
            HTML(
                "meta",
                ["http-equiv": "Content-Security-Policy", "content": "default-src 'none'; style-src 'unsafe-inline'"]),
            .title("GPUs of \(scan.server)"), HTML("style", [:], HTML(ScanStyle.sheet)),
        ]
        let charts = HTML("div", ["class": "pair"], costChart.html, namespaceChart.html)
        let parts =
            scan.groups.isEmpty ? [] : [tiles, charts, limitChart.html, verdicts, groupTable, namespaceTable, accounts]
        return HTML.document(head, [HTML("main", [:], [BarChart.definitions, header] + parts + [warnings, footer])])
            + "\n"
    }

    private var header: HTML {
        let place = "interlock scan · \(scan.server) · \(scan.time)"
        let gaps = HTML("a", ["href": "#warnings"], HTML(ScanText.count(scan.problems.count, "warning")))
        return HTML(
            "header", [:], HTML("p", ["class": "place"], [HTML(place)] + (scan.problems.isEmpty ? [] : [" · ", gaps])),
            HTML("h1", [:], HTML(scan.costSentence)),
            HTML("p", ["class": "place"], HTML(scan.priceSentences.joined(separator: " "))))
    }

    // MARK: The answer

    private var tiles: HTML {
        HTML(
            "div", ["class": "tiles"], tile("Current cost", scan.hourly, tone: "used"), limitTile, unrequestedTile,
            accessTile)
    }

    private func tile(_ title: String, figure: String, unit: String = "", note: String, tone: String) -> HTML {
        HTML(
            "section", ["class": "card tile \(tone)"], HTML("h2", [:], HTML(title)),
            HTML("p", ["class": "big"], HTML(figure), HTML("small", [:], HTML(" " + unit))), HTML("p", [:], HTML(note)))
    }

    private func tile(_ title: String, _ amount: Amount, tone: String) -> HTML {
        guard amount.isWhole || amount.known > .zero else {
            return tile(title, figure: "Unknown", note: "See the warnings below", tone: tone)
        }
        return tile(
            title, figure: ScanText.cell(amount), unit: "\(scan.currency)/h",
            note: "\(amount.isWhole ? "" : "At least ")\(ScanText.month(amount.known)) \(scan.currency) per month",
            tone: tone)
    }

    private var limitTile: HTML {
        let title = "Cost at the limits"
        let open = scan.unlimitedGroups.map(\.label)
        guard open.isEmpty else {
            return tile(title, figure: "Unlimited", note: "No limit: \(ScanText.list(open, most: 2))", tone: "endless")
        }
        guard scan.groups.contains(where: { $0.limitReason == nil }) else {
            return tile(title, figure: "Unknown", note: "No limit was read", tone: "room")
        }
        return tile(title, scan.hourlyAtLimits, tone: "room")
    }

    private var unrequestedTile: HTML {
        let title = "Unallocated"
        guard let share = scan.unrequested else {
            return tile(title, figure: "Unknown", note: "The pods were not read", tone: "free")
        }
        let month =
            "\(share.hourly.isWhole ? "" : "At least ")\(ScanText.month(share.hourly.known)) \(scan.currency) per month"
        return tile(
            title, figure: ScanText.cell(share), unit: "of \(ScanText.count(scan.gpus, "GPU"))",
            note: share.hourly == .unknown ? "Their price is unknown" : month, tone: "free")
    }

    private var accessTile: HTML {
        let title = "Can change capacity"
        guard let own = scan.ownAccounts else {
            return tile(title, figure: "Unknown", note: "The roles were not read", tone: "plain")
        }
        let strong = own.count { $0.power < .workloads }
        return tile(
            title, figure: strong.groupedText, unit: strong == 1 ? "service account" : "service accounts",
            note: "\((own.count - strong).groupedText) more can start pods", tone: "plain")
    }

    // MARK: Charts

    /// Without any price, the bars show GPUs.
    private var showsMoney: Bool { scan.hourly.known > .zero }

    private var unit: String { showsMoney ? "\(scan.currency) per hour" : "GPUs" }

    private func length(of share: GPUShare) -> Double { showsMoney ? share.hourly.known.length : share.gpus }

    private var costChart: BarChart {
        let rows = scan.groups.filter { $0.nodes > 0 }.map { group in
            let all = showsMoney ? group.hourly.known.length : Double(group.gpus)
            let free = group.unrequested.map(length) ?? 0
            return BarChart.Row(
                label: group.label, detail: group.contents,
                segments: [(.used, all - free), (.free, free)],
                figure: showsMoney ? ScanText.cell(group.hourly) : group.gpusCell)
        }
        let legend: [(BarChart.Shade, String)] = [(.used, "allocated"), (.free, "unallocated")]
        return BarChart(
            title: "Usage by group", subtitle: unit, legend: scan.unrequested == nil ? [] : legend, rows: rows)
    }

    private var namespaceChart: BarChart {
        let rows = (scan.namespaces ?? []).filter { $0.share.parts > 0 }.map { use in
            let gpus = ScanText.gpus(use.share)
            return BarChart.Row(
                label: use.name, detail: "\(gpus) \(gpus == "1" ? "GPU" : "GPUs"), \(ScanText.count(use.pods, "pod"))",
                segments: [(.used, length(of: use.share))], figure: showsMoney ? ScanText.cell(use.share.hourly) : gpus)
        }
        return BarChart(title: "Usage by namespace", subtitle: unit, rows: rows)
    }

    private var limitChart: BarChart {
        func row(_ group: ScannedGroup) -> BarChart.Row {
            let now = group.hourly.known.length
            var row = BarChart.Row(
                label: group.label, detail: group.maker.title, segments: [(.used, now)], figure: group.limitCells.hourly
            )
            switch group.limit {
            case .limited: row.segments.append((.room, group.hourlyAtLimit.known.length - now))
            case .unknown: row.figure = "unknown"
            case .unlimited:
                row.segments.append((.endless, 0))
                row.isAlarming = true
            }
            return row
        }
        let closed = scan.groups.filter { if case .unlimited = $0.limit { false } else { true } }
        let isKnown = scan.groups.contains { if case .unknown = $0.limit { false } else { true } }
        let ordered = scan.unlimitedGroups + closed.sorted { $0.hourlyAtLimit.known > $1.hourlyAtLimit.known }
        return BarChart(
            title: "Cost at the limits, by group",
            subtitle: "\(scan.currency) per hour, with the most expensive mix of instance types",
            legend: [(.used, "running"), (.room, "can scale up without an edit"), (.endless, "no limit")],
            rows: isKnown && scan.hourlyAtLimits.known > .zero ? ordered.map(row) : [])
    }

    // MARK: The end

    private var warnings: HTML {
        guard !scan.problems.isEmpty else { return HTML([]) }
        return HTML(
            "section", ["class": "card", "id": "warnings"], HTML("h2", [:], "Warnings"),
            HTML("ul", [:], scan.problems.map { HTML("li", [:], HTML($0.message)) }))
    }

    private var footer: HTML {
        let commands = [scan.rightsSentence, scan.nextSentence].compactMap(\.self).map { sentence in
            let parts = sentence.split(separator: "`", omittingEmptySubsequences: false).map { HTML(String($0)) }
            return HTML("p", ["class": "next"], parts.enumerated().map { $0 % 2 == 1 ? HTML("code", [:], $1) : $1 })
        }
        return HTML("footer", [:], commands)
    }
}

extension Money {
    fileprivate var length: Double { Double(millionths) / Double(Self.scale) }
}

extension ScannedGroup {
    /// As in `24 × nvidia-h100-80gb`.
    fileprivate var contents: String {
        let classes = Set(machines.map(\.gpuClass))
        guard classes.count == 1 else { return "\(gpusCell) GPUs of \(classes.count) classes" }
        return "\(gpusCell) × \(machines.first?.gpuClass ?? "unknown class")"
    }
}
