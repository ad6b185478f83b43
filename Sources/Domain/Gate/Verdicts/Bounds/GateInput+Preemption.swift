import Findings
import InterlockAPI

/// A pod that finds no room makes the scheduler stop pods with a lower priority, even against their disruption budgets.
extension GateInput {
    /// Why the new pods of a change can stop the GPU pods of other workloads; nil if they have room, or outrank none.
    ///
    /// The approver of a grant has accepted its priority classes.
    var preemption: Finding? {
        let starting: [PodSet] = request.grant == nil ? workloads.changed.flatMap(\.rankedPods) : []
        guard !starting.isEmpty else { return nil }
        let pods: [PodRecord] = context.commitments.existing.sections.flatMap(\.workloads.pods.values)
        let running: [String?: [PodRecord]] = Dictionary(grouping: pods.filter { $0.until == nil }, by: \.node)
        var nodes: [NodeRoom] = context.commitments.existing.machines.nodes.map {
            NodeRoom($0, pods: running[$0.name] ?? [])
        }
        for set in starting {
            // Interlock does not read PriorityClasses, so a class that no pod has yet may be the highest.
            let known: PodPriority? = pods.lazy.compactMap(\.template.set.priority).first {
                $0.className == set.priority?.className
            }
            guard let priority = known ?? set.priority else { continue }
            var (missing, victims): (Int, Int) = (set.count, 0)
            for index in nodes.indices where nodes[index].suits(set) {
                missing -= nodes[index].place(missing, of: set)
                victims += nodes[index].pods(below: priority.value ?? .max, competingWith: set)
            }
            if missing > 0, victims > 0, priority.preempts {
                return .preemptsPods(priorityClass: priority.className, pods: victims)
            }
        }
        return nil
    }
}

/// The devices, CPUs and memory of a node that new pods can take without stopping any work.
private struct NodeRoom {
    private let node: ClusterNode
    private let holders: [PodSet]
    private var free: [String: Int]

    init(_ node: ClusterNode, pods: [PodRecord]) {
        self.node = node
        // A negative priority marks pods that exist to give way. The scheduler waits for those that are terminating.
        holders = pods.filter { $0.stopsWithin == nil }.map(\.template.set).filter { $0.priority?.value ?? 0 >= 0 }
        free = holders.reduce(node.capacity.resources(with: node.machine.evidence.capacity)) {
            $0.merging($1.requests.resources(with: $1.devices.resources).mapValues(-), uniquingKeysWith: +)
        }
    }

    func suits(_ set: PodSet) -> Bool {
        let (selection, requests): (NodeSelection, [String: Int]) = (set.placement.selection, set.devices.resources)
        return requests.allSatisfy { node.machine.evidence.capacity[$0.key] ?? 0 >= $0.value }
            && selection.tolerates(node.taints + node.temporaryTaints, requesting: Set(requests.keys))
            && (selection.isTooLarge
                || selection.terms.contains { $0.allSatisfy { $0.allows(node.label($0.key)) } })
    }

    /// - Returns: how many of the pods have found room.
    mutating func place(_ count: Int, of set: PodSet) -> Int {
        let requests: [String: Int] = set.requests.resources(with: set.devices.resources)
        let placed: Int = max(0, requests.reduce(count) { min($0, (free[$1.key] ?? 0) / max(1, $1.value)) })
        free.merge(requests.mapValues { -$0 * placed }, uniquingKeysWith: +)
        return placed
    }

    func pods(below priority: Int64, competingWith set: PodSet) -> Int {
        holders.count { holder in
            holder.priority?.value ?? 0 < priority
                && holder.devices.resources.keys.contains { set.devices.resources[$0] != nil }
        }
    }
}

extension PodRequests {
    fileprivate func resources(with devices: [String: Int]) -> [String: Int] {
        devices.merging(["cpu": milliCPUs, "memory": memoryMiB].filter { $0.value > 0 }) { $1 }
    }
}
