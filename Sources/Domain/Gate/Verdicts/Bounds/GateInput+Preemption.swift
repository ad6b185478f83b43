import Findings
import InterlockAPI
import KubeCore

/// A pod that finds no room makes the scheduler stop pods with a lower priority, even against their disruption budgets.
extension GateInput {
    /// The approver of a grant has accepted its priority classes.
    private var rankedPods: [RankedPods] {
        guard request.grant == nil else { return [] }
        return (workloads.changed + workloads.reloaded).flatMap(\.rankedPods)
            + request.changes.compactMap { $0.rankedReplacement(in: request.namespace, context) }
    }

    /// Why the new pods of a change can stop the pods of other workloads; nil if they have room, or outrank none.
    var preemption: Finding? {
        let starting: [RankedPods] = rankedPods
        guard !starting.isEmpty else { return nil }
        let loads: NodeLoads = context.commitments.nodeLoads
        var all: [RankedPods] = starting
        for arrival in loads.arrivals where arrival.until > context.now && arrival.request != request.uid {
            var pods: RankedPods = arrival.pods
            if pods.namespace == request.namespace, starting.contains(where: { $0.origin == pods.origin }) {
                continue
            }
            pods.count -= loads.pods(of: pods.workload, in: pods.namespace).keys.count {
                !arrival.earlier.contains($0)
            }
            if pods.count > 0 { all.append(pods) }
        }
        let placement = Placement(of: all, loads)
        for (index, pods) in starting.enumerated() {
            let victims: Int = placement.victims(ofSet: index)
            if victims > 0 { return .preemptsPods(priorityClass: pods.priority.className, pods: victims) }
        }
        return nil
    }

    /// What other changes must leave room for if this one is admitted. An autoscaler acts within 15 seconds.
    package var arrivals: [NodeLoads.Arrival] {
        rankedPods.map { pods in
            NodeLoads.Arrival(
                request: request.uid, pods: pods,
                earlier: Set(context.commitments.nodeLoads.pods(of: pods.workload, in: request.namespace).keys),
                until: context.now + .seconds(20))
        }
    }

    /// What a search for preemptions must wait for. Without the right to read classes, every pod counts as the highest.
    var unreadForPreemption: [UnreadWorkloads] {
        guard !rankedPods.isEmpty, !request.isApprovedRollback, !context.policies.audits(request) else { return [] }
        return context.commitments.existing.unread.filter {
            [.priorityClasses, .pods, .nodes].contains($0.role) && (!$0.isForbidden || context.knowsPriorityClasses)
        }
    }

    /// The same in words, for an admitted change; nil if its approvers saw it, or their approval covers it as a rollback.
    package func unseenPreemption(beyond admitted: VerdictStatus) -> String? {
        guard !admitted.rules.contains(where: \.isAboutPreemption), !request.isApprovedRollback,
            !context.policies.audits(request)
        else { return nil }
        return preemption.map { BuiltInRules.approval(because: $0).0.message }
    }
}
