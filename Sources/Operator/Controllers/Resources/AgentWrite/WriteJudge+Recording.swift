import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore
import Summaries

extension WriteJudge {
    /// Puts a verdict into the metrics, the journal, and the statistics of its policy.
    ///
    /// - Parameter outcome: nil for a write that was refused.
    func record(_ verdict: WriteVerdict, of write: AgentWrite, under policy: String?, outcome: AttemptOutcome?) {
        let now = context.now()
        if verdict.passes { pipeline.ledgers.requestReading(of: write.request) }
        context.metrics.count(verdict.outcome, isAudited: verdict.isAudited)
        var entry = StoppedWrite()
        (entry.at, entry.user, entry.namespace) = (
            now.withoutFraction, String(write.review.user.prefix(253)), write.namespace
        )
        (entry.summary, entry.reason) = (
            String(verdict.headline(of: write).prefix(300)), String(verdict.reason.prefix(300))
        )
        (entry.outcome, entry.isAudited) = (verdict.outcome, verdict.isAudited)
        let action = verdict.routine.count == 1 ? verdict.routine[0].rawValue : write.write.verb.rawValue
        if let policy { log.add(entry, action: action, to: policy) }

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
}
