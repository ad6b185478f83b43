import InterlockAPI
import JSON
import KubeCore

extension RankedPods {
    /// Nil unless the pods outrank others.
    ///
    /// - Parameters:
    ///   - set: with all its requests.
    ///   - spec: of the workload.
    fileprivate init?(
        _ set: PodSet, labels: [String: String], of workload: WorkloadID?, spec: JSONValue?, selecting: NodeSelection?,
        in namespace: String, _ context: GateContext
    ) {
        priority = context.priority(of: set, of: workload, in: namespace)
        guard context.commitments.nodeLoads.classes.outranksOthers(priority), let needed = set.demand else {
            return nil
        }
        (self.workload, demand, selection) = (workload, needed, selecting ?? set.placement.selection)
        (self.labels, self.namespace) = (labels, namespace)
        // The claims of a StatefulSet's pod may exist, and be bound to a zone or a node.
        let hasClaims: Bool = spec?["volumeClaimTemplates"]?.arrayValue?.isEmpty == false
        if hasClaims || workload?.kind == .daemonSet { demand.topologyKeys.insert(NodeLabels.hostname) }
    }

    /// Whether one of these pods can take the room of its predecessor.
    fileprivate func succeeds(_ pod: NodeLoads.Occupant, _ loads: NodeLoads) -> Bool {
        // Kubernetes gives the pods of a DaemonSet their tolerations for a cordon.
        (workload?.kind == .daemonSet || loads.offers[pod.node]?.suits(self, named: pod.node) != false)
            && demand.resources.allSatisfy { $0.value <= pod.resources[$0.key] ?? 0 }
    }
}

extension WorkloadShape {
    /// - Parameter old: like this shape, with all its requests.
    func rankedPods(
        beyond old: WorkloadShape?, through change: TargetChange, of request: ChangeRequest, in context: GateContext
    ) -> [RankedPods] {
        // A queue has its own rules for preemption.
        guard queue == nil else { return [] }
        let template = PodView.template(in: change.after)
        let isDaemon: Bool = change.kind == .daemonSet
        return podSets.enumerated().compactMap { index, set in
            // The shape of a DaemonSet leaves out which nodes it selects.
            let ranked = RankedPods(
                set, labels: change.kind == .pod ? change.labels : template.labels,
                of: WorkloadID(change.kind, change.target), spec: change.after,
                selecting: isDaemon ? NodeSelection(pod: template.spec) : nil, in: request.namespace, context)
            guard var pods = ranked else { return nil }
            var added: Int = count(of: set, .most)
            if let old, let earlier = old.podSets.dropFirst(index).first, change.keepsRoom(of: earlier, for: set) {
                let replicas: Int = min(old.count(of: earlier, .current), count(of: set, .current))
                added =
                    max(0, added - old.count(of: earlier, .most))
                    + change.podsWithoutRoom(
                        among: replicas, like: pods, in: request.namespace, context.commitments.nodeLoads)
            }
            let started: Int = max(added + change.overlappingPods, change.wokenReplicas(in: request))
            pods.count = isDaemon ? min(1, started) : started
            pods.origin = "\(change.kind.name)/\(change.target)/\(index)/\(count(of: set, .most))/\(started)"
            return started > 0 ? pods : nil
        }
    }
}

extension TargetChange {
    /// The scheduler does not wait for terminating pods, and however briefly they stay, a preemption lasts.
    fileprivate var overlappingPods: Int {
        // The pods of the failed revision hold their room while those that they have displaced return.
        guard !isUndoWithinRollout else { return max(0, (after?["replicas"].podCount ?? 0) - podsWithNewTemplate) }
        return max(surgePods, kind == .deployment && surgePods > 0 ? widenedRollout?.outdated ?? 0 : 0)
    }

    /// What it starts within the range of an autoscaler.
    fileprivate func wokenReplicas(in request: ChangeRequest) -> Int {
        let isRetuned: Bool =
            through != nil && request.changes.contains { $0.name == stepName && $0.changesScalingMetrics }
        let present: Int? = through == nil ? before?["replicas"].podCount : state.replicas
        let most: Int? = isRetuned ? after?["replicas"].podCount : raisedReplicas
        return most.map { $0 - (present ?? $0) } ?? 0
    }

