import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import YAML

/// YAML with comments. Every value goes through the YAML writer, and no comment can end its line.
enum ManifestText {
    private static let width: Int = 116

    /// - Parameters:
    ///   - heading: paragraphs above the object.
    ///   - comments: by the name of a field of `spec`, above that field.
    static func text(of object: JSONValue, heading: [String], comments: [String: String] = [:]) -> String {
        var text = heading.map { comment($0) }.joined()
        for (key, value) in object.objectValue ?? [:] {
            guard key == "spec", !comments.isEmpty, let fields = value.objectValue else {
                text += JSONValue.object([key: value]).yaml()
                continue
            }
            text += "spec:\n"
            for (field, value) in fields {
                text += comments[field].map { comment($0, indentation: "  ") } ?? ""
                let lines = JSONValue.object([field: value]).yaml().unicodeScalars.split(
                    separator: "\n", omittingEmptySubsequences: false)
                text += lines.dropLast().map { $0.isEmpty ? "\n" : "  \(String($0))\n" }.joined()
            }
        }
        return text
    }

    /// For an object that is applied. Flux and Argo CD do not delete it unasked when its file disappears, because the pools
    /// depend on all of these objects.
    static func protected(_ object: JSONValue, heading: [String], comments: [String: String] = [:]) -> String {
        var object = object
        var annotations: JSONObject = object[path: "metadata", "annotations"]?.objectValue ?? [:]
        annotations["kustomize.toolkit.fluxcd.io/prune"] = JSONValue.string("disabled")
        annotations["argocd.argoproj.io/sync-options"] = JSONValue.string("Prune=confirm,Delete=confirm")
        object["metadata"]?["annotations"] = JSONValue.object(annotations)
        return text(of: object, heading: heading, comments: comments)
    }

    static func comment(_ paragraph: String, indentation: String = "") -> String {
        let mark = indentation + "# "
        return ScanText.wrapped(printable(paragraph), width: width, first: mark, indent: mark).map { $0 + "\n" }
            .joined()
    }

    static func object(
        _ apiVersion: String, _ kind: String, name: String, namespace: String? = nil, _ fields: JSONObject = [:]
    ) -> JSONValue {
        var metadata: JSONObject = ["name": .string(name)]
        metadata["namespace"] = namespace.map(JSONValue.string)
        var object: JSONObject = [
            "apiVersion": .string(apiVersion), "kind": .string(kind), "metadata": .object(metadata),
        ]
        for (key, value) in fields { object[key] = value }
        return .object(object)
    }

    static func object(_ kind: ResourceKind, name: String, namespace: String? = nil, spec: JSONValue) -> JSONValue {
        object(kind.apiVersion, kind.kind, name: name, namespace: namespace, ["spec": spec])
    }
}

extension CustomResource {
    /// Without the status, and what the API server adds.
    var manifest: JSONValue {
        ManifestText.object(
            Self.kind, name: metadata.name, namespace: metadata.namespace.isEmpty ? nil : metadata.namespace,
            spec: spec.json)
    }
}
