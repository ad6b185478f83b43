import Evidence
import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

/// One pool: its size now and over time, what it costs, and what bounds it.
struct PoolPage {
    let pool: GPUNodePool
    let plan: PlanView
    /// Those that change the pool.
    let tasks: Result<[AgentTask], ClientError>
    /// Those that match the pool; nil if the visitor may not read them.
    let policies: [GuardPolicy]?
    /// The pool's acts `Admitted`; nil without a journal.
    var admissions: [JournalEntry]?
    var timeline: HTML = ""
    let address: PageAddress

    private var now: Timestamp { plan.now }

    static func read(_ pool: GPUNodePool, _ visit: ConsoleVisit) async throws -> ConsolePage {
        let (object, metadata) = (GuardedObject(pool), pool.metadata)
        let labels = try await visit.session.namespaceLabels()?[metadata.namespace]
        let policies = try await visit.unlessForbidden { try await visit.all(GuardPolicy.self) }?.filter {
            PolicySet.compile($0)
                .covers(.gpuNodePool, labels: metadata.labels, namespace: metadata.namespace, namespaceLabels: labels)
        }
        return PoolPage(
            pool: pool, plan: try await PlanView.read(object, visit),
            tasks: try await visit.tasks(in: metadata.namespace) { TaskOutline($0).pools.contains(pool.key) },
            policies: policies, admissions: try visit.journal.map { try admissions(of: pool, in: $0) },
            timeline: try ObjectTimeline.card(of: object, with: pool.ownActs, visit), address: visit.address
        ).page
    }

    /// The timeline of the same page warns if the journal is damaged.
    private static func admissions(of pool: GPUNodePool, in journal: JournalFolder) throws -> [JournalEntry] {
        var filter = JournalFilter()
        (filter.kind, filter.act) = (GPUNodePool.kind.kind, ActName.admitted)
        (filter.namespace, filter.name) = (pool.metadata.namespace, pool.metadata.name)
        var acts = try journal.acts(filter)
        var entries: [JournalEntry] = []
        while let act = try acts.next() { if act.entry.object.uid == pool.metadata.uid { entries.append(act.entry) } }
        return entries
    }

    var page: ConsolePage {
        let figures = PoolFigures(pool: pool)
        let known: [AgentTask] = if case .success(let tasks) = tasks { tasks } else { [] }
        let sizes = SizeChart(
            pool: pool, history: SizeHistory(pool, tasks: known, admissions: admissions ?? []),
            hasJournal: admissions != nil, address: address, now: now)
        let parts = ObjectParts(plan: plan)
        let drains: HTML = DrainsCard(drains: NodeDrain.all(of: pool), isOverview: false, now: now).html

        return ConsolePage(
            title: pool.metadata.name, section: .pools, above: parts.above("Pool"),
            below: HTML([figures.machines, figures.spec.region].filter { !$0.isEmpty }.joined(separator: " in ")),
            content: parts.notices(pool.status.conditions) + [
                parts.edit, Tile.row(tiles(figures)), drains,
                parts.layout(main: [sizes.card, terms], side: [facts(figures), rules]),
                parts.tasks(tasks, title: "Tasks for this pool"), timeline,
            ], binding: plan.binding)
    }

    private func tiles(_ figures: PoolFigures) -> [Tile] {
        guard let size = figures.size else {
            return [Tile(label: "Size", value: "not admitted", note: "no nodes")]
        }
        let full = pool.status.admittedHourlyCost.map { cost in
            Tile(
                label: "Cost at admitted size", value: cost.text, unit: "\(pool.status.currency ?? "")/h",
                note: "if all admitted capacity is running")
        }
        return [
            Tile(label: "Size", value: size.groupedText, unit: figures.spec.sizeUnit, note: figures.ready),
            Tile(label: "GPUs", value: figures.gpus.groupedText, note: PoolFigures.list(figures.spec.allGPUClasses)),
            PoolFigures.costTile("Current cost", of: [pool]),
            full ?? Tile(label: "Cost at admitted size", value: "unknown"),
        ]
    }

    private func facts(_ figures: PoolFigures) -> HTML {
        let (spec, status) = (figures.spec, pool.status)
        func text(_ names: [String]) -> HTML? { names.isEmpty ? nil : HTML(PoolFigures.list(names)) }
        let existing = status.machines.map { "\($0.nodes) × \($0.instanceType ?? $0.gpuClass)" }
        let facts = ConsoleParts.facts([
            ("Size limits", HTML(figures.bounds)), ("Utilization", figures.use(now: now)),
            ("Instance types", text(spec.allInstanceTypes)),
            ("Capacity types", text(spec.allCapacityTypes.map(\.rawValue))), ("Zones", text(spec.zones)),
            ("Running", text(existing)), ("Provider", status.provider.map { "\($0.kind) \($0.name)" }),
            ("Retires", spec.retireAfterIdle.map { "after \($0) idle" }),
        ])
        return ConsoleParts.card(
            status.admitted == nil ? "Requested spec" : "Admitted spec", id: "admitted",
            (figures.bar.map { [$0.html, PoolFigures.legend] } ?? []) + [facts])
    }

    /// What changes the size without a new admission.
    private var terms: HTML {
        let (spec, status) = (PoolFigures(pool: pool).spec, pool.status)
        func time(_ word: String, _ time: Timestamp?) -> HTML {
            time.map { HTML(["\(word) ", ConsoleParts.time($0, now: now)]) } ?? ""
        }
        var rows = status.activeLeases.map { lease -> [HTML] in
            let task = ConsoleSection.path(
                of: AgentTask.kind, ObjectKey(namespace: pool.metadata.namespace, name: lease.taskName))
            return [
                "Leased up to \(spec.sizeText(lease.replicas))",
                HTML(["for task ", ConsoleParts.link(lease.taskName, to: task)]),
                time("ends", lease.until),
            ]
        }
        if let own = status.ownLease { rows.append(["Lease on the pool", "", time("ends", own.until)]) }
        rows += status.scaleDowns.map { scaleDown in
            let change = (scaleDown.task ?? scaleDown.agent).map { "by the nodes of \($0)" }
            return [
                "Scaled down \(change ?? "to \(spec.sizeText(scaleDown.replicas))")", HTML(scaleDown.message),
                scaleDown.until == nil ? time("started", scaleDown.at) : time("ends", scaleDown.until),
            ]
        }
        guard !rows.isEmpty else { return "" }
        let table = ConsoleTable(
            caption: "Leases and scale-downs", columns: [.title("Change"), .prose("Reason"), .short("When")], rows: rows
        )
        return ConsoleParts.card("Leases and scale-downs", id: "terms", [table.html])
    }

    private var rules: HTML {
        let items = policies?.sorted { $0.metadata.name < $1.metadata.name }.map { policy in
            HTML(
                "li", ["class": "spread"],
                ConsoleParts.link(policy.metadata.name, to: PolicyFacts.address(of: policy.metadata.name)),
                PolicyFacts.badge(policy.spec.enforcement))
        }
        let other = items == nil ? "You do not have permission to read policies." : "No policy matches this pool."
        return ConsoleParts.card(
            "Policies", id: "policies",
            [items?.isEmpty == false ? HTML("ul", ["class": "rows"], items ?? []) : ConsoleParts.quiet(other)])
    }
}
