import InterlockAPI
import JSON

extension WorkloadShape {
    /// Its pods with devices that a change starts beside those that run. A queue has its own rules for preemption.
    func rankedPods(beyond old: WorkloadShape?, through change: TargetChange) -> [PodSet] {
        guard queue == nil else { return [] }
        return podSets.enumerated().compactMap { index, set in
            guard !set.devices.isEmpty else { return nil }
            var kept: Int = 0
            // A replacement takes the room of its predecessor, unless it needs other devices or nodes.
            if let old, let earlier = old.podSets.dropFirst(index).first,
                earlier.placement == set.placement, earlier.devices == set.devices
            {
                kept = old.count(of: earlier, .most)
            }
            let added: Int = count(of: set, .most) - kept + (change.isUndoWithinRollout ? 0 : change.surgePods)
            let unusedRange: Int = change.raisedReplicas.map { $0 - (change.replicasNow ?? $0) } ?? 0
            var started: PodSet = set
            started.count = max(added, unusedRange)
            return started.count > 0 ? started : nil
        }
    }
}

extension TargetChange {
    fileprivate var replicasNow: Int? { through == nil ? before?["replicas"].podCount : state.replicas }
}
