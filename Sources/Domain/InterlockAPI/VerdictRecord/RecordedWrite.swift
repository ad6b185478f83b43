import JSON
import KubeCore

/// A direct write that passed, with what a rollback needs.
package struct RecordedWrite: SchemaObject {
    package var id: String = ""
    package var at: Timestamp = Timestamp(seconds: 0)
    package var user: String = ""
    package var agent: String = ""
    package var verb: WriteVerb = .update
    package var apiVersion: String = ""
    package var kind: TargetKind = .configMap
    package var name: String = ""
    package var uidDigest: String?
    package var summary: String = ""
    package var operation: String = ""
    package var allowedBy: String = ""
    package var isUnconfirmed: Bool?
    package var changes: [RecordedField] = []
    package var sealed: String?
    package var contentDigest: String?
    package var omission: String?
    package var observation: WriteObservation?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("id", \.id, "Identifies the write for interlock rollback."),
        .required("at", \.at, "When the write arrived."),
        .required("user", \.user, "User who sent the write."),
        .required("agent", \.agent, "AgentConfig of that user."),
        .required("verb", \.verb, "What the write does to its target."),
        .required("apiVersion", \.apiVersion, "API version of the target."),
        .required("kind", \.kind, "Kind of the target."),
        .required("name", \.name, "Name of the target."),
        .optional("uidDigest", \.uidDigest, "Digest of the target's UID."),
        .required("summary", \.summary, "What the write does, and what it costs."),
        .required("operation", \.operation, "Action under which status.counts has the write."),
        .required("allowedBy", \.allowedBy, "The policy, approval, grant or audit that let it pass, for people."),
        .optional("unconfirmed", \.isUnconfirmed, "True if Interlock could not see whether the write was stored."),
        .collection("fields", \.changes, "Fields that an update changed.", .atomicItems),
        .optional("sealed", \.sealed, "Previous values of the hidden fields, encrypted. Its format is internal."),
        .optional("contentDigest", \.contentDigest, "For a creation: shows whether the object has changed since."),
        .optional("omission", \.omission, "Why the write cannot be rolled back."),
        .optional("observation", \.observation, "What happened to the affected workloads after the write."),
    ]
}

/// One field that a direct write changed.
package struct RecordedField: SchemaObject {
    package var path: String = ""
    package var from: JSONValue?
    package var to: JSONValue?
    package var position: Int?
    package var isHidden: Bool?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("path", \.path, "JSON pointer to the field. A step such as [name=web] selects a list element."),
        .optional("from", \.from, "Value before the write. Omitted if the field is new."),
        .optional("to", \.to, "Value after the write. Omitted if the write removed the field."),
        .optional("position", \.position, "For a removed list element: its previous index."),
        .optional("hidden", \.isHidden, "True if from and to have placeholders for values that can be secret."),
    ]
}
