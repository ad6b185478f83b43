import JSON

extension JSONValue {
    /// The manifest that `kubectl apply` has recorded on this object; nil without one, and empty if it is not JSON.
    var lastApplied: JSONValue? {
        self[path: "metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"]?.stringValue.map {
            (try? JSONValue(parsing: $0)) ?? [:]
        }
    }
}
