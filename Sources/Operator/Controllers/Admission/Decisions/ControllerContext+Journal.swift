import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore

extension ControllerContext {
    /// Records the gate's input in the journal, so that it can be replayed against other policies.
    func recordJudgement(
        _ request: ChangeRequest, result: GateResult, of kind: ResourceKind, metadata: ObjectMeta,
        at now: Timestamp
    ) {
        guard let journal else { return }
        let (plan, verdict) = (result.assessment.plan, result.assessment.verdict)
        var acts = ObjectActs(kind, metadata, now: now)
        let key = "\(plan.digest)/\(verdict.decision.rawValue)"
        let occurrence = ["\(metadata.generation)"]
        guard journal.isNew(acts.id(ActName.judged, key, occurrence: occurrence), of: metadata.uid) else { return }
        acts.add(
            ActName.judged, key: key, occurrence: occurrence, by: request.requester, message: verdict.decision.rawValue,
            digest: plan.digest,
            details: ["decision": verdict.decision.json, "request": JournalContent.json(request.json)])
        journal.add(acts.entries)
    }

    /// Why a change must wait for the journal; nil if no policy requires one, or if all audit events so far are
    /// recorded.
    func missingEvidence(for assessment: Assessment) async -> String? {
        guard let policy = assessment.evidence.first else { return nil }
        guard let journal else {
            return "GuardPolicy \(policy) requires a journal, but the controller has none; start it with --journal"
        }
        return await journal.problem().map { "GuardPolicy \(policy) requires the journal, but \($0)" }
    }
}
