import Findings
import InterlockAPI
import JSON
import KubeCore

/// A pod that finds no room makes the scheduler stop pods with a lower priority, even against their disruption budgets.
extension GateInput {
    /// Why the new GPU pods of a change can stop the pods of other workloads; nil if they have room, or outrank none.
    ///
    /// The approver of a grant has accepted its priority classes.
    var preemption: Finding? {
        guard request.grant == nil else { return nil }
        let starting: [PodSet] =
            workloads.changed.flatMap(\.rankedPods) + request.changes.compactMap(\.rankedReplacement)
        guard !starting.isEmpty else { return nil }
        let byDefault: PodPriority? = context.commitments.existing.defaultPriority(in: request.namespace)
        guard byDefault != nil || starting.contains(where: { $0.priority != nil }) else { return nil }
        let pods: [PodRecord] = context.commitments.existing.sections.flatMap(\.workloads.pods.values)
        var nodes: [NodeRoom] = context.commitments.existing.machines.nodes.compactMap {
            NodeRoom($0, context.commitments.nodeLoads)
        }
        for set in starting {
            // Interlock does not read PriorityClasses, so a class that no pod has yet may be the highest.
            let known: PodPriority? = pods.lazy.compactMap(\.template.set.priority).first {
                $0.className == set.priority?.className
            }
            guard let priority = known ?? set.priority ?? byDefault else { continue }
            var (missing, victims): (Int, Int) = (set.count, 0)
            for index in nodes.indices where nodes[index].suits(set) {
                missing -= nodes[index].place(missing, of: set)
                victims += nodes[index].victims(below: priority.value ?? .max, of: set)
            }
            if missing > 0, victims > 0, priority.preempts {
                return .preemptsPods(priorityClass: priority.className, pods: victims)
            }
        }
        return nil
    }

    /// The same in words, for an admitted change; nil if its approvers saw it, or their approval covers it as a rollback.
    package func unseenPreemption(beyond admitted: VerdictStatus) -> String? {
        guard !admitted.rules.contains(where: \.isAboutPreemption), !request.isApprovedRollback,
            !context.policies.audits(request)
        else { return nil }
        return preemption.map { BuiltInRules.approval(because: $0).0.message }
    }
}

extension TargetChange {
    /// The pod that starts while the deleted one still holds its room. StatefulSets and DaemonSets wait until that is gone.
    fileprivate var rankedReplacement: PodSet? {
        guard var spec = replacedPod?.spec, spec["nodeName"] != nil, ![.statefulSet, .daemonSet].contains(state.owner)
        else { return nil }
        spec["nodeName"] = nil
        let set = PodSet(count: 1, pod: spec)
        return set.priority == nil ? nil : set
    }
}

extension PodSet {
    fileprivate var resources: [String: Int] { requests.resources(with: devices) }
}

/// The devices, CPUs and memory of a node that new pods can take without stopping any work.
private struct NodeRoom {
    private let node: ClusterNode
    private let offer: NodeLoads.Offer
    private let holders: [NodeLoads.Occupant]
    private var free: [String: Int]

    init?(_ node: ClusterNode, _ loads: NodeLoads) {
        guard let offer = loads.offers[node.name] else { return nil }
        (self.node, self.offer) = (node, offer)
        // A negative priority marks pods that exist to give way. The scheduler does not wait for other terminating pods.
        holders = loads.occupants[node.name]?.values.filter { $0.priority >= 0 } ?? []
        free = holders.reduce(offer.resources) {
            $0.merging($1.template.set.resources.mapValues(-), uniquingKeysWith: +)
        }
    }

    func suits(_ set: PodSet) -> Bool {
        let (selection, devices): (NodeSelection, [String: Int]) = (set.placement.selection, set.devices.resources)
        return devices.allSatisfy { offer.resources[$0.key] ?? 0 >= $0.value }
            && selection.tolerates(node.taints + offer.temporaryTaints, requesting: Set(devices.keys))
            && (selection.isTooLarge
                || selection.terms.contains { $0.allSatisfy { $0.allows(node.label($0.key)) } })
    }

    /// - Returns: how many of the pods have found room.
    mutating func place(_ count: Int, of set: PodSet) -> Int {
        let requests: [String: Int] = set.resources
        let placed: Int = max(0, requests.reduce(count) { min($0, (free[$1.key] ?? 0) / max(1, $1.value)) })
        free.merge(requests.mapValues { -$0 * placed }, uniquingKeysWith: +)
        return placed
    }

    /// The running pods that hold what one more pod lacks. The scheduler stops none if even all of them would not make room.
    func victims(below priority: Int64, of set: PodSet) -> Int {
        let lower: [NodeLoads.Occupant] = holders.filter { $0.priority < priority }
        let lacking: [String: Int] = set.resources.filter { free[$0.key] ?? 0 < $0.value }
        let makesRoom: Bool = lacking.allSatisfy { name, amount in
            lower.reduce(free[name] ?? 0) { $0 + ($1.template.set.resources[name] ?? 0) } >= amount
        }
        guard makesRoom else { return 0 }
        return lower.count { !$0.isTerminating && $0.template.set.resources.keys.contains { lacking[$0] != nil } }
    }
}
