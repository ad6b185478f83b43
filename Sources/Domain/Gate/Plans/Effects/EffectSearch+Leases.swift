import InterlockAPI
import JSON
import KubeCore

/// Nothing holds the end of a workload that an agent has created, so the writes before that end must allow for it.
extension EffectSearch {
    /// A first lease on a running workload stops its pods as a scale-down to zero does, only later.
    mutating func searchLateLease() {
        guard change.state.grantedUIDs?.contains(change.targetUID ?? "") != true,
            change.direct?.otherFields.contains(where: { $0.path == PlannedLease.annotationPath && $0.to != nil })
                == true
        else { return }
        let losses: [FoundEffect] = trial { end in
            guard let live = end.livePods(), live.ready > 0 else { return }
            end.judgeBudgets(of: live.pods.filter(\.isReady))
            end.searchEmptiedServices(isCertain: false)
        }
        // The lease is planned after the neighbors were read, so only now does it matter what its end does.
        guard let lease = change.state.lease, lease.start == .new, lease.ending.isCreated == true else { return }
        for loss in losses where loss.service.map({ $0.isShared || !$0.routes.isEmpty }) != false {
            let effect: PlannedEffect = loss.effect
            add(
                effect.type, "\(effect.text) when its lease ends", otherOutage: effect.otherOutage,
                affected: effect.affected, remainingPods: effect.remainingPods)
        }
    }
}

extension TargetChange {
    /// Whether a lease will stop this pod, but not the target.
    func outlasts(_ pod: PodView) -> Bool {
        let owner: (kind: String, name: String) = pod.workload ?? (TargetKind.pod.name, pod.name)
        return !state.endingWorkloads.contains(WorkloadID(kind, target))
            && state.endingWorkloads.contains { ($0.kind.name, $0.name) == owner }
    }
}
