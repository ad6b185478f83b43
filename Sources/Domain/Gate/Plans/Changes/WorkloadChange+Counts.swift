import InterlockAPI
import KubeCore

extension WorkloadChange {
    /// The GPUs that the totals have for it after the change, and those of `keptPods` that they leave out.
    var countedGPUs: (after: Int128, kept: Int128) {
        let values = counts(.count(.gpus), keepingPods: false)
        return (values.after, values.kept)
    }

    /// What the workload counts before and after the change, with the pods that it has.
    func counts(_ measure: Measure, keepingPods: Bool, isRollback: Bool = false) -> (
        before: Int128, after: Int128, increase: Int128, kept: Int128
    ) {
        func value(_ size: WorkloadSize) -> Int128 { WorkloadAmount(size).value(of: measure) }
        let estimated = value(most.before)
        var (old, new) = (estimated, value(most.after))
        // A missing price must not look like a saving.
        if measure == .cost, most.after.problem != nil { new = old }
        // Raising an autoscaler's minimum is also an increase. The maximum was already counted, so the previous
        // amount is lowered and the new total stays the same.
        let addedLeast = value(least.after) - value(least.before)
        if addedLeast > 0, !isRollback { old = max(0, min(old, new - addedLeast)) }
        // The change adds nothing, so a previous amount that was unknown is at least the new one.
        if !raises { old = max(old, new) }
        // Helm writes all autoscalers concurrently, so the room that one frees can come too late for another.
        if keepingPods, scaler != nil { new = max(old, new, betweenWrites.map(value) ?? 0) }
        guard let present else { return (old, new, new - old, 0) }
        // Its top owner already counts with this object's previous size, so only the increase is added.
        guard present.place != nil else { return (0, max(0, new - old), max(0, new - old), 0) }
        // The estimates give the difference. The pods give the level: they can be more than the definition knows, or
        // run on cheaper nodes than it has to assume.
        var cached: Int128 = present.estimate?.value(of: measure) ?? estimated
        // The estimate of the cache lacks the defaults of a LimitRange, which the pods and the change's estimate both have.
        if change.state.containerDefaults.hasDevices { cached = max(cached, present.whole.value(of: measure)) }
        var level = present.whole.value(of: measure) - min(estimated, cached)
        if let surplusPods, level > 0 {
            // Only the limits on GPUs count the slow ones as a surge instead.
            let count = Int128(surplusPods.count - (measure == .count(.gpus) ? 0 : surplusPods.slow))
            level -= min(level, present.pods.value(of: measure) * count / Int128(surplusPods.all))
        }
        // Stopping a schedule does not stop the runs that it has started.
        let floor = isScheduled || keepingPods ? present.pods.value(of: measure) : 0
        let before = max(0, old + level)
        // What the kept pods have beyond the present template is in the level, and the new estimate has it too.
        let kept: Int128 = min(max(0, level), max(0, new - old) * Int128(keptPods) / Int128(max(1, most.after.pods)))
        let after = max(min(floor, before), new + level - kept)
        return (before, after, keepingPods ? max(new - old, after - before) : new - old, kept)
    }
}
