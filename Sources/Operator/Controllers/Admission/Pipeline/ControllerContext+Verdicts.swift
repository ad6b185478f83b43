import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Summaries

/// The verdicts on tasks and edits, as the record has them. `WriteJudge` records a direct write when its outcome is known.
extension ControllerContext {
    /// Nil if the record would learn nothing from it.
    func group(of result: GateResult, on request: AdmissionRequest, at now: Timestamp) -> VerdictGroup? {
        guard verdicts != nil, request.subject != .write, let stored = request.newPlan?.stored else { return nil }
        let assessment: Assessment = result.assessment
        let task: AgentTask? = request.newPlan?.task
        var occurrence = VerdictOccurrence()
        occurrence.at = now
        occurrence.name = request.metadata.name
        occurrence.plan = assessment.plan.digest
        occurrence.answers = result.approvals.given.filter { $0.counts && ($0.answer != .deny) == result.isAdmitted }
            .prefix(16).map { RecordedAnswer($0, on: assessment.plan.digest) }
        // A write is in the record already, so its task adds only what people decided.
        let isRequestOnly: Bool = task?.spec.isAppliedByRequester == true
        if occurrence.answers.isEmpty {
            let isKnown: Bool =
                stored.plan?.digest == assessment.plan.digest && stored.verdict?.decision == assessment.verdict.decision
            if isRequestOnly || (isKnown && !result.isAdmitted) { return nil }
        }
        var plan: PlanStatus = assessment.plan
        plan.explanation = plan.explanation ?? stored.plan?.explanation
        let summary = PlanSummary(
            PlanSummary.Source(
                namespace: request.change.namespace, plan: plan, verdict: assessment.verdict, approvals: nil,
                task: task?.spec, wasAdmitted: result.isAdmitted))
        var group = VerdictGroup()
        group.source = request.subject == .task ? .task : .edit
        group.summary = summary.headline
        group.rules = assessment.verdict.rules + assessment.advisories
        group.occurrences = [occurrence]
        switch result.admission {
        case .waiting:
            group.outcome = .approvalNeeded
            if let rule = assessment.verdict.rules.first(where: { $0.kind == .highImpact }) {
                group.reason = rule.isExplained(by: plan.impact) ? summary.impactText : rule.message
            }
        case .denied:
            group.outcome = .denied
            group.reason = result.denialMessage
        case .admitted where !occurrence.answers.isEmpty: group.outcome = .approved
        case .admitted:
            let strictest: Decision = assessment.advisories.map(\.decision).max() ?? .allow
            group.outcome = strictest == .deny ? .denied : strictest == .requireApproval ? .approvalNeeded : .allowed
            group.isAudited = group.isStopped
        }
        let isChange: Bool = !isRequestOnly && !request.change.changes.contains { $0.kind == .grant }
        group.describe(
            request.change, replay: isChange && (result.isAdmitted || task != nil) ? .wanted : .needless,
            under: cluster.policySetNow)
        return group
    }

    /// For a task that is denied before it has a plan.
    func group(ofDenial verdict: VerdictStatus, of task: AgentTask, by user: String?, at now: Timestamp)
        -> VerdictGroup?
    {
        guard verdicts != nil, !task.spec.isAppliedByRequester else { return nil }
        var occurrence = VerdictOccurrence()
        occurrence.at = now
        occurrence.name = task.metadata.name
        // The task is denied again if the write of its status has a conflict.
        occurrence.plan = ContentDigest.sha256(.string(task.metadata.uid))
        var group = VerdictGroup()
        group.source = .task
        group.summary = "Change " + task.spec.changes.map(\.target.title).inWords
        group.outcome = .denied
        group.reason = verdict.denialMessage
        group.rules = verdict.rules
        group.occurrences = [occurrence]
        let changes: [TargetChange] = task.spec.changes.map {
            TargetChange(name: $0.name, kind: $0.target.kind, target: $0.target.name, before: nil, after: nil)
        }
        let request: ChangeRequest = cluster.planner(in: task.metadata.namespace).request(
            for: .object(uid: ""), by: Planner.Requester(user: user), changes: changes)
        let isClosed: Bool = verdict.rules.contains { $0.code == Finding.closedKindCode }
        let cause: String = "the task was denied without a plan, because no enforced policy opened its targets"
        group.describe(request, replay: isClosed ? .impossible(because: cause) : .needless, under: cluster.policySetNow)

        // Targets are checked only after the requester is known to be this agent.
        if isClosed { group.agent = task.spec.agent }
        return group
    }
}
