import JSON
import Text

/// A write that the API server shows to the webhook. The webhook refuses only its probe: all else is left to the
/// validating policies.
struct AdmissionReview {
    let user: String
    let groups: [String]
    let object: JSONValue
    /// Nil for a new object.
    let oldObject: JSONValue?
    private let uid: String

    /// Nil if `review` is no AdmissionReview.
    init?(_ review: JSONValue) {
        guard let request = review["request"], let uid = request["uid"]?.stringValue,
            let user = request[path: "userInfo", "username"]?.stringValue,
            let object = request["object"], object.objectValue != nil
        else { return nil }
        self.uid = uid
        self.user = user
        self.object = object
        groups = (request[path: "userInfo", "groups"]?.arrayValue ?? []).compactMap(\.stringValue)
        oldObject = request["oldObject"].flatMap { $0.isNull ? nil : $0 }
    }

    /// The operations of a JSON patch that set these members of the map at `place`. Null removes a member.
    func operations(setting changes: JSONObject, at place: JSONPointer) -> [JSONValue] {
        var operations: [JSONValue] = []
        if !changes.isEmpty, object.value(at: place)?.objectValue == nil {
            operations.append(["op": "add", "path": .string(place.description), "value": [:]])
        }
        for (key, value) in changes {
            let path = JSONValue.string(place.appending(key).description)
            operations.append(
                value.isNull ? ["op": "remove", "path": path] : ["op": "add", "path": path, "value": value])
        }
        return operations
    }

    /// - Parameter warnings: clients show them to their users.
    func answer(patch: [JSONValue], warnings: [String] = []) -> JSONValue {
        var response: JSONObject = ["uid": .string(uid), "allowed": true]
        if !patch.isEmpty {
            response["patchType"] = "JSONPatch"
            response["patch"] = .string(Base64.encode(JSONValue.array(patch).bytes()))
        }
        if !warnings.isEmpty { response["warnings"] = .array(warnings.map(JSONValue.string)) }
        return ["apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": .object(response)]
    }
}
