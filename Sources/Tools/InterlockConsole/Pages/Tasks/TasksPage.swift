import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Summaries

/// All tasks, the newest first.
struct TasksPage {
    let tasks: [TaskEntry]
    let address: PageAddress
    let scope: String
    let now: Timestamp

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        let words = visit.address["q"].map(SearchWords.init)
        let tasks = try await visit.list(AgentTask.kind) { TaskEntry($0, searchedFor: words) }
        return TasksPage(tasks: tasks, address: visit.address, scope: visit.scope, now: visit.now).page
    }

    var page: ConsolePage {
        let matching = tasks.filter(matches)
        let phase = address["phase"]
        let counts = Dictionary(matching.map { ($0.state, 1) }, uniquingKeysWith: +)
        let phases = TaskPhase.allCases.map(\.rawValue).filter { counts[$0] != nil || $0 == phase }
        let tabs =
            [
                ConsoleParts.Tab(
                    title: "All", count: matching.count, address: address.with("phase", nil), isCurrent: phase == nil)
            ]
            + phases.map {
                ConsoleParts.Tab(
                    title: ConsoleParts.words(ofState: $0), count: counts[$0] ?? 0, address: address.with("phase", $0),
                    isCurrent: $0 == phase)
            }
        let agents = Set(tasks.compactMap(\.agent) + [address["agent"]].compactMap(\.self)).sorted()
        let filters = ConsoleForm.filters(
            at: address,
            [
                .init(name: "q", label: "Text"),
                .init(name: "agent", label: "Agent", choices: [("", "Any")] + agents.map { ($0, $0) }),
                .init(
                    name: "days", label: "Time",
                    choices: [("", "Any"), ("1", "Last 24 hours"), ("7", "Last 7 days"), ("30", "Last 30 days")]),
            ], tabs: ConsoleParts.tabs("Phases", tabs))
        return ConsolePage(
            title: "Tasks", section: .tasks, below: "Changes requested by agents, users and tools \(scope).",
            content: [filters]
                + list(matching.filter { phase == nil || $0.state == phase }))
    }

    private func matches(_ task: TaskEntry) -> Bool {
        if let agent = address["agent"], task.agent != agent { return false }
        if let days = address["days"].flatMap({ UInt16($0) }), let since = task.since,
            now - since > .seconds(Int(days) * 86_400)
        {
            return false
        }
        return task.hasWords
    }

    private func list(_ tasks: [TaskEntry]) -> [HTML] {
        guard !tasks.isEmpty else {
            return [
                self.tasks.isEmpty
                    ? ConsoleParts.empty(
                        "No tasks yet", "An AgentTask requests a change. Agents create tasks over MCP or with kubectl.")
                    : ConsoleParts.empty("No matching tasks", "Remove a filter to see more.")
            ]
        }
        let paging = Paging(total: tasks.count, at: address)
        let shown = TaskEntry.newestFirst(tasks)[paging.range].compactMap { $0.listed.decoded() }
        return [Self.table(shown, now: now), paging.html]
    }

    static func newestFirst(_ tasks: [GuardedObject]) -> [GuardedObject] {
        let keys = tasks.map { ($0.since?.microseconds ?? 0, $0.metadata.key) }
        return tasks.indices.sorted { (keys[$1].0, keys[$0].1) < (keys[$0].0, keys[$1].1) }.map { tasks[$0] }
    }

    static func table(_ tasks: [GuardedObject], now: Timestamp) -> HTML {
        let rows = tasks.map { task -> [HTML] in
            let summary = task.summary
            let isExplained = ConsoleParts.tone(ofState: task.state) == .danger || summary == nil
            return [
                ConsoleParts.lines(
                    ConsoleParts.link(summary?.headline ?? task.metadata.name, to: task.path),
                    isExplained ? ConsoleParts.excerpt(task.message ?? "") : ConsoleParts.quoted(task.objective)),
                ConsoleParts.state(task.shownState),
                ConsoleParts.lines(HTML(task.agent ?? ""), HTML(task.metadata.namespace)),
                summary == nil ? "" : ConsoleParts.cost(of: summary),
                task.since.map { ConsoleParts.time($0, now: now) } ?? "",
            ]
        }
        return ConsoleTable(
            caption: "Tasks",
            columns: [.title("Change"), .short("State"), .short("Agent"), .number("Cost"), .short("When")], rows: rows
        ).html
    }
}
