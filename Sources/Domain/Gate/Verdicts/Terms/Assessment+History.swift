import InterlockAPI
import KubeCore

extension Assessment {
    /// Continues the history of the plan that the object's status has. A plan with the same terms keeps its digest.
    package mutating func follow(
        _ stored: PlanStatus?, verdict storedVerdict: VerdictStatus?, of request: ChangeRequest, at now: Timestamp
    ) {
        guard var stored else { return }
        stored.terms =
            stored.terms ?? EarlierDigests.terms(of: stored, verdict: storedVerdict, for: request, contents: contents)
        let shown: [PlanTerms] = ([stored.terms] + stored.previous.map(\.terms)).compactMap(\.self)
        if let terms = plan.terms, let same = shown.first(where: { $0.covered == terms.covered }) {
            plan.terms = terms.continuing(same)
            plan.digest = same.digest
        }
        plan = plan.following(stored, (storedVerdict, verdict), at: now)
    }
}
