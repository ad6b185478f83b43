import JSON
import KubeCore

/// The pod templates that a Deployment, StatefulSet or DaemonSet has had.
package struct WorkloadRevisions: Sendable {
    /// The template before the present one; nil if there is none.
    package let previous: JSONValue?

    /// The kind that has the revisions of a workload of this kind.
    package static func kind(for workload: String) -> ResourceKind {
        workload == "Deployment"
            ? ResourceKind(group: "apps", version: "v1", kind: "ReplicaSet", plural: "replicasets")
            : ResourceKind(group: "apps", version: "v1", kind: "ControllerRevision", plural: "controllerrevisions")
    }

    /// - Parameter objects: ReplicaSets or ControllerRevisions, of any owner.
    package init(_ objects: [JSONValue], ownedBy uid: String) {
        let revisions = objects.compactMap { object -> (number: Int64, template: JSONValue)? in
            let owners = object[path: "metadata", "ownerReferences"]?.arrayValue ?? []
            let annotation = object[path: "metadata", "annotations", "deployment.kubernetes.io/revision"]?.stringValue
            guard owners.contains(where: { $0["controller"] == true && $0["uid"] == .string(uid) }),
                let number = object["revision"]?.integerValue ?? annotation.flatMap({ Int64($0) }),
                var template = (object["data"] ?? object)[path: "spec", "template"]
            else { return nil }
            template["$patch"] = nil
            template["metadata"]?["labels"]?["pod-template-hash"] = nil
            template["metadata"]?["creationTimestamp"] = nil
            return (number, template)
        }
        previous = revisions.sorted { $0.number < $1.number }.dropLast().last?.template
    }

    /// The time of a restart does not count: plans have a placeholder for it.
    package func isPrevious(_ template: JSONValue) -> Bool {
        let restart = "/metadata/annotations" + JSONPointer([WrittenContent.restartAnnotation]).description
        return previous.map { previous in
            JSONDifference.between(before: previous, after: template)
                .allSatisfy { $0.path == restart || $0.path == "/metadata/creationTimestamp" }
        } ?? false
    }
}
