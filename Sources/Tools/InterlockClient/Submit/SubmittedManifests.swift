import InterlockAPI
import JSON
import KubeCore

/// The objects that a user is about to apply.
package struct SubmittedManifests: Sendable {
    /// Each has a kind and a name, and occurs once.
    package let objects: [JSONValue]
    /// Whether they are the output of `helm template`.
    package let isFromHelm: Bool

    package init(objects: [JSONValue], isFromHelm: Bool) {
        (self.objects, self.isFromHelm) = (objects, isFromHelm)
    }
}

extension JSONValue {
    fileprivate var objectKind: TargetKind {
        ChangeTarget(
            apiVersion: self["apiVersion"]?.stringValue ?? "v1", kind: self["kind"]?.stringValue ?? "", name: ""
        ).kind
    }

    /// `Deployment web`.
    var objectTitle: String { printable("\(objectKind.name) \(self[path: "metadata", "name"]?.stringValue ?? "")") }

    /// Whether two manifests are about one object. One without a namespace can be in any.
    package func isSameObject(as other: JSONValue) -> Bool {
        let namespaces = [self, other].compactMap { $0[path: "metadata", "namespace"] }
        return objectKind == other.objectKind && self[path: "metadata", "name"] == other[path: "metadata", "name"]
            && Set(namespaces).count <= 1
    }
}
