import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// One change in the record of verdicts, with its repeats.
struct VerdictPage {
    private static let maximumRepeats: Int = 25

    let entry: RecordedVerdicts.Entry
    let now: Timestamp
    var deletedTask: String?

    private var group: VerdictGroup { entry.group }

    static func address(of entry: RecordedVerdicts.Entry) -> String { "/writes/\(entry.namespace)/\(entry.group.id)" }

    static func read(_ id: String, in namespace: String, _ visit: ConsoleVisit) async throws -> ConsolePage {
        let verdicts = try await visit.session.verdicts(in: [namespace], since: Timestamp(seconds: 0))
        if let entry = verdicts.entries.first(where: { $0.group.id == id || $0.earlierIDs.contains(id) }) {
            return VerdictPage(entry: entry, now: visit.now).page
        }
        return verdicts.unreadable.first.map { .refusal($0.reason, in: .writes) }
            ?? .error(404, "The record of namespace \(namespace) does not contain this verdict. It may have expired.")
    }

    /// What the record knows about a task that was deleted; nil if it knows nothing.
    static func read(deletedTask name: String, in namespace: String, _ visit: ConsoleVisit) async throws -> ConsolePage?
    {
        guard let entry = try await visit.session.verdicts(ofTask: name, in: namespace).first else { return nil }
        var page: ConsolePage = VerdictPage(entry: entry, now: visit.now, deletedTask: name).page
        page.content.insert(
            ConsoleParts.notice(.plain, "AgentTask \(name) was deleted. This is its latest recorded verdict."), at: 0)
        page.section = .tasks
        page.status = 404
        return page
    }

    static func badge(_ group: VerdictGroup) -> HTML { ConsoleParts.badge(group.result, tone(of: group.outcome)) }

    static func tone(of outcome: WriteOutcome) -> Tone {
        let phase: TaskPhase =
            switch outcome {
            case .allowed, .approved: .succeeded
            case .approvalNeeded, .undecided: .awaitingApproval
            case .denied: .denied
            }
        return ConsoleParts.tone(ofState: phase.rawValue)
    }

    var page: ConsolePage {
        ConsolePage(
            title: group.summary, section: group.source == .write ? .writes : .policies, above: [Self.badge(group)],
            content: [ConsoleParts.card("Verdict", [facts, advice])] + group.changes.map(card) + [repeats])
    }

    private var facts: HTML {
        ConsoleParts.facts([
            ("Reason", group.cause.isEmpty ? nil : HTML(group.cause)),
            ("Decision", decision), ("Request", group.occurrences.last.flatMap(link)),
            ("Policy", group.policy.map { ConsoleParts.link($0, to: PolicyFacts.address(of: $0)) }),
            ("Agent", group.agent.map { HTML($0) }), ("User", group.user.map { HTML($0) }),
            ("Namespace", HTML(entry.namespace)),
        ])
    }

    private var decision: HTML? {
        let answers: [HTML] = entry.answers.map {
            ConsoleParts.lines(HTML($0.result), ConsoleParts.quoted($0.justification))
        }
        return answers.isEmpty ? nil : HTML("div", [:], answers)
    }

    private var advice: HTML {
        guard group.outcome == .approvalNeeded, group.sample != nil, group.changes.allSatisfy(\.effects.isEmpty) else {
            return ""
        }
        let command = HTML("code", [:], HTML("interlock policy suggest -n \(entry.namespace)"))
        return HTML(
            "p", ["class": "quiet small"], ["To see whether an entry of spec.allow would cover it, run ", command])
    }

    private func card(of change: RecordedChange) -> HTML {
        func list(_ items: [HTML]) -> HTML? {
            items.isEmpty ? nil : HTML("div", [:], items.map { HTML("div", [:], $0) })
        }
        let facts: [(name: String, value: HTML?)] = [
            ("Effects", list(change.effects.map { HTML($0.text) })),
            ("Actions", list(change.actions.map { HTML($0.rawValue) })),
            ("Fields", list(change.paths.map { HTML("code", [:], HTML($0)) })),
        ]
        guard facts.contains(where: { $0.value != nil }) else { return "" }
        return ConsoleParts.card("\(change.kind.name) \(change.name)", [ConsoleParts.facts(facts)])
    }

    private func link(toTaskOf occurrence: VerdictOccurrence) -> HTML? {
        group.task(of: occurrence).map {
            $0 == deletedTask ? HTML($0) : ConsoleParts.link($0, to: "/agenttask/\(entry.namespace)/\($0)")
        }
    }

    private var repeats: HTML {
        let shown: [VerdictOccurrence] = group.occurrences.suffix(Self.maximumRepeats).reversed()
        let rows: [[HTML]] = shown.map { occurrence in
            let name = HTML(occurrence.name ?? NumberText.count(occurrence.count, "request"))
            let task: HTML? = link(toTaskOf: occurrence)
            return [
                group.source == .task ? task ?? name : ConsoleParts.lines(name, task ?? ""),
                ConsoleParts.time(occurrence.at, now: now),
            ]
        }
        return ConsoleParts.card(
            group.count == 1 ? "Requested once" : "Requested \(group.count.groupedText) times",
            [ConsoleTable(caption: "Latest requests", columns: [.title("Object"), .short("When")], rows: rows).html])
    }
}
