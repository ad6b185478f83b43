import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeCore
import Text

/// The AdmissionReview of a write by an agent.
struct WriteReview: Sendable {
    let uid: String
    let user: String
    let groups: [String]
    /// CREATE, UPDATE, DELETE or CONNECT.
    let operation: String
    /// For a subresource, its kind is that of the subresource, such as Scale.
    let resource: ResourceKind
    let subresource: String
    /// The namespace is empty for a cluster-scoped object.
    let key: ObjectKey
    /// For a proxy request that names one.
    let port: String?
    let object: JSONValue?
    let oldObject: JSONValue?
    let options: JSONValue?
    private let request: JSONValue

    /// Nil if `review` is no AdmissionReview.
    init?(_ review: JSONValue) {
        guard let request = review["request"], let uid = request["uid"]?.stringValue,
            let user = request[path: "userInfo", "username"]?.stringValue,
            let operation = request["operation"]?.stringValue
        else { return nil }
        func text(_ value: JSONValue?) -> String { value?.stringValue ?? "" }
        func present(_ field: String) -> JSONValue? { request[field]?.objectValue.map(JSONValue.object) }
        (self.request, self.uid, self.user, self.operation) = (request, uid, user, operation)
        groups = (request[path: "userInfo", "groups"]?.arrayValue ?? []).compactMap(\.stringValue)
        (object, oldObject, options) = (present("object"), present("oldObject"), present("options"))
        subresource = text(request["subResource"])
        let (group, plural) = (text(request[path: "resource", "group"]), text(request[path: "resource", "resource"]))
        // A request for a Namespace has its own name as the namespace, and a request for a collection has no name.
        let namespace = group.isEmpty && plural == "namespaces" ? "" : text(request["namespace"])
        let name = text((oldObject ?? object)?[path: "metadata", "name"] ?? request["name"])
        // The name in a proxy request is `[scheme:]name[:port]`.
        let parts =
            subresource == "proxy"
            ? name.split(separator: ":", omittingEmptySubsequences: false).map(String.init) : [name]
        key = ObjectKey(namespace: namespace, name: parts[parts.count == 3 ? 1 : 0])
        port = parts.count > 1 ? parts.last : nil
        resource = ResourceKind(
            group: group, version: text(request[path: "resource", "version"]),
            kind: text(request[path: "kind", "kind"]),
            plural: plural, isNamespaced: !namespace.isEmpty)
    }

    /// An Eviction can have the option in its body, where the API server reads it only after the admission.
    var isDryRun: Bool {
        request["dryRun"] == true
            || (subresource == "eviction" && object?[path: "deleteOptions", "dryRun"]?.arrayValue?.isEmpty == false)
    }

    /// Whether `interlock submit` only wants to see what the API server would store.
    var isPreview: Bool {
        request["dryRun"] == true && object?[path: "metadata", "annotations", TaskOrigin.previewAnnotation] != nil
    }

    var isProbe: Bool { WebhookProbeRequest.matches(request) }

    /// Equal for all webhooks that the API server calls for one write.
    var digest: String { ContentDigest.sha256(request.merging(patch: ["uid": .null])) }

    func response(_ answer: WriteAnswer) -> JSONValue {
        var response: JSONObject = ["uid": .string(uid), "allowed": .bool(answer.refusal == nil)]
        response["status"] = answer.refusal.map { refusal in
            let message = refusal.message.split(separator: "\n").map { TerminalText.line(String($0)) }
            return [
                "code": refusal.code.json, "reason": .string(refusal.reason),
                "message": .string(message.joined(separator: "\n")),
            ]
        }
        if !answer.warnings.isEmpty { response["warnings"] = answer.warnings.map { TerminalText.line($0) }.json }
        return ["apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "response": .object(response)]
    }
}

/// Whether a write is allowed, and the message that its user sees.
struct WriteAnswer: Sendable, Hashable {
    /// Nil if the write passes.
    var refusal: Status?
    var warnings: [String] = []
    /// Whether an audit lets the write pass although it was neither judged nor recorded.
    var isUnjudged: Bool = false

    static func refused(_ message: String) -> WriteAnswer {
        WriteAnswer(refusal: Status(code: 403, reason: "Forbidden", message: message))
    }

    /// Interlock could not decide, and time will not change that. The code is the same, because alerts count both by it.
    static func impossible(_ reason: String) -> WriteAnswer {
        let message =
            "Interlock cannot evaluate this write, so nothing was changed: \(reason). Repeating it will not help; correct the write, or tell a human."
        return WriteAnswer(refusal: Status(code: 503, reason: "ServiceUnavailable", message: message))
    }

    /// Interlock could not decide, and may be able to later.
    static func undecided(_ reason: String) -> WriteAnswer {
        let message =
            "Interlock cannot evaluate this write right now, so nothing was changed: \(reason). Try again in a minute."
        return WriteAnswer(refusal: Status(code: 503, reason: "ServiceUnavailable", message: message))
    }
}
