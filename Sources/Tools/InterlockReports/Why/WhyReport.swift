import Differences
import InterlockAPI
import InterlockClient
import KubeCore
import KubeRuntime
import Summaries
import Text

/// The output of `why`: what changes, the next step, who asked, the plan, and what has happened. Each fact stands once.
package struct WhyReport {
    package let terminal: Terminal
    /// Without a reader, the report proposes no commands.
    package var reader: ReportReader?
    /// For the running times of the pods that a waiting plan evicts.
    var now: Timestamp = Timestamp.systemNow()

    package init(terminal: Terminal, reader: ReportReader? = nil) {
        self.terminal = terminal
        self.reader = reader
    }

    var facts: Facts { Facts(terminal: terminal) }
    private var plan: PlanReport { PlanReport(terminal: terminal) }

    package func lines(for object: GuardedObject, differences: [ChangeDifference] = []) -> [String] {
        let summary = object.summary
        var decision: [String] = planFacts(of: object, summary)
        // Of a plan that waits, the next step has the approvals, and the command to approve has the digest.
        if let summary, !object.isWaiting { decision += plan.approvals(of: summary) }
        decision += answers(of: object) + breakGlass(of: object)
        if let summary, !proposesApproval(of: object) { decision += plan.digest(of: summary) }
        decision += object.plan.map(previous) ?? []
        let history =
            admission(of: object) + object.terms.map { "  " + printable($0) } + progress(of: object)
            + rollout(of: object)
        return [
            heading(of: object, summary), next(for: object), origin(of: object),
            object.plan.map { plan.changes(of: $0, differences) } ?? [], decision, history, drains(of: object),
        ].paragraphs
    }

    /// What somebody reads before they answer the plan or take it back. The facts are last, just above the question.
    package func preview(of object: GuardedObject, differences: [ChangeDifference]) -> [String] {
        let summary = object.summary
        let approvals: [String] = summary.map { plan.approvals(of: $0) } ?? []
        let decision: [String] =
            planFacts(of: object, summary) + approvals + answers(of: object)
            + breakGlass(of: object) + (summary.map(plan.digest) ?? [])
        return [
            heading(of: object, summary), origin(of: object),
            object.plan.map { plan.changes(of: $0, differences) } ?? [],
            decision,
        ].paragraphs
    }

    private func planFacts(of object: GuardedObject, _ summary: PlanSummary?) -> [String] {
        guard let summary else { return [] }
        let isLate: Bool = object.grant?.delay != nil && object.grant?.endedAt == nil
        return plan.facts(of: summary, at: object.isWaiting ? now : nil)
            + facts.lines("late", isLate ? ["its pods are not gone yet, so the bill can exceed this plan"] : [])
    }

    private func heading(of object: GuardedObject, _ summary: PlanSummary?) -> [String] {
        let title =
            terminal.styled(object.title, .bold) + "  "
            + terminal.styled(printable(object.shownState), Self.style(ofState: object.shownState))
        let message = object.isMessageCoveredByPlan ? nil : object.message
        return [title] + (summary.map(plan.sentence) ?? []) + facts.lines("state", message)
    }

    static func style(ofState state: String) -> Terminal.Style {
        switch state {
        case TaskPhase.succeeded.rawValue, ConditionReason.ready: .green
        case ConditionReason.denied, ConditionReason.failed, TaskPhase.stalled.rawValue: .red
        default: .yellow
        }
    }

    func origin(of object: GuardedObject) -> [String] {
        let sources = object.context.map {
            ([$0.name, $0.uri, $0.digest] as [String?]).compactMap(\.self).joined(separator: " ")
        }
        return facts.lines("requester", object.askedBy) + facts.lines("objective", object.objective)
            + facts.lines("because", object.justification) + facts.lines("from", sources)
            + facts.lines("after", object.afterwards)
    }

    private func admission(of object: GuardedObject) -> [String] {
        guard let admitted = object.admittedBy else { return [] }
        var line = admitted.digest == object.plan?.digest ? "this plan" : "plan \(DigestText.short(admitted.digest))"
        if let at = admitted.at { line += " at \(at)" }
        if let task = admitted.task { line += ", from task \(task)" }
        if let requester = admitted.requester { line += ", requested by \(requester)" }
        if let source = admitted.source { line += ", commit \(source.text)" }
        return facts.lines("admitted", line)
    }
}
