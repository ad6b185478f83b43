import InterlockAPI
import JSON
import KubeCore

extension RecordedWrite {
    /// Of the changed fields of one write, before they are encrypted.
    package static let maximumFieldBytes: Int = 98_304
    /// How many fields of a larger write are still named.
    private static let namedFields: Int = 12

    /// What a write did. The caller adds who made it, and why it passed.
    ///
    /// - Parameters:
    ///   - result: the whole object as the API server stores it; nil for a deletion, a connection or `scale`.
    ///   - subresource: empty for a write to the object itself.
    package init(_ write: ObjectWrite, result: JSONValue?, subresource: String = "") {
        self.init()
        let object: JSONValue? = write.stored ?? result
        verb = write.verb
        apiVersion = write.target.apiVersion ?? "v1"
        kind = write.target.kind
        name = object?[path: "metadata", "name"]?.stringValue ?? write.target.name
        uidDigest = object?[path: "metadata", "uid"]?.stringValue.map(WithheldUID.digest)
        omission = Self.omission(of: write, subresource: subresource)
        if verb == .delete, let object { observation = WriteObservation(deleting: object, kind: kind) }
        guard omission == nil, let object else { return }
        if verb == .create {
            contentDigest = Self.digest(ofCreated: object, kind: kind)
            observation = WriteObservation(creating: object, kind: kind)
        }
        guard verb == .update else { return }
        let after: JSONValue? = result.map { WrittenContent.of($0, kind: write.target.kind) } ?? write.after
        let fields: [ChangedField] = ChangedField.all(from: write.before, to: after)
        record(fields, of: object)
        observation = WriteObservation(of: fields, to: object, kind: kind, result: result)
    }

    private static func omission(of write: ObjectWrite, subresource: String) -> String? {
        if write.verb == .connect { return "Interlock does not know what a connection did inside of the pod" }
        if ProtectedKinds.hasSecrets(write.target.kind) { return "Interlock keeps no values of this kind" }
        if write.verb == .delete {
            // Its controller replaces it.
            let isReplaced: Bool = write.target.kind == .pod && PodView(write.stored ?? [:]).controller != nil
            return isReplaced ? nil : "Interlock keeps no copy of a deleted object; restore it from its manifest"
        }
        return ["", "scale"].contains(subresource) ? nil : "it was a write to the subresource \(subresource)"
    }

    private mutating func record(_ fields: [ChangedField], of target: JSONValue) {
        var hidden = JSONObject()
        for field in fields {
            var recorded = RecordedField()
            recorded.path = field.path
            recorded.from = field.before.map { OpenFields.masking($0, at: field.steps, of: kind) }
            recorded.to = field.after.map { OpenFields.masking($0, at: field.steps, of: kind) }
            recorded.position = field.position
            // The API server would drop a null from the record.
            if recorded.from != field.before || recorded.to != field.after || field.before?.isNull == true {
                recorded.isHidden = true
                hidden[recorded.path] = FieldSeal(target: target, steps: field.steps).seal(field)
            }
            changes.append(recorded)
        }
        if !hidden.isEmpty { sealed = JSONValue.object(hidden).text() }
        guard changes.json.bytes().count + (sealed?.utf8.count ?? 0) > Self.maximumFieldBytes else { return }
        omission = "its previous values are too large for the record; restore them from the manifest"
        sealed = nil
        changes = changes.prefix(Self.namedFields).map { field in
            var named = RecordedField()
            named.path = String(field.path.unicodeScalars.prefix(200))
            return named
        }
    }

    /// Omits what schedulers, queues and other controllers write to a new object. The UID keeps the digest from confirming a
    /// guess at a hidden value.
    static func digest(ofCreated object: JSONValue, kind: TargetKind) -> String {
        var content: JSONValue = WrittenContent.of(new: object, kind: kind)
        content["metadata"] = ["labels": content[path: "metadata", "labels"] ?? [:]]
        for field in ["nodeName", "schedulingGates", "suspend"] { content["spec"]?[field] = nil }
        return ContentDigest.sha256([object[path: "metadata", "uid"] ?? .null, withoutEmptyMembers(content)])
    }

    private static func withoutEmptyMembers(_ value: JSONValue) -> JSONValue {
        if let elements = value.arrayValue { return .array(elements.map(withoutEmptyMembers)) }
        guard let members = value.objectValue else { return value }
        let rest: [(String, JSONValue)] = members.map { ($0.key, withoutEmptyMembers($0.value)) }
        return .object(JSONObject(rest.filter { $0.1 != [:] && $0.1 != [] }))
    }

    /// `Deployment web`.
    package var title: String { "\(kind.name) \(name)" }
}
