import JSON
import KubeCore

/// What a pod belongs to, as far as a drain is concerned.
///
/// It is read from the pod alone, so it needs no permissions on the owners. A pod's author can name any group, but only
/// within the pod's own namespace.
package struct WorkOwner: Sendable, Hashable {
    /// A label that all pods of a group have.
    struct Label: Sendable, Hashable {
        let key: String
        let value: String
    }

    let namespace: String
    private(set) var kind: String = "Pod"
    private(set) var name: String
    private(set) var uid: String?
    /// Whether all its pods lose their work when one is evicted. Replicas and single pods stop alone.
    private(set) var stopsAsWhole: Bool = false
    private(set) var label: Label?

    /// Labels that name a group whose pods have several owners, or none.
    private static let groupLabels: [(key: String, kind: String)] = [
        ("jobset.sigs.k8s.io/jobset-name", "JobSet"), ("kueue.x-k8s.io/pod-group-name", "PodGroup"),
        ("scheduling.x-k8s.io/pod-group", "PodGroup"),
    ]
    /// Labels by which operators select the pods that one object owns.
    private static let ownerLabels: [String] = [
        "batch.kubernetes.io/job-name", "ray.io/cluster", "training.kubeflow.org/job-name", "volcano.sh/job-name",
    ]
    /// Volcano's and KAI's.
    private static let groupAnnotations: [String] = ["scheduling.k8s.io/group-name", "pod-group-name"]
    private static let replicaKinds: Set<String> = ["ReplicaSet", "StatefulSet", "ReplicationController"]

    init(of pod: PodView) {
        (namespace, name, uid) = (pod.namespace, pod.name, pod.uid)
        func label(_ key: String) -> Label? { pod.label(key).map { Label(key: key, value: $0) } }
        let controller: OwnerReference? = pod.controller
        if let set = label("leaderworkerset.sigs.k8s.io/name"),
            let index = label("leaderworkerset.sigs.k8s.io/group-index")
        {
            join("LeaderWorkerSet", "\(set.value)[\(index.value)]", uid: nil, label: set)
        } else if let group = Self.groupLabels.first(where: { label($0.key) != nil }), let found = label(group.key) {
            join(group.kind, found.value, uid: label("jobset.sigs.k8s.io/jobset-uid")?.value, label: found)
        } else if let controller, Self.replicaKinds.contains(controller.kind), let workload = pod.workload {
            (kind, name) = workload
            uid = kind == controller.kind ? controller.uid : nil
        } else if let job = label("training.kubeflow.org/job-name"), controller?.kind == "Job" {
            // The launcher of an MPIJob belongs to a Job, and its workers to the MPIJob.
            join("MPIJob", job.value, uid: nil, label: job)
        } else if let controller {
            let uid = controller.kind == "MPIJob" ? nil : controller.uid
            join(controller.kind, controller.name, uid: uid, label: Self.ownerLabels.lazy.compactMap(label).first)
        } else if let group = Self.scheduledGroup(of: pod) {
            join("PodGroup", group, uid: nil, label: nil)
        }
    }

    private mutating func join(_ kind: String, _ name: String, uid: String?, label: Label?) {
        self.kind = kind
        // Annotations can be much longer than a name, and this one is stored in statuses.
        self.name = String(name.prefix(253))
        self.uid = uid
        self.label = label
        stopsAsWhole = true
    }

    /// Schedulers also put replicas into such groups, so it counts only for pods without an owner.
    private static func scheduledGroup(of pod: PodView) -> String? {
        pod.spec[path: "schedulingGroup", "podGroupName"]?.stringValue
            ?? groupAnnotations.lazy.compactMap(pod.annotation).first
    }

    /// Orders owners the same way in every process.
    var sortKey: String { "\(namespace)/\(name)/\(kind)/\(uid ?? "")" }
}

/// One list of pods that finds the other members of jobs and pod groups.
package struct GroupQuery: Sendable, Hashable {
    package let namespace: String
    /// Nil for all pods of the namespace.
    package let selector: String?

    /// Keeps the URL of a request short.
    private static let maximumValues: Int = 50

    /// Few lists that together contain all pods of the groups on these nodes.
    package static func all(for nodes: some Sequence<NodePods>) -> [GroupQuery] {
        let owners = Set(nodes.flatMap(\.pods).map(\.owner).filter(\.stopsAsWhole))
        return Dictionary(grouping: owners, by: \.namespace).sorted { $0.key < $1.key }.flatMap {
            namespace, owners -> [GroupQuery] in
            let labels = owners.compactMap(\.label)
            guard labels.count == owners.count else { return [GroupQuery(namespace: namespace, selector: nil)] }
            return Dictionary(grouping: labels, by: \.key).sorted { $0.key < $1.key }.flatMap { key, labels in
                let values = Set(labels.map(\.value)).sorted()
                return stride(from: 0, to: values.count, by: maximumValues).map { start in
                    let part = values.dropFirst(start).prefix(maximumValues).joined(separator: ",")
                    return GroupQuery(namespace: namespace, selector: "\(key) in (\(part))")
                }
            }
        }
    }
}
