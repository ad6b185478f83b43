import InterlockAPI
import JSON
import KubeCore

/// What the scheduler knows about the room on each node. It changes with every pod and no total depends on it, so it is
/// kept apart from the inventory, whose sums are remembered.
package struct NodeLoads: Sendable {
    struct Offer: Sendable {
        /// What pods can request, in the units of `PodDemand`.
        let resources: [String: Int]
        let labels: NodeLabels
        /// Including those that keep pods away only for now.
        let taints: [NodeTaint]

        init(node: PackedJSON) {
            let amounts: JSONValue = (node["status"]?["allocatable"] ?? node["status"]?["capacity"])?.value ?? [:]
            resources = PodDemand.amounts(in: ["requests": amounts])
            labels = NodeLabels(node["metadata"]?["labels"]?.value ?? [:])
            let list: JSONValue? = node["spec"]?["taints"]?.value
            taints =
                NodeTaint.lasting(in: list)
                + NodeTaint.temporary(in: list, isCordoned: node["spec"]?["unschedulable"]?.value == true)
        }
    }

    /// A pod that is bound to a node and has not finished.
    package struct Occupant: Sendable {
        let node: String
        /// Shared by the pods of a workload.
        private let template: PodTemplate
        let workload: WorkloadID?
        let priority: Int64
        let isTerminating: Bool
        /// It has a negative priority and runs nothing, so it only keeps room free for other pods.
        fileprivate let isPlaceholder: Bool
        /// As `key=value,…`, which takes a fraction of the memory of a dictionary.
        private let packedLabels: String
        /// The terms of its required anti-affinity.
        private let avoided: [JSONValue]

        var resources: [String: Int] { template.set.demand?.resources ?? [:] }

        package init(_ pod: PackedJSON, on node: String, _ template: PodTemplate, owner: WorkloadID?) {
            (self.node, self.template) = (node, template)
            workload = owner?.withoutReplicaSet
            priority = pod.integer(at: "spec", "priority") ?? 0
            isTerminating = pod.string(at: "metadata", "deletionTimestamp") != nil
            isPlaceholder =
                priority < 0
                && pod["spec"]?["containers"]?.elements?.allSatisfy { Self.isPause($0.string(at: "image") ?? "") }
                    == true
            avoided = PodDemand.terms(of: pod["spec"]?["affinity"]?["podAntiAffinity"]?.value)
            packedLabels = (pod["metadata"]?["labels"]?.value).texts.map { "\($0)=\($1)" }.joined(separator: ",")
        }

        /// The image of Kubernetes that only waits, from any registry and in variants such as `pause-amd64`.
        private static func isPause(_ image: String) -> Bool {
            image.split(separator: "/").last?.prefix { !":@-".contains($0) } == "pause"
        }

        /// Whether the anti-affinity of either forbids that they share a node.
        ///
        /// - Parameter namespace: of this pod.
        func repels(_ pods: RankedPods, from namespace: String) -> Bool {
            if PodDemand.terms(avoided, in: namespace, select: pods.labels, in: pods.namespace) { return true }
            guard !pods.demand.avoided.isEmpty else { return false }
            var labels: [String: String] = [:]
            for pair in packedLabels.split(separator: ",") {
                labels[String(pair.prefix { $0 != "=" })] = String(pair.drop { $0 != "=" }.dropFirst())
            }
            return pods.avoids(labels, in: namespace)
        }
    }

    /// Pods of an admitted change. Until they are bound, their room must not count for another change.
    package struct Arrival: Sendable {
        let request: String
        let pods: RankedPods
        /// The pods that their workload already had.
        let earlier: Set<ObjectKey>
        let until: Timestamp
    }

    /// Both are indexed by the name of the node.
    var offers: [String: Offer] = [:]
    var occupants: [String: [ObjectKey: Occupant]] = [:]
    /// The node of each pod, by the namespace, the workload and the name of the pod. A bare pod is its own workload.
    fileprivate var members: [String: [WorkloadID: [String: String]]] = [:]
    /// For each negative priority, the number of its pods that are no placeholders.
    fileprivate var lowWork: [Int64: Int] = [:]
    package var classes: PriorityClasses = PriorityClasses()
    var arrivals: [Arrival] = []
    /// Counts the changes of `arrivals`, after which an earlier verdict cannot be reused.
    var admissions: Int = 0

    /// Whether nothing is lost if a pod is preempted. The scheduler stops the lowest pods first, and the replacement of a
    /// placeholder can preempt others, so it must rank below all work.
    func isExpendable(_ pod: Occupant) -> Bool { pod.isPlaceholder && lowWork.keys.allSatisfy { pod.priority < $0 } }

    /// Those with pods on a node.
    var workloads: [(WorkloadID, String)] { members.flatMap { namespace, all in all.keys.map { ($0, namespace) } } }

    func pods(of workload: WorkloadID?, in namespace: String) -> [ObjectKey: Occupant] {
        guard let workload else { return [:] }
        var found: [ObjectKey: Occupant] = [:]
        for (name, node) in members[namespace]?[workload] ?? [:] {
            let key = ObjectKey(namespace: namespace, name: name)
            found[key] = occupants[node]?[key]
        }
        return found
    }
}