    /// False if the new pods need more than their predecessors, or other nodes.
    fileprivate func keepsRoom(of earlier: PodSet, for set: PodSet) -> Bool {
        guard earlier.placement == set.placement, let old = earlier.demand, let new = set.demand else { return false }
        return switch kind {
        // Between its runs, it holds no room.
        case .cronJob: old == new && !canStartRunEarlier
        case .daemonSet:
            !new.exceeds(old) && PodView.template(in: after).placement == PodView.template(in: before).placement
        default: !new.exceeds(old)
        }
    }

    /// For a rollout: the replicas that are Pending, do not exist yet, or must leave a cordoned node.
    fileprivate func podsWithoutRoom(
        among replicas: Int, like pods: RankedPods, in namespace: String, _ loads: NodeLoads
    ) -> Int {
        guard through == nil, Neighbors.podOwners.contains(kind), replaceablePods != nil else { return 0 }
        let wanted: Int = kind == .daemonSet ? state.status?["desiredNumberScheduled"].podCount ?? 0 : replicas
        // A Deployment does not wait for the room of a terminating pod.
        let kept: Int = loads.pods(of: pods.workload, in: namespace).values.count {
            (kind != .deployment || !$0.isTerminating) && pods.succeeds($0, loads)
        }
        return max(0, wanted - kept)
    }

    /// The pods that start because it deletes one.
    func rankedReplacement(in namespace: String, _ context: GateContext) -> RankedPods? {
        guard var own = replacedPod?.spec, let workload = state.controller?.withoutReplicaSet else { return nil }
        let isBound: Bool = own["nodeName"] != nil
        own["nodeName"] = nil
        // These wait until the pod is gone, and then use their current template. The others replace it while it still holds its room.
        let waits: Bool = [.statefulSet, .daemonSet].contains(workload.kind)
        let spec: JSONValue? =
            waits
            ? state.neighbors.objects(of: workload.kind).first { EffectSearch.name(of: $0) == workload.name }?["spec"]
            : nil
        let ranked = RankedPods(
            PodSet(count: 1, pod: spec.map { PodView.template(in: $0).spec } ?? own, withAllRequests: true),
            labels: labels,
            of: workload, spec: spec, selecting: workload.kind == .daemonSet ? NodeSelection(pod: own) : nil,
            in: namespace, context)
        guard var pods = ranked else { return nil }
        let loads: NodeLoads = context.commitments.nodeLoads
        let bound: [ObjectKey: NodeLoads.Occupant] = loads.pods(of: workload, in: namespace)
        let keepsRoom: Bool =
            waits && bound[ObjectKey(namespace: namespace, name: target)].map { pods.succeeds($0, loads) } == true
        // A broken pod holds back the later pods of its StatefulSet.
        let others: Int = max(waits && !isBound ? 1 : 0, (spec?["replicas"].podCount ?? 0) - bound.count)
        (pods.count, pods.origin) = (others + (isBound && !keepsRoom ? 1 : 0), "Pod/\(target)")
        return pods.count > 0 ? pods : nil
    }
}

extension NodeLoads.Offer {
    func suits(_ pods: RankedPods, named name: String) -> Bool {
        let requests: [String: Int] = pods.demand.resources
        return requests.allSatisfy { resources[$0.key] ?? 0 >= $0.value }
            && pods.selection.tolerates(taints, requesting: Set(requests.keys))
            && (pods.selection.isTooLarge
                || pods.selection.terms.contains { term in
                    term.allSatisfy { $0.allows($0.key == LabelTest.nodeName ? name : labels[$0.key]) }
                })
    }
}

extension GateContext {
    var knowsPriorityClasses: Bool { !commitments.existing.unread.contains { $0.role == .priorityClasses } }

    func priority(of set: PodSet, of workload: WorkloadID?, in namespace: String) -> PodPriority {
        let loads: NodeLoads = commitments.nodeLoads
        let own: PodPriority = loads.classes.priority(ofClass: set.priorityClass, areKnown: knowsPriorityClasses)
        // An admission webhook can give a class to pods whose template has none. Only the running pods show that.
        guard set.priorityClass == nil,
            let seen = loads.pods(of: workload, in: namespace).values.map(\.priority).max(), seen > own.value
        else { return own }
        return loads.classes.priority(withValue: seen)
    }
}
