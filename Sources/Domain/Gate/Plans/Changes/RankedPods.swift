import InterlockAPI
import JSON
import KubeCore

/// Pods that a change starts beside those that run, and for which the scheduler can stop others.
struct RankedPods: Sendable {
    /// The same for a write that is repeated.
    let origin: String
    let count: Int
    let workload: WorkloadID?
    let selection: NodeSelection
    let priority: PodPriority
    var demand: PodDemand
    /// Whether a pod can be in their way even on a node with enough resources.
    let conflictsWithOthers: Bool
}

extension WorkloadShape {
    /// - Parameter old: like this shape, with all its requests.
    func rankedPods(beyond old: WorkloadShape?, through change: TargetChange, in context: GateContext) -> [RankedPods] {
        // A queue has its own rules for preemption.
        guard queue == nil else { return [] }
        let template = PodView.template(in: change.after)
        let isDaemon: Bool = change.kind == .daemonSet
        // The shape of a DaemonSet leaves out which nodes it selects.
        let movesDaemon: Bool = isDaemon && template.placement != PodView.template(in: change.before).placement
        return podSets.enumerated().compactMap { index, set in
            let priority: PodPriority = context.priority(of: set)
            guard priority.outranksWork, var demand = set.demand else { return nil }
            var kept: Int = 0
            // A replacement takes the room of its predecessor, unless it needs more, or other nodes.
            if let old, let earlier = old.podSets.dropFirst(index).first, earlier.placement == set.placement,
                earlier.demand.map(demand.exceeds) == false, !movesDaemon
            {
                kept = old.count(of: earlier, .most)
            }
            let added: Int = count(of: set, .most) - kept + (change.isUndoWithinRollout ? 0 : change.surgePods)
            let unusedRange: Int = change.raisedReplicas.map { $0 - (change.replicasNow ?? $0) } ?? 0
            guard max(added, unusedRange) > 0 else { return nil }
            // The claims of an earlier scale-up may exist, and be bound to a zone or a node.
            let hasClaims: Bool = change.after?["volumeClaimTemplates"]?.arrayValue?.isEmpty == false
            demand.isConfined = demand.isConfined || isDaemon || hasClaims
            let labels: [String: String] = change.kind == .pod ? change.labels : template.labels
            return RankedPods(
                origin: "\(change.kind.name)/\(change.target)/\(index)/\(kept + added)/\(unusedRange)",
                count: isDaemon ? 1 : max(added, unusedRange), workload: WorkloadID(change.kind, change.target),
                selection: isDaemon ? NodeSelection(pod: template.spec) : set.placement.selection, priority: priority,
                demand: demand,
                conflictsWithOthers: demand.hasHostPort || PodDemand.avoidsOthers(demand.avoided, labels: labels))
        }
    }
}

extension TargetChange {
    fileprivate var replicasNow: Int? { through == nil ? before?["replicas"].podCount : state.replicas }

    /// The pod that starts while the deleted one still holds its room. StatefulSets and DaemonSets wait until that is gone.
    func rankedReplacement(in context: GateContext) -> RankedPods? {
        guard var spec = replacedPod?.spec, spec["nodeName"] != nil, ![.statefulSet, .daemonSet].contains(state.owner)
        else { return nil }
        spec["nodeName"] = nil
        let priority: PodPriority = context.priority(of: PodSet(count: 1, pod: spec))
        guard priority.outranksWork else { return nil }
        let demand = PodDemand(pod: spec)
        return RankedPods(
            origin: "Pod/\(target)", count: 1, workload: state.controller?.withoutReplicaSet,
            selection: NodeSelection(pod: spec), priority: priority, demand: demand,
            conflictsWithOthers: demand.hasHostPort || PodDemand.avoidsOthers(demand.avoided, labels: labels))
    }
}

extension GateContext {
    var knowsPriorityClasses: Bool { !commitments.existing.unread.contains { $0.role == .priorityClasses } }

    func priority(of set: PodSet) -> PodPriority {
        commitments.nodeLoads.classes.priority(ofClass: set.priorityClass, areKnown: knowsPriorityClasses)
    }
}
