import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries
import Text

/// All pools, the most expensive first.
struct PoolsPage {
    let pools: [GPUNodePool]
    /// Nil if the visitor may not read them.
    let tasks: [TaskOutline]?
    let address: PageAddress
    let scope: String
    let now: Timestamp

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        PoolsPage(
            pools: try await visit.all(GPUNodePool.self),
            tasks: try await visit.taskOutlines(), address: visit.address,
            scope: visit.scope, now: visit.now
        ).page
    }

    var page: ConsolePage {
        let below: HTML = "The GPU nodes that Interlock has admitted \(scope)."
        guard !pools.isEmpty else {
            let advice =
                "A GPUNodePool describes a group of GPU nodes. Run interlock init to generate pools for your existing nodes."
            return ConsolePage(
                title: "Pools", section: .pools, below: below, content: [ConsoleParts.empty("No pools yet", advice)])
        }
        let waiting = waiting
        let sorted = pools.sorted {
            ($1.status.hourlyCost ?? .zero, $0.key) < ($0.status.hourlyCost ?? .zero, $1.key)
        }
        let paging = Paging(total: sorted.count, at: address)
        let table = ConsoleTable(
            caption: "Pools",
            columns: [
                .title("Pool"), .prose("Size"), .prose("Utilization"), .number("Cost"), .short("Pending"),
                .short("State"),
            ],
            rows: sorted[paging.range].map { row($0, waiting: waiting.map { [key = $0.key] in $0[key] ?? 0 }) })
        let leaving: [NodeDrain] = pools.flatMap { NodeDrain.all(of: $0) }
        let drains: HTML = DrainsCard(drains: leaving, isOverview: true, now: now).html
        return ConsolePage(
            title: "Pools", section: .pools, below: below,
            content: [
                Tile.row(tiles), drains, HTML("div", ["class": "pools"], table.html), PoolFigures.legend, paging.html,
            ])
    }

    private var waitingTasks: [TaskOutline]? {
        tasks?.filter { $0.phase == .awaitingApproval && !$0.pools.isEmpty }
    }

    private var waiting: [ObjectKey: Int]? {
        waitingTasks.map { tasks in
            Dictionary(tasks.flatMap(\.pools).map { ($0, 1) }, uniquingKeysWith: +)
        }
    }

    private var tiles: [Tile] {
        let figures = pools.map(PoolFigures.init)
        let classes = Set(figures.filter { $0.gpus > 0 }.flatMap(\.spec.allGPUClasses))
        let leases = pools.flatMap(\.status.activeLeases)
        let end = leases.compactMap(\.until).min()
        let edits = pools.count { GuardedObject($0).isWaiting }
        let waiting = waitingTasks.map { $0.count + edits }
        return [
            Tile(
                label: "GPUs admitted", value: figures.reduce(0) { $0 &+ $1.gpus }.groupedText,
                note:
                    "in \(NumberText.count(pools.count, "pool")), \(NumberText.count(classes.count, "GPU class", plural: "GPU classes"))"
            ),
            PoolFigures.costTile("Current cost", of: pools),
            Tile(
                label: "Leases", value: leases.count.groupedText,
                note: end.map { "the next ends in \(ConsoleParts.length($0 - now))" }),
            Tile(
                label: "Awaiting approval", value: waiting?.groupedText ?? "unknown",
                note: waiting == nil ? "no permission to read tasks" : "changes to pools",
                tone: (waiting ?? 0) > 0 ? .wait : .plain),
        ]
    }

    private func row(_ pool: GPUNodePool, waiting: Int?) -> [HTML] {
        let (figures, object) = (PoolFigures(pool: pool), GuardedObject(pool))
        let size = figures.size.map { size in
            let about = [figures.ready, figures.bounds].compactMap(\.self).joined(separator: " · ")
            return HTML(
                "div", ["class": "size"],
                HTML(
                    "div", ["class": "spread"], HTML("strong", [:], HTML(figures.spec.sizeText(size))),
                    ConsoleParts.quiet(about)), figures.bar?.html ?? "")
        }
        let tasks = waiting.map {
            $0 == 0 ? ConsoleParts.none : ConsoleParts.link(NumberText.count($0, "task"), to: object.path + "#tasks")
        }
        return [
            ConsoleParts.lines(
                ConsoleParts.link(pool.metadata.name, to: object.path),
                "\(pool.metadata.namespace) · \(figures.machines)"),
            size ?? HTML("span", ["class": "quiet"], "not admitted"), figures.use(now: now), figures.cost,
            object.isWaiting && waiting == 0
                ? ConsoleParts.link("1 edit", to: object.path) : tasks ?? ConsoleParts.unknown,
            ConsoleParts.state(object.state),
        ]
    }
}
