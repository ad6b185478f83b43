import InterlockAPI
import KubeCore

/// What the reconcile that admits a task has heard from the API server: it has listed the policies, tried the changes, and
/// written the task. The same reconcile writes the first change without asking all that again.
struct FreshAdmission: Sendable {
    let dryRuns: DryRuns
    /// Before the first of those requests.
    let at: Timestamp

    func covers(_ write: GatedWrite, at now: Timestamp) -> Bool {
        guard case .change(let change, _, let live) = write else { return false }
        return at.isMomentAgo(at: now) && dryRuns.answer(to: change, on: live) != nil
    }
}
