import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore
import Summaries

/// Interlock's decision on a direct write, and the message for the agent.
///
/// Models act on the text of an error, so each message says whether anything changed, why, and what to do next.
struct WriteVerdict: Sendable {
    var outcome: WriteOutcome
    /// Why the write is not allowed.
    var reason: String = ""
    /// Nil if the write was stopped before it had a plan.
    var summary: PlanSummary?
    var routine: [RoutineOperation] = []
    /// What the gate evaluated; nil if the write was stopped before, or used an approval.
    var request: ChangeRequest?
    /// Those of policies in Warn or Audit, too.
    var rules: [RuleVerdict] = []
    /// Equal for the writes of one command.
    var command: String?
    /// What would pass, and what to do: one sentence each.
    var advice: [String] = []
    /// How many replicas fit, if the workload outgrows its pools. The headline has it, too.
    var shortages: [String] = []
    /// Whether the write passes whatever the outcome.
    var isAudited: Bool = false
    /// Whether it stays undecided until somebody changes the write or the cluster.
    var isPermanent: Bool = false
    /// Whether the statistics of a policy count it. The journal records it in any case.
    var isCounted: Bool = true
    /// Whether the refusal is also sent as warnings, for a client that drops the error.
    var repeatsAsWarnings: Bool = false
    /// The approval that the write needs or used.
    var task: String?
    /// The grant under which it was judged.
    var grant: String?
    /// Whether it is denied because the grant's other workloads leave no room.
    var exceedsGrant: Bool = false
    /// Whether the GPUs or the cost of other workloads can be why it does not pass.
    var exceedsTotal: Bool = false
    var isAllowedAsRevert: Bool = false
    /// What the ledger holds for the write until its outcome is known.
    var hold: WorkloadList.Hold = WorkloadList.Hold()

    init(_ outcome: WriteOutcome, because reason: String = "", advice: [String] = []) {
        (self.outcome, self.reason, self.advice) = (outcome, reason, advice)
    }

    /// - Parameter result: a result that includes its explanation.
    init(_ result: GateResult, on request: ChangeRequest, of write: AgentWrite) {
        let (plan, verdict) = (result.assessment.plan, result.assessment.verdict)
        let summary = PlanSummary(
            PlanSummary.Source(
                namespace: write.namespace, plan: plan, verdict: verdict, approvals: result.approvals,
                task: write.task.spec,
                wasAdmitted: false))
        switch result.admission {
        case .admitted: self.init(.allowed)
        case .waiting:
            let isByImpact: Bool = verdict.rules.contains { $0.isExplained(by: plan.impact) }
            let asking = summary.rules.filter {
                $0.decision == .requireApproval && ($0.policy != RuleName.baseline || !isByImpact)
            }
            let reasons = asking.map { "rule \($0.name): \($0.text)" }
            let further: [String] = isByImpact ? verdict.rules.filter(\.isBesideImpact).map(\.message) : []
            let all: [String] = (reasons.isEmpty ? [summary.impactText] : reasons) + further
            self.init(.approvalNeeded, because: all.joined(separator: "; "))
            let approvers = Set(
                result.assessment.requirements.map { $0.title(anybody: "a human with the approver role") }
            ).sorted().inWords
            advice = ["It needs \(approvers). You cannot approve it."]
            advice += result.input.runObstacle.map { ["It does not pass as a repair, because \($0)."] } ?? []
            advice += summary.advice.map { ["To let such changes pass, \($0)."] } ?? []
        case .denied:
            let rules = verdict.rules.filter { $0.decision == .deny }.map { "rule \($0.name): \($0.message)" }
            self.init(.denied, because: rules.joined(separator: "; "))
        }
        isAllowedAsRevert = result.input.isAllowedAsRevert
        exceedsGrant = verdict.rules.contains { $0.code == Finding.grantCeilingCode }
        exceedsTotal =
            outcome != .allowed && result.input.takesMoreGPUs
            && verdict.rules.contains { Finding.totalCodes.contains($0.code ?? "") }
        advice += Self.advice(onEndOf: plan, summary, result.input, of: write, passes: outcome == .allowed)
        self.summary = summary
        self.request = request
        rules = verdict.rules + result.assessment.advisories
        shortages = result.assessment.shortages
        routine = plan.changes.first?.routine ?? []
    }

