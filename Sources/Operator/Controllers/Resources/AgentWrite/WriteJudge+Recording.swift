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
        if let policy { log.add(entry, action: action, to: policy) }
        if verdict.isCounted, !write.namespace.isEmpty {
            context.verdicts?.add(
                group(of: verdict, on: write, countedAs: action),
                counts: WriteStatistics(of: entry, action: action).counts, in: write.namespace)
        }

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
