import InterlockAPI
import KubeCore
import KubeRuntime
import Summaries
import Text

/// What a chat shows of a message, in reading order. Each text is one line, and none has markup.
struct EscalationCard: Sendable, Hashable {
    struct Fact: Sendable, Hashable {
        var name: String
        var value: String
    }

    struct List: Sendable, Hashable {
        var name: String
        var lines: [String]
    }

    /// `Pending approval: AgentTask shop/more-h100`.
    var subject: String
    /// The reason with the plan's sentence, or else `subject`.
    var title: String
    /// Whether the plan destroys something, or cannot be undone.
    var isDangerous: Bool = false
    /// Nil if the summary says the same in plainer words.
    var message: String?
    /// At most ten.
    var facts: [Fact] = []
    var lists: [List] = []
    var command: String?
    var footer: String

    private let room: EscalationRoom

    private var maximumEntries: Int { min(max(room.entries, 1), 10) }

    init(_ escalation: EscalationMessage, room: EscalationRoom) {
        self.room = room
        let (object, summary) = (escalation.object, escalation.summary)
        let name = "\(object.kind) " + (object.namespace.isEmpty ? object.name : "\(object.namespace)/\(object.name)")
        subject = EscalationText.plain("\(escalation.reason.title): \(name)")
        title = summary.map { room.line("\(escalation.reason.title): \($0.sentence)") } ?? subject
        if !escalation.isExplainedBySummary, !escalation.message.isEmpty {
            message = EscalationText.plain(escalation.message, limit: min(2_800, 3 * room.bytes))
        }
        command = escalation.command.map { EscalationText.plain($0) }
        let plan = escalation.plan.map { "plan \(DigestText.short($0))" }
        let parts = [summary == nil ? nil : name, plan, escalation.time.description, escalation.id]
        footer = EscalationText.plain(parts.compactMap(\.self).joined(separator: " · "))
        if let summary {
            add(summary, needs: escalation.needs, at: escalation.time)
        } else {
            add("Needs", escalation.needs)
            add("Impact", escalation.impact?.rawValue)
        }
        add("Until", escalation.until?.description)
        add("Requested by", escalation.requester)
        add("Agent", escalation.agent)
        // These come last and are attributed to the agent, because they are unverified.
        add(list: "The agent's objective", [escalation.objective ?? ""].filter { !$0.isEmpty })
        add(list: "The agent's justification", [escalation.justification ?? ""].filter { !$0.isEmpty })
    }

    private mutating func add(_ summary: PlanSummary, needs: String?, at time: Timestamp) {
        isDangerous = summary.impact == .destructive || summary.undo.kind == .impossible
        add("Impact", summary.impact.rawValue + (summary.impactCause.isEmpty ? "" : ", because \(summary.impactCause)"))
        add("Cost", summary.cost?.text ?? summary.costAbsence)
        add("Lasts", summary.term.text)
        add(summary.undo.kind == .impossible ? "Cannot be undone" : "Undo", summary.undo.text)
        add("Commit", summary.source?.text)
        add("Approvals", summary.approvals.text)
        // After an emergency, the plan has its approval and still needs a review.
        if summary.wasAdmitted || summary.approvals.text.isEmpty { add("Needs", needs) }
        add(list: "Drains", summary.drainLines)
        let work: [String] = summary.stoppedWorkLines(at: summary.wasAdmitted ? nil : time, limit: maximumEntries)
        if !work.isEmpty { lists.append(List(name: "Stops", lines: work.map(room.line))) }
        // The summary shortens this list, because its last line also counts the pods that the plan omits.
        let pods: [String] = summary.evictedPodLines(at: summary.wasAdmitted ? nil : time, limit: maximumEntries)
        if !pods.isEmpty {
            let lines: [String] = pods.map(room.line)
            lists.append(List(name: "Evicted pods", lines: lines))
        }
        if summary.changes.count > 1 {
            let harmfulFirst = summary.changes.sorted { $0.impact > $1.impact }
            add(list: "Changes", harmfulFirst.map { "\($0.headline) (\($0.impact.rawValue))" })
        }
        let rules = summary.rules.filter { $0.decision != .allow }
        add(list: "Rules", rules.map(\.sentence))
        add(list: "Budgets", summary.budgets.map(\.text))
        add(list: "Cost notes", summary.cost?.notes ?? [])
    }

    private mutating func add(_ name: String, _ value: String?) {
        if let value, !value.isEmpty { facts.append(Fact(name: name, value: room.line(value))) }
    }

    private mutating func add(list name: String, _ entries: [String]) {
        let entries = entries.filter { !$0.isEmpty }
        guard !entries.isEmpty else { return }
        var lines = entries.prefix(maximumEntries).map(room.line)
        if lines.count < entries.count { lines.append("and \((entries.count - lines.count).groupedText) more") }
        lists.append(List(name: name, lines: lines))
    }
}

extension EscalationMessage {
    fileprivate var isExplainedBySummary: Bool {
        guard let summary else { return false }
        return reason == .waitingForApproval
            || reason == .denied && summary.rules.contains { $0.isEnforced && $0.decision == .deny }
    }
}
