import HTML
import InterlockAPI
import KubeCore
import Summaries

/// The nodes that leave their pools: when, with which pods, and how to keep them.
struct DrainsCard {
    let drains: [NodeDrain]
    /// An overview links to the pools, and leaves the provider's routine removals and long lists to their pages.
    let isOverview: Bool
    let now: Timestamp

    private static let overviewRows: Int = 10

    /// Empty if there is nothing to show.
    var html: HTML {
        let all: [NodeDrain] = drains.filter { !isOverview || $0.needsAttention }.sorted { $0.isBefore($1) }
        guard !all.isEmpty else { return "" }
        let shown: [NodeDrain] = isOverview ? Array(all.prefix(Self.overviewRows)) : all
        let table = ConsoleTable(
            caption: "Upcoming drains", columns: [.title("Node"), .short("Drain"), .prose("Pods"), .prose("Reason")],
            rows: shown.map { row($0) })
        var content: [HTML] = [table.html]
        if all.count > shown.count {
            content.append(ConsoleParts.quiet("See the pool pages for \(all.count - shown.count) more."))
        }
        return ConsoleParts.card("Upcoming drains", id: "drains", content)
    }

    private func row(_ drain: NodeDrain) -> [HTML] {
        let address: String = ConsoleSection.path(of: GPUNodePool.kind, drain.pool) + "#drains"
        let pool: HTML = isOverview ? ConsoleParts.link("\(drain.pool)", to: address) : HTML([HTML]())
        let unscheduled: String = drain.obstacle == nil ? "not scheduled" : "blocked"
        let time: HTML = drain.node.drainAt.map { ConsoleParts.time($0, now: now) } ?? HTML(unscheduled)
        let admitted: String = drain.node.admittedUntil == nil ? "" : "still admitted"
        let pods: String = drain.pods ?? "none listed"
        let obstacle: String = drain.obstacle.map { "Blocked: \($0)" } ?? ""
        return [
            ConsoleParts.lines(HTML(drain.node.name), pool), ConsoleParts.lines(time, HTML(admitted)), HTML(pods),
            ConsoleParts.lines(HTML(drain.cause), HTML(obstacle)),
        ]
    }
}
