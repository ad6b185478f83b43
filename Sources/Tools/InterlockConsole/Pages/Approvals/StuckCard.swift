import HTML
import KubeCore
import Summaries

/// The tasks, pools and leases that are stuck. Overdue approvals are in the queue below it.
struct StuckCard {
    private static let mostListed = 10

    let items: [StuckItem]
    let now: Timestamp

    var html: HTML {
        let shown = items.filter { $0.reason != .approvalOverdue }
        guard !shown.isEmpty else { return "" }
        let rest = shown.count - Self.mostListed
        let more =
            rest > 0
            ? [ConsoleParts.quiet("\(rest) more are not shown. To list all, run interlock status -A -o json.")] : []
        return ConsoleParts.card("Stuck", id: "stuck", shown.prefix(Self.mostListed).map(row) + more)
    }

    private func row(_ item: StuckItem) -> HTML {
        let path = item.kind.map { ConsoleSection.path(of: $0, item.key) } ?? ConsoleSection.approvals.path
        let title = ConsoleParts.inline([
            ConsoleParts.badge(
                ConsoleParts.words(ofState: item.reason.rawValue), item.reason.isFailure ? .danger : .wait),
            item.reason == .endOverdue
                ? HTML("strong", [:], HTML(item.subject)) : ConsoleParts.link(item.subject, to: path),
            ConsoleParts.time(item.since, now: now),
        ])
        return HTML(
            "div", [:], title, HTML("p", [:], HTML(item.message)), ConsoleParts.quiet("Next step: \(item.remedy)"))
    }
}
