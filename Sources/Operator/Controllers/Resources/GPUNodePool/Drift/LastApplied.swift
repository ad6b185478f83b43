import JSON
import Providers

/// The copy of the manifest that `kubectl apply` stores on an object.
///
/// A later apply deletes each field that the copy has and the new manifest lacks, regardless of its other owners. A
/// user who hands `replicas` over to Interlock by removing it from the manifest would therefore reset it, and Cluster
/// API would delete all Machines but one.
enum LastApplied {
    static let annotation = "kubectl.kubernetes.io/last-applied-configuration"

    /// A merge patch that removes these fields from the copy; nil if it has none of them.
    static func patch(of object: JSONValue, without fields: [[String]]) -> JSONValue? {
        // kubectl rejects a copy that is not valid JSON, so such a copy deletes nothing.
        guard let text = object[path: "metadata", "annotations", annotation]?.stringValue,
            let copy = try? JSONValue(parsing: text), copy.objectValue != nil,
            let version = object[path: "metadata", "resourceVersion"]
        else { return nil }
        let rest = fields.reduce(copy) { removing($1, from: $0) }
        guard rest != copy else { return nil }
        return ["metadata": ["resourceVersion": version, "annotations": [annotation: .string(rest.text() + "\n")]]]
    }

    /// Also removes a parent object in the spec that becomes empty. Otherwise a manifest without that object would
    /// delete it entirely.
    private static func removing(_ field: [String], from copy: JSONValue) -> JSONValue {
        let rest = copy.setting(nil, at: field[...])
        guard rest != copy, field.count == 3, field[0] == "spec", rest[path: "spec", field[1]] == [:] else {
            return rest
        }
        return rest.setting(nil, at: field.prefix(2))
    }
}
