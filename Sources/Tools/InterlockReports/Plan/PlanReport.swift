import Differences
import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import KubeRuntime
import Summaries

/// The summary of a plan and its differences as lines. Every command that shows a plan shows these.
package struct PlanReport {
    package let terminal: Terminal

    package init(terminal: Terminal) {
        self.terminal = terminal
    }

    private var facts: Facts { Facts(terminal: terminal) }

    /// The sentence, the changes and the facts; empty before the first plan.
    package func lines(of object: GuardedObject, differences: [ChangeDifference] = []) -> [String] {
        guard let summary = object.summary, let plan = object.plan else { return [] }
        return lines(of: summary, plan, differences: differences, at: object.isWaiting ? Timestamp.systemNow() : nil)
    }

    package func lines(
        of summary: PlanSummary, _ plan: PlanStatus, differences: [ChangeDifference], at now: Timestamp? = nil
    ) -> [String] {
        let decision: [String] = facts(of: summary, at: now)
        return sentence(of: summary) + changes(of: plan, differences) + decision + approvals(of: summary)
            + digest(of: summary)
    }

    func sentence(of summary: PlanSummary) -> [String] {
        terminal.paragraph(summary.sentence, style: summary.impact == .destructive ? .red : .bold)
    }

    func changes(of plan: PlanStatus, _ differences: [ChangeDifference]) -> [String] {
        plan.changes.flatMap { change in
            // The sentence says what a single change does.
            let effect = plan.changes.count > 1 ? change.effect.map { ": \($0)" } ?? "" : ""
            let verb = change.operation == .delete ? "delete" : change.operation == .run ? "run" : "change"
            let title = "\(change.kind.name) \(change.target) (\(change.name))\(effect)"
            let lines = differences.filter { $0.change == change.name }
                .flatMap { DifferenceReport(terminal: terminal).lines(of: $0, indent: "    ") }
            // A kind without a spec is judged with an empty one.
            let fields: [String] = change.uid == nil ? change.unlisted.filter { $0 != "/spec" } : change.unlisted
            let unlisted = fields.isEmpty ? [] : ["not known to be harmless:"] + fields
            let harms: [String] = plan.changes.count > 1 ? change.effects.map { "this \($0.text)" } : []
            let condition: [String] = change.isOnlyInRollback ? ["this happens only in a rollback"] : []
            let heading: [String] = facts.lines(verb, title, style: .bold) + facts.lines("", condition)
            return heading + facts.lines("", harms, style: .red) + lines + facts.lines("", unlisted, style: .yellow)
        }
    }

    /// - Parameter now: for the running times of evicted pods; nil if they may have ended, which shows their start times.
    func facts(of summary: PlanSummary, at now: Timestamp?) -> [String] {
        let cause = summary.impactCause.isEmpty ? "" : ": \(summary.impactCause)"
        let cost = summary.cost.map { [$0.text] + $0.notes } ?? [summary.costAbsence]
        var harm: [String] = facts.lines(
            "impact", summary.impact.rawValue + cause, style: Self.style(of: summary.impact))
        harm += facts.lines("drains", summary.drainLines, style: .yellow)
        harm += facts.lines("stops", summary.stoppedWorkLines(at: now), style: .yellow)
        harm += facts.lines("evicts", summary.evictedPodLines(at: now))
        harm += facts.lines("owner", summary.owners.map(\.text), style: .yellow)
        harm += facts.lines("to allow", summary.wasAdmitted ? nil : summary.advice)
        harm += facts.lines("commit", summary.source?.text)
        return harm + facts.lines("cost", cost) + facts.lines("lasts", summary.term.text)
            + facts.lines("budget", summary.budgets.map(\.text))
            + facts.lines("undo", summary.undo.text, style: summary.undo.kind == .impossible ? .red : nil)
            + rules(of: summary)
    }

    func approvals(of summary: PlanSummary) -> [String] { facts.lines("approvals", summary.approvals.text) }

    func digest(of summary: PlanSummary) -> [String] { [facts.unbroken("digest", summary.digest)] }

    /// Once a rule denies, it does not matter which others would ask.
    private func rules(of summary: PlanSummary) -> [String] {
        let isDenied = summary.rules.contains { $0.isEnforced && $0.decision == .deny } && !summary.wasAdmitted
        return summary.rules.filter { !isDenied || $0.decision == .deny }.flatMap { rule in
            let style: Terminal.Style? = rule.isEnforced && rule.decision == .deny ? .red : nil
            let text = "\(rule.name) \(Self.verb(of: rule, isPast: summary.wasAdmitted)): \(rule.text)"
            return facts.lines("rule", text, style: style) + facts.lines("", rule.facts)
        }
    }

    private static func verb(of rule: PlanSummary.Rule, isPast: Bool) -> String {
        switch (rule.decision, rule.isEnforced) {
        case (.allow, _): "allows it"
        case (.warn, _): "warns"
        case (.requireApproval, true): isPast ? "required approval" : "requires approval"
        case (.deny, true): "denies it"
        case (.requireApproval, false): "is not enforced, and would require approval"
        case (.deny, false): "is not enforced, and would deny it"
        }
    }

    static func style(of impact: Impact) -> Terminal.Style {
        switch impact {
        case .none, .low: .green
        case .medium: .yellow
        case .high, .destructive: .red
        }
    }
}