/// Keeps `NodeLoads` up to date. Its index of all pods is no part of a snapshot, so it is never copied.
package struct NodeLoadIndex: Sendable {
    package private(set) var loads: NodeLoads = NodeLoads()
    private(set) var nodesOfPods: [ObjectKey: String] = [:]

    /// - Parameter node: nil if it was deleted.
    package mutating func set(node: PackedJSON?, named name: String) {
        loads.offers[name] = node.map(NodeLoads.Offer.init)
    }

    /// - Parameter priorityClass: nil if it was deleted.
    package mutating func set(priorityClass: JSONValue?, named name: String) {
        loads.classes.set(priorityClass, named: name)
    }

    package mutating func expect(_ new: [NodeLoads.Arrival], at now: Timestamp) {
        guard !new.isEmpty else { return }
        loads.arrivals.removeAll { old in
            old.until <= now
                || new.contains { ($0.pods.namespace, $0.pods.origin) == (old.pods.namespace, old.pods.origin) }
        }
        loads.arrivals += new
        loads.admissions += 1
    }

    /// - Parameter pod: nil if it takes no room.
    package mutating func set(_ pod: NodeLoads.Occupant?, for key: ObjectKey) {
        if let node = nodesOfPods[key] {
            if let old = loads.occupants[node]?.removeValue(forKey: key) { set(node: nil, of: old, key) }
            if loads.occupants[node]?.isEmpty == true { loads.occupants[node] = nil }
        }
        nodesOfPods[key] = pod?.node
        guard let pod else { return }
        loads.occupants[pod.node, default: [:]][key] = pod
        set(node: pod.node, of: pod, key)
    }

    private mutating func set(node: String?, of pod: NodeLoads.Occupant, _ key: ObjectKey) {
        if pod.priority < 0, !pod.isPlaceholder {
            let count: Int = loads.lowWork[pod.priority, default: 0] + (node == nil ? -1 : 1)
            loads.lowWork[pod.priority] = count > 0 ? count : nil
        }
        let workload: WorkloadID = pod.workload ?? WorkloadID(.pod, key.name)
        loads.members[key.namespace, default: [:]][workload, default: [:]][key.name] = node
        guard loads.members[key.namespace]?[workload]?.isEmpty == true else { return }
        loads.members[key.namespace]?[workload] = nil
        if loads.members[key.namespace]?.isEmpty == true { loads.members[key.namespace] = nil }
    }
}

extension WorkloadID {
    /// For the owner of a pod: the workload that stays the same across rollouts.
    var withoutReplicaSet: WorkloadID { NamespaceWorkloads.deployment(named: self) ?? self }
}
