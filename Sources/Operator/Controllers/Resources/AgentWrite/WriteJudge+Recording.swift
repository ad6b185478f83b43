import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore
import Summaries

extension WriteJudge {
    /// Puts a verdict into the metrics, the record, the journal, and the statistics of its policy.
    ///
    /// - Parameter outcome: nil for a write that was refused.
    func record(_ verdict: WriteVerdict, of write: AgentWrite, under policy: String?, outcome: AttemptOutcome?) {
        let now = context.now()
        if verdict.passes { pipeline.ledgers.requestReading(of: write.request) }
        context.metrics.count(verdict.outcome, isAudited: verdict.isAudited)
        var entry = StoppedWrite()
        (entry.at, entry.user, entry.namespace) = (
            write.arrivedAt.withoutFraction, String(write.review.user.prefix(253)), write.namespace
        )
        (entry.summary, entry.reason) = (
            String(verdict.headline(of: write).prefix(300)), String(verdict.reason.prefix(300))
        )
        (entry.outcome, entry.isAudited) = (verdict.outcome, verdict.isAudited)
        let action: String = verdict.action ?? write.write.verb.rawValue
        var event = VerdictEvent(namespace: write.namespace)
        event.write = VerdictEvent.Write(entry: entry, action: action, policy: policy)
        if verdict.isCounted, context.verdicts != nil {
            let group: VerdictGroup = group(of: verdict, on: write, countedAs: action)
            event.group = group
            event.passed = outcome.map { passed(write, verdict, in: group, outcome: $0) }
        }
        admission.publish(event)

        guard let journal = context.journal else { return }
        var acts = ObjectActs(write.target.kind, write.target.metadata, now: now)
        var details: JSONObject = [
            "outcome": verdict.outcome.json, "audited": .bool(verdict.isAudited), "action": .string(action),
        ]
        details["task"] = verdict.task?.json
        details["grant"] = verdict.grant?.json
        details["confirmed"] = outcome.map { .bool($0 == .stored) }
        acts.add(
            verdict.passes ? ActName.writePassed : ActName.writeRefused, key: write.review.uid, by: write.review.user,
            message: entry.summary + (verdict.grant.map { ", under grant \($0)" } ?? "")
                + (entry.reason.isEmpty ? "" : ": \(entry.reason)"),
            policies: policy.map { [$0] } ?? [], digest: verdict.summary?.digest, details: details)
        journal.add(acts.entries)
        // No later event is deduplicated against these, so free their IDs.
        journal.forget(acts.object.uid)
    }

    private func passed(_ write: AgentWrite, _ verdict: WriteVerdict, in group: VerdictGroup, outcome: AttemptOutcome)
        -> RecordedWrite
    {
        let review: WriteReview = write.review
        let isWhole: Bool = write.write.verb != .connect && !["scale", "eviction"].contains(review.subresource)
        var passed = RecordedWrite(write.write, result: isWhole ? review.object : nil, subresource: review.subresource)
        passed.id = String(ContentDigest.sha256(.string(review.uid)).suffix(10))
        passed.at = write.arrivedAt
        passed.user = group.user ?? ""
        passed.agent = write.task.spec.agent
        passed.summary = group.summary
        passed.operation = group.operation ?? ""
        passed.allowedBy = verdict.allowance(under: group.policy, for: group.changes.first?.actions ?? [])
        if outcome != .stored, review.sentWrite(write.write) != nil { passed.isUnconfirmed = true }
        if passed.observation?.result == .observing {
            passed.observation?.policies = context.cluster.policySetNow.policies
                .filter { $0.mayBeAbout(write.request) }.map(\.name)
        }
        return passed
    }

    private func group(of verdict: WriteVerdict, on write: AgentWrite, countedAs action: String) -> VerdictGroup {
        var occurrence = VerdictOccurrence()
        // A write that passes is recorded when its outcome is known, which can be after a later refusal.
        occurrence.at = write.arrivedAt
        // The plan of a Helm command has the objects of the release, and not its record.
        occurrence.name = verdict.request?.changes.first?.target ?? write.write.target.name
        occurrence.task = verdict.task
        occurrence.command = verdict.command
        var group = VerdictGroup()
        group.summary = verdict.headline(of: write)
        group.operation = action
        group.outcome = verdict.outcome
        group.isAudited = verdict.isAudited
        group.reason = verdict.reason
        group.rules = verdict.rules
        group.grant = verdict.grant
        group.occurrences = [occurrence]
        var replay: VerdictGroup.Replay = .wanted
        if verdict.grant != nil {
            replay = .impossible(because: "it was made under a grant, whose state at that time is not recorded")
        } else if verdict.request == nil {
            // The refusal before an approved write stands for it.
            replay =
                verdict.isAudited ? .impossible(because: "it had no plan: \(verdict.reason.prefix(200))") : .needless
        }
        let policies: PolicySet = context.cluster.policySetNow
        group.describe(
            verdict.request ?? write.request, replay: replay,
            under: verdict.isAudited ? policies.enforcingAll : policies)
        return group
    }
}

extension WriteVerdict {
    /// What let a write pass: `policy shop (SetImage)`.
    fileprivate func allowance(under policy: String?, for actions: [AllowedAction]) -> String {
        if outcome == .approved { return "the approval of AgentTask \(task ?? "")" }
        if let grant { return "grant \(grant)" }
        let name: String = policy.map { "policy \($0)" } ?? "the policies"
        if isAudited { return "the audit of \(name)" }
        let actions: [AllowedAction] = isAllowedAsRevert ? [.revert] : actions
        return actions.isEmpty ? name : "\(name) (\(actions.map(\.rawValue).joined(separator: ", ")))"
    }
}
