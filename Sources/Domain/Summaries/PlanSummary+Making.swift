import InterlockAPI
import KubeCore

extension PlanSummary {
    /// What a summary is made of: the status of a task, a pool or an agent, a preview, or a check of files.
    package struct Source: Sendable {
        package var namespace: String
        package var plan: PlanStatus
        package var verdict: VerdictStatus?
        package var approvals: ApprovalStatus?
        /// Nil for a direct edit.
        package var task: AgentTaskSpec?
        package var wasAdmitted: Bool

        package init(
            namespace: String, plan: PlanStatus, verdict: VerdictStatus?, approvals: ApprovalStatus? = nil,
            task: AgentTaskSpec? = nil, wasAdmitted: Bool = false
        ) {
            self.namespace = namespace
            self.plan = plan
            self.verdict = verdict
            self.approvals = approvals
            self.task = task
            self.wasAdmitted = wasAdmitted
        }
    }

    package init(_ source: Source) {
        impact = source.plan.impact
        digest = source.plan.digest
        changes = source.plan.changes.map { change in
            Change(
                name: change.name, kind: change.kind, target: change.target, operation: change.operation,
                impact: change.impact, headline: change.effect ?? change.target)
        }
        headline = changes.first?.headline ?? ""
        sentence = headline
    }
}