    /// Agents cannot know about leases and grants, so the answer tells them where one would help.
    private static func advice(
        onEndOf plan: PlanStatus, _ summary: PlanSummary, _ input: GateInput, of write: AgentWrite, passes: Bool
    ) -> [String] {
        guard write.parts.count == 1, !write.review.isOfHelmHistory, let change = plan.changes.first else { return [] }
        guard change.lease == nil else {
            return passes && !write.review.isDryRun ? ["Interlock: \(summary.headline)"] : []
        }
        if passes,
            change.differences.contains(where: {
                $0.path.hasSuffix("interlock.dev~1lease") && $0.to != nil && $0.to != "none"
            })
        {
            return [
                "Interlock: nothing has a lease yet. The annotation applies to your next increase of this workload."
            ]
        }
        // A lease can lower the limits of an autoscaler, but cannot take a new one back.
        guard plan.cost?.unnoticed != nil,
            change.verb != .create || write.write.target.kind != .horizontalPodAutoscaler,
            !input.refusesLease
        else { return [] }
        let object: String = "\(write.review.resource.plural)/\(write.review.key.name) -n \(write.namespace)"
        let command: String = "kubectl annotate \(object) --overwrite \(InterlockKey.lease)=4h"
        if passes {
            let isPossible: Bool = change.verb == .create || change.routine == [.scale]
            return isPossible && !write.review.isDryRun
                ? [
                    "Interlock: nothing limits how long these GPUs run. If they may run too long, set an end with: \(command)"
                ] : []
        }
        // No end makes up for a loss.
        if change.effects.contains(where: { [.workLost, .dataLost].contains($0.type) }) { return [] }
        if change.verb == .create, write.write.target.kind == .job {
            return [
                "Nothing limits how long these GPUs run. With a short spec.activeDeadlineSeconds, the Job may need no approval."
            ]
        }
        let how: String =
            change.verb == .create
            ? "give it the annotation \(InterlockKey.lease), such as 4h" : "first run: \(command)"
        return ["Nothing limits how long these GPUs run. If you need them only for a while, \(how)"]
    }

    /// What the statistics count it as; nil without a plan. A Helm command is sent as a write to its release record, whose
    /// verb says nothing about the objects.
    var action: String? {
        let verbs: [WriteVerb] = (request?.changes ?? []).filter { $0.through == nil }.compactMap(\.direct?.verb)
        if verbs.count <= 1, routine.count == 1 { return routine[0].rawValue }
        return (Set(verbs).count > 1 ? .update : verbs.first)?.rawValue
    }

    /// The same refusal, with the headline and the action that the gate found for the write.
    func titled(as planned: WriteVerdict) -> WriteVerdict {
        var verdict: WriteVerdict = self
        verdict.summary = planned.summary
        verdict.routine = planned.routine
        return verdict
    }

    var passes: Bool { isAudited || outcome == .allowed || outcome == .approved }

    /// `Scale Deployment chat from 1 to 8 replicas, 8 → 64 GPUs (+385.28 USD an hour, +281,254.40 a month)`.
    func headline(of write: AgentWrite) -> String {
        guard let summary else { return write.task.spec.objective }
        let cost = summary.cost.flatMap { $0.hourlyDelta == .zero && $0.total == nil ? nil : $0.text }
        return summary.headline + ((cost ?? summary.unknownCost.map { _ in "cost unknown" }).map { " (\($0))" } ?? "")
    }

    func answer(to write: AgentWrite) -> WriteAnswer {
        let headline = headline(of: write)
        guard !passes else {
            let pending: [String] = shortages.map { "Interlock: \($0). The rest stay pending until the pool has room." }
            return WriteAnswer(warnings: warnings(headline, isDryRun: write.review.isDryRun) + pending + syncWarnings)
        }
        guard outcome != .undecided else { return isPermanent ? .impossible(reason) : .undecided(reason) }
        // `kubectl diff` is a dry run, and shows nothing if it fails.
        if outcome == .approvalNeeded, write.review.isDryRun {
            // The manual promises these first words to scripts that use a dry run as a gate.
            let first = "Interlock would require approval for this write: \(headline)"
            return WriteAnswer(warnings: [first, "Interlock: \(reason)"] + advice.map { "Interlock: \($0)" })
        }
        let state = outcome == .denied ? "denied this write" : "requires approval for this write"
        let first =
            write.review.isDryRun
            ? "Interlock would deny this write; a dry run records nothing."
            : "Interlock \(state), and nothing was changed."
        let lines: [String] = [first, "Change: \(headline)", "Reason: \(reason)"] + advice
        var answer = WriteAnswer.refused(lines.joined(separator: "\n"))
        if repeatsAsWarnings { answer.warnings = lines }
        return answer
    }

    /// A tool that somebody runs, such as Helm, can be the very client of this write, so only sync tools are reported.
    private var syncWarnings: [String] {
        (summary?.owners ?? []).filter { $0.planned.tool != nil && $0.planned.restores != .onApply }.map {
            "Interlock: \($0.text). To keep the change, make it in Git."
        }
    }

    static func unevaluated(because reason: String) -> String {
        "Interlock (not enforced) could not evaluate this write: \(reason)"
    }

    private func warnings(_ headline: String, isDryRun: Bool) -> [String] {
        switch outcome {
        case .allowed: isDryRun ? ["Interlock would allow this write: \(headline)"] + advice : advice
        case .approved:
            [
                "Interlock: this write \(isDryRun ? "would be allowed" : "is allowed") once, as admitted in AgentTask \(task ?? "")"
            ]
        case .approvalNeeded: ["Interlock (not enforced): this write would need approval: \(headline)"]
        case .denied: ["Interlock (not enforced): this write would be denied: \(reason)"]
        case .undecided: [Self.unevaluated(because: reason)]
        }
    }
}
