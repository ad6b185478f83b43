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

    /// A manifest as kubectl applies it: with its own annotation, so that it never removes the annotations of others.
    var withAnnotations: JSONValue { merging(patch: ["metadata": ["annotations": [:]]]) }

    /// This object without what an earlier manifest had and the new one lacks, as a client-side apply removes it.
    func removingFields(of earlier: JSONValue, missingIn new: JSONValue) -> JSONValue {
        if var members = objectValue, let earlier = earlier.objectValue {
            for (key, old) in earlier {
                members[key] = new[key].flatMap {
                    $0.isNull ? nil : members[key]?.removingFields(of: old, missingIn: $0)
                }
            }
            return .object(members)
        }
        guard let elements = arrayValue, let earlier = earlier.arrayValue, let new = new.arrayValue,
            let key = ["mountPath", "containerPort", "port", "name"].first(where: { key in
                (elements + earlier + new).allSatisfy { $0[key] != nil }
            })
        else { return self }
        return .array(
            elements.compactMap { element in
                guard let old = earlier.first(where: { $0[key] == element[key] }) else { return element }
                return new.first { $0[key] == element[key] }.map { element.removingFields(of: old, missingIn: $0) }
            })
    }
}
