import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Providers

/// All agents; those that need a person first.
struct AgentsPage {
    let agents: [AgentConfig]
    let figures: AgentFigures
    let address: PageAddress
    let scope: String
    /// Whether the controller's namespace was not read.
    var lacksSharedAgents: Bool = false

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        let agents = try await visit.all(AgentConfig.self)
        let figures = AgentFigures(
            tasks: try await visit.taskOutlines(),
            ledgers: try await visit.unlessForbidden { try await visit.all(SpendLedger.self) }, now: visit.now)
        let home: String = try await visit.session.namespaceOfController()
        return AgentsPage(
            agents: agents, figures: figures, address: visit.address, scope: visit.scope,
            lacksSharedAgents: visit.namespaces != .all && !visit.namespaces.names.contains(home)
        ).page
    }

    var page: ConsolePage {
        let sorted = agents.map { (rank: GuardedObject($0).attention == nil ? 1 : 0, agent: $0) }
            .sorted { ($0.rank, $0.agent.key) < ($1.rank, $1.agent.key) }.map(\.agent)
        let paging = Paging(total: sorted.count, at: address)
        let table = ConsoleTable(
            caption: "Agents",
            columns: [
                .title("Agent"), .prose("Model for new sessions"), .short("Risk class"), .number("Tasks"),
                .number("Denied"),
                .number("Spend this month"), .short("Breaker"), .short("State"),
            ], rows: sorted[paging.range].map(row))
        let empty = ConsoleParts.empty(
            "No agents yet", "An AgentConfig defines an agent, its owner and what it is allowed to do.")
        let shared: HTML = ConsoleParts.quiet(
            "Agents that work in several namespaces are missing, because they belong to the controller's namespace.")
        return ConsolePage(
            title: "Agents", section: .agents,
            below: "Agents that can request changes \(scope), and the models they use.",
            content: (agents.isEmpty
                ? [empty]
                : [
                    HTML("div", ["class": "agents"], table.html), paging.html,
                    ConsoleParts.quiet("Deleted tasks are not counted. Spend includes only GPU costs."),
                ]) + [lacksSharedAgents ? shared : ""])
    }

    private func row(_ agent: AgentConfig) -> [HTML] {
        let (object, spec) = (GuardedObject(agent), agent.status.admitted ?? agent.spec)
        let tasks = figures.tasks(of: agent.key)
        func count(_ number: Int?, phase: TaskPhase?) -> HTML {
            let query = ["agent": agent.metadata.name, "phase": phase?.rawValue ?? ""]
            let address = PageAddress(ConsoleSection.tasks.path, query: query).text
            return number.map { $0 == 0 ? "0" : ConsoleParts.link($0.groupedText, to: address) } ?? ConsoleParts.unknown
        }
        let spend = figures.spend(of: agent.key).map { $0.text.map(ConsoleParts.amounts) ?? ConsoleParts.none }
        return [
            ConsoleParts.lines(
                ConsoleParts.link(agent.metadata.name, to: object.path),
                "\(agent.metadata.namespace) · team \(spec.owner.team)"),
            Self.model(of: agent), HTML(ConsoleParts.words(ofState: spec.riskClass.rawValue)),
            count(tasks?.all, phase: nil), count(tasks?.denied, phase: .denied), spend ?? ConsoleParts.unknown,
            agent.status.breakers.contains(where: \.isOpen)
                || agent.status.conditions[ConditionType.circuitBreakerOpen] != nil
                ? ConsoleParts.badge("Open", .danger) : HTML("span", ["class": "quiet"], "closed"),
            ConsoleParts.inline([
                ConsoleParts.state(object.state), spec.enabled ? "" : ConsoleParts.badge("Disabled", .danger),
            ]),
        ]
    }

    private static func model(of agent: AgentConfig) -> HTML {
        guard let share = agent.status.rollout?.servedShare else {
            return HTML("span", ["class": "quiet"], "none yet")
        }
        let names = RevisionNames(agent)
        guard share.weight > 0 else {
            return HTML(names.outline.spec(ofRevision: share.stable)?.model ?? names.text(of: share))
        }
        return HTML(
            "div", ["class": "size"], HTML(names.text(of: share)), RolloutView.bar(of: share, names: names).html)
    }
}
