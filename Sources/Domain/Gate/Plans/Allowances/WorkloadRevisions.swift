import JSON
import KubeCore

/// The pod templates that a Deployment, StatefulSet or DaemonSet has had.
package struct WorkloadRevisions: Sendable {
    /// The template before the present one. Nil if there is none, or if the present one was restored: returning to a
    /// template that somebody has rolled back is no undo.
    package let previous: JSONValue?

    /// The kind that has the revisions of a workload of this kind.
    package static func kind(for workload: String) -> ResourceKind {
        workload == "Deployment"
            ? ResourceKind(group: "apps", version: "v1", kind: "ReplicaSet", plural: "replicasets")
            : ResourceKind(group: "apps", version: "v1", kind: "ControllerRevision", plural: "controllerrevisions")
    }

    /// - Parameter objects: ReplicaSets or ControllerRevisions, of any owner.
    package init(_ objects: [JSONValue], ownedBy uid: String) {
        let revisions = objects.compactMap { object -> Revision? in
            let owners = object[path: "metadata", "ownerReferences"]?.arrayValue ?? []
            let annotation = object[path: "metadata", "annotations", "deployment.kubernetes.io/revision"]?.stringValue
            guard owners.contains(where: { $0["controller"] == true && $0["uid"] == .string(uid) }),
                let number = object["revision"]?.integerValue ?? annotation.flatMap({ Int64($0) }),
                var template = (object["data"] ?? object)[path: "spec", "template"]
            else { return nil }
            template["$patch"] = nil
            template["metadata"]?["labels"]?["pod-template-hash"] = nil
            template["metadata"]?["creationTimestamp"] = nil
            return Revision(
                number: number, template: template,
                created: object[path: "metadata", "creationTimestamp"]?.stringValue ?? "",
                isReused: object[path: "metadata", "annotations", "deployment.kubernetes.io/revision-history"] != nil)
        }
        let latest = Array(revisions.sorted { $0.number < $1.number }.suffix(2))
        // Kubernetes restores a template by giving its old revision the next number.
        let isRestored = latest.count == 2 && (latest[1].isReused || latest[1].created < latest[0].created)
        previous = latest.count == 2 && !isRestored ? latest[0].template : nil
    }

    private struct Revision {
        let number: Int64
        let template: JSONValue
        /// In RFC 3339 and UTC, which sorts as text.
        let created: String
        let isReused: Bool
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
