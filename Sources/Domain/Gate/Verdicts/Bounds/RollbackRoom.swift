import InterlockAPI

/// The room that the writes of a Helm rollback can share, because Helm makes them in phases: the `pre-rollback` hooks, the objects,
/// and the `post-rollback` hooks. It waits for each hook that is a Job or a pod.
///
/// This only decides whether Helm may begin. Each write is judged again when it arrives.
struct RollbackRoom {
    /// What the objects add, which is still free for the hooks before them.
    private var growth: Int128 = 0
    /// What the objects give up, which is free for the hooks after them.
    private var freed: Int128 = 0
    private var largestHook: Int128 = 0

    /// The part of a change's amount that the earlier changes have counted already. A plan lists its hooks last.
    ///
    /// - Parameter kept: what counts only until the pods that it stops are gone.
    mutating func overlap(of change: TargetChange, adding amount: Int128, keeping kept: Int128) -> Int128 {
        let added: Int128 = max(0, amount)
        guard change.createsHook, let events = change.state.annotations[WrittenContent.hookAnnotation] else {
            (growth, freed) = (growth + added, freed + kept)
            return 0
        }
        let (isEarly, isLate) = (events.contains("pre-rollback"), events.contains("post-rollback"))
        guard [.job, .pod].contains(change.kind) else {
            let taken: Int128 = isEarly ? 0 : min(freed, added)
            freed -= taken
            return taken
        }
        let free: Int128 = isEarly && isLate ? min(growth, freed) : isEarly ? growth : freed
        defer { largestHook = max(largestHook, added - free) }
        return min(added, free + largestHook)
    }
}
