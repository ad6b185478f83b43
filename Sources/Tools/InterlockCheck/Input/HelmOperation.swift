import JSON

/// What Helm will do with the output of `helm template`, which contains the hooks of all operations.
enum HelmOperation: String {
    case install
    case upgrade

    /// Whether the operation applies the object.
    func applies(_ object: ManifestObject) -> Bool {
        object.helmHooks.isEmpty || object.helmHooks.contains { $0 == "pre-\(rawValue)" || $0 == "post-\(rawValue)" }
    }
}

extension ManifestObject {
    /// The events at which Helm creates the object, read as Helm does; empty for an ordinary object of a release.
    var helmHooks: [String] {
        let text: String = value[path: "metadata", "annotations", "helm.sh/hook"]?.stringValue ?? ""
        return text.lowercased().filter { !$0.isWhitespace }.split(separator: ",").map(String.init)
    }
}
