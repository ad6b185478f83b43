import JSON

/// The fields of a pod or a pod template.
package struct PodView: Sendable {
    package let object: JSONValue

    package init(_ object: JSONValue) { self.object = object }

    /// The template in the spec of a built-in workload. It is empty for a spec without one.
    package static func template(in spec: JSONValue?) -> PodView {
        PodView((spec?[path: "jobTemplate", "spec"] ?? spec)?["template"] ?? [:])
    }

    // MARK: Metadata

    package var name: String { metadata("name") ?? "" }
    package var namespace: String { metadata("namespace") ?? "" }
    package var uid: String? { metadata("uid") }
    package var controller: OwnerReference? { object.owners.first(where: \.isController) }

    package var labels: [String: String] {
        var labels: [String: String] = [:]
        for (key, value) in object[path: "metadata", "labels"]?.objectValue ?? [:] { labels[key] = value.stringValue }
        return labels
    }

    package func label(_ key: String) -> String? { object[path: "metadata", "labels", key]?.stringValue }
    package func annotation(_ key: String) -> String? { object[path: "metadata", "annotations", key]?.stringValue }
    private func metadata(_ field: String) -> String? { object[path: "metadata", field]?.stringValue }

    /// Its controller, or the Deployment of its ReplicaSet, which stays the same across rollouts.
    package var workload: (kind: String, name: String)? {
        guard let controller else { return nil }
        guard controller.kind == "ReplicaSet", let hash = label("pod-template-hash"),
            controller.name.hasSuffix("-\(hash)")
        else { return (controller.kind, controller.name) }
        return ("Deployment", String(controller.name.dropLast(hash.count + 1)))
    }

    /// Identifies the template from which a Deployment, StatefulSet or DaemonSet has created it.
    package var revision: String? { label("pod-template-hash") ?? label("controller-revision-hash") }

    /// For the pod of a StatefulSet.
    package var ordinal: Int { Int(name.split(separator: "-").last.flatMap { Int32($0) } ?? 0) }

    package var isBeingDeleted: Bool { metadata("deletionTimestamp") != nil }

    /// The end of its grace period; nil unless it is being deleted.
    package var deadline: Timestamp? { metadata("deletionTimestamp").flatMap(Timestamp.init(parsing:)) }

    // MARK: Spec

    package var spec: JSONValue { object["spec"] ?? [:] }
    package var priority: Int { Int(clamping: spec["priority"]?.integerValue ?? 0) }

    /// The fields that decide on which nodes it can run.
    package var placement: [JSONValue?] { ["nodeName", "nodeSelector", "affinity", "tolerations"].map { spec[$0] } }

    // MARK: Status

    package var startedAt: Timestamp? {
        object[path: "status", "startTime"]?.stringValue.flatMap(Timestamp.init(parsing:))
    }
    package var isPending: Bool { object[path: "status", "phase"] == "Pending" }
    package var isFinished: Bool { ["Succeeded", "Failed"].contains(object[path: "status", "phase"]) }
    package var isReady: Bool { object.isTrue(condition: "Ready") }

    /// A pod that is being deleted no longer serves, whatever its conditions say.
    package var isServing: Bool { isReady && !isBeingDeleted }

    /// Whether it counts as a replica of its controller.
    package var isActive: Bool { !isFinished && !isBeingDeleted }

    /// Whether no container has run yet, not even an init container.
    package var isUnstarted: Bool {
        isPending
            && containers.allSatisfy {
                $0[path: "state", "waiting"] != nil && $0["restartCount"]?.integerValue ?? 0 == 0
            }
    }

    package var isWorking: Bool { !isFinished && !isUnstarted }
}
