import JSON
import Text

/// The controller may not send a dry run of these kinds, so it predicts what the API server would store.
extension HelmPlanner {
    /// A Secret, service account, Role or RoleBinding with what the API server adds to it, and without what it drops.
    static func stored(_ manifest: JSONValue) -> JSONValue {
        var object: JSONValue = JSONValue.object([:]).merging(patch: manifest)
        for field in ["secrets", "imagePullSecrets", "rules", "subjects"] where object[field] == [] {
            object[field] = nil
        }
        // A template renders an empty value as null, and the API server keeps its key.
        func texts(_ map: JSONValue?) -> JSONObject {
            JSONObject((map?.objectValue ?? [:]).map { ($0.key, $0.value.isNull ? "" : $0.value) })
        }
        for field in ["labels", "annotations"] where object["metadata"]?[field] != nil {
            object["metadata"]?[field] = .object(texts(manifest["metadata"]?[field]))
        }
        if object["kind"] == "Secret" {
            var data: JSONObject = texts(manifest["data"])
            for (key, text) in texts(manifest["stringData"]) {
                data[key] = .string(Base64.encode((text.stringValue ?? "").utf8))
            }
            object["data"] = .object(data)
            object["stringData"] = nil
            if object["type"] ?? "" == "" { object["type"] = "Opaque" }
        }
        for field in ["rules", "subjects"] {
            guard let elements = object[field]?.arrayValue else { continue }
            object[field] = .array(
                elements.map {
                    .object(
                        JSONObject(
                            ($0.objectValue ?? [:]).filter { ![[], "", .null].contains($0.value) }.map {
                                ($0.key, $0.value)
                            }))
                })
        }
        guard object["kind"] == "RoleBinding" else { return object }
        let group: JSONValue = "rbac.authorization.k8s.io"
        object["roleRef"]?["apiGroup"] = group
        object["subjects"] = object["subjects"]?.arrayValue.map { subjects in
            .array(subjects.map { $0.merging(patch: ["apiGroup": $0["kind"] == "ServiceAccount" ? .null : group]) })
        }
        return object
    }
}
