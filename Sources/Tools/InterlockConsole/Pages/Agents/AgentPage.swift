import Differences
import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Providers

/// One agent: its rollout, its configuration, and what it has asked for.
struct AgentPage {
    let agent: AgentConfig
    let plan: PlanView
    /// Those that the agent has requested.
    let tasks: Result<[AgentTask], ClientError>
    /// Nil if the visitor may not read them.
    var ledgers: [SpendLedger]?
    let mayCommand: Bool
    var timeline: HTML = ""

    static func read(_ agent: AgentConfig, _ visit: ConsoleVisit) async throws -> ConsolePage {
        let (object, metadata) = (GuardedObject(agent), agent.metadata)
        return AgentPage(
            agent: agent, plan: try await PlanView.read(object, visit),
            tasks: try await visit.tasks(in: metadata.namespace) { $0.spec.agent == metadata.name },
            ledgers: try await visit.unlessForbidden { try await visit.all(SpendLedger.self) },
            // The admission policies let somebody who may only patch change nothing but their own approval.
            mayCommand: try await visit.session.mayTry("update", AgentConfig.kind, metadata.key),
            timeline: try ObjectTimeline.card(of: object, with: agent.ownActs(until: visit.now), visit)
        ).page
    }

    private var spec: AgentConfigSpec { agent.status.admitted ?? agent.spec }

    var page: ConsolePage {
        let (parts, names, rollout) = (ObjectParts(plan: plan), RevisionNames(agent), agent.status.rollout)
        let view = rollout.map { RolloutView(rollout: $0, names: names, now: plan.now) }
        let panel = rollout.map { RolloutPanel(agent: agent, rollout: $0, names: names, mayCommand: mayCommand) }
        let all = PageAddress(ConsoleSection.tasks.path, query: ["agent": agent.metadata.name])
        let release = view.map { [$0.card, $0.metrics, $0.evaluations, difference(names)] } ?? []
        let isAboutRollout = [ConditionReason.rolloutPaused, ConditionReason.rollingOut, ConditionReason.rolledBack]
            .contains(plan.object.state)
        return ConsolePage(
            title: agent.metadata.name, section: .agents,
            above: parts.above("Agent") + (spec.enabled ? [] : [ConsoleParts.badge("Disabled", .danger)]),
            below: "Owned by team \(spec.owner.team)\(spec.owner.onCall.map { ", on call: \($0)" } ?? "")",
            content: parts.notices(
                agent.status.conditions, without: isAboutRollout ? plan.object.message : rollout?.message) + [
                    parts.edit, Tile.row(tiles),
                    parts.layout(
                        main: [endpoints] + release,
                        side: [panel?.html ?? "", configuration]),
                    parts.tasks(tasks, title: "Tasks", all: all), timeline,
                ], binding: plan.binding + " " + (rollout?.place ?? ""))
    }

    private var tiles: [Tile] {
        let known: [AgentTask]? = if case .success(let tasks) = tasks { tasks } else { nil }
        let figures = AgentFigures(tasks: known?.map(TaskOutline.init), ledgers: ledgers, now: plan.now)
        let (counts, spend) = (figures.tasks(of: agent.key), figures.spend(of: agent.key))
        let open: [OpenBreaker] = agent.status.openBreakers(at: plan.now)
        return [
            Tile(label: "Risk class", value: ConsoleParts.words(ofState: spec.riskClass.rawValue)),
            Tile(
                label: "Tasks", value: counts?.all.groupedText ?? "unknown",
                note: counts.map { "\($0.waiting.groupedText) awaiting approval, \($0.denied.groupedText) denied" }),
            (spend ?? CurrencySums()).tile(
                "Spend this month", note: "on GPUs", otherwise: spend == nil ? "unknown" : "none"),
            Tile(
                label: "Circuit breaker", value: open.isEmpty ? "Closed" : "Open",
                note: open.compactMap(\.until).max().map { "for another \(ConsoleParts.length($0 - plan.now))" },
                tone: open.isEmpty ? .plain : .danger),
        ]
    }

    private func difference(_ names: RevisionNames) -> HTML {
        guard let before = names.outline.stable, let after = names.outline.newest, before != after else { return "" }
        let title =
            switch agent.status.rollout?.phase {
            case .completed?: "Changes in the latest revision"
            case .rolledBack?: "Changes that were rolled back"
            case .evaluating?, .progressing?, .paused?, nil: "Changes in the new revision"
            }
        let difference = ChangeDifference(change: agent.metadata.name, before: before.json, after: after.json)
        return ConsoleParts.card(title, id: "revisions", [DifferenceView.html(difference)])
    }

    private var configuration: HTML {
        func list(_ names: [String]) -> HTML? { names.isEmpty ? nil : ConsoleParts.values(names) }
        let flags = spec.flags.map { "\($0.name) \($0.percentage) %" + ($0.isDangerous ? ", dangerous" : "") }
        let facts = ConsoleParts.facts([
            ("Model", spec.model.isEmpty ? nil : HTML(spec.model)), ("Acts as", list(spec.users)),
            ("Tools", list(spec.tools)),
            ("Indexes", list(spec.retrieval.map(\.index))), ("Flags", list(flags)),
            ("Prompt", spec.prompt?.uri.map { HTML("code", [:], HTML($0)) }),
        ])
        let prompt = spec.prompt?.text.map {
            ConsoleParts.more("Prompt", [HTML("p", ["class": "said small"], HTML($0))])
        }
        return ConsoleParts.card(
            agent.status.admitted == nil ? "Requested configuration" : "Admitted configuration", id: "admitted",
            [facts, prompt ?? ""])
    }

    private var endpoints: HTML {
        guard !agent.status.endpoints.isEmpty else { return "" }
        let rows = agent.status.endpoints.map { endpoint -> [HTML] in
            [
                ConsoleParts.lines(HTML(endpoint.name), HTML(endpoint.message ?? "")), "\(endpoint.weight)",
                endpoint.latency.map { HTML($0) } ?? ConsoleParts.unknown,
                endpoint.errors.map { HTML($0) } ?? ConsoleParts.unknown,
            ]
        }
        let table = ConsoleTable(
            caption: "Endpoints",
            columns: [.title("Endpoint"), .number("Weight"), .number("Latency"), .number("Errors")],
            rows: rows)
        return ConsoleParts.card("Model endpoints", id: "endpoints", [table.html])
    }
}
