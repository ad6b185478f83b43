import InterlockAPI
import KubeCore

/// What the reconcile that admits a task has just learned from the API server by listing the policies, dry-running the
/// changes and writing the task. The same reconcile writes the first change without repeating those requests. See
/// `docs/contributing/decisions/0043`.
struct FreshAdmission: Sendable {
    let dryRuns: DryRuns
    /// The time before the first of those requests.
    let at: Timestamp

    func covers(_ write: GatedWrite, at now: Timestamp) -> Bool {
        guard case .change(let change, _, let live) = write else { return false }
        return at.isFresh(at: now) && dryRuns.answer(to: change, on: live) != nil
    }
}
