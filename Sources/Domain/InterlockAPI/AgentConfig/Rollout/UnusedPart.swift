import KubeCore

/// What only revisions contain that no new session gets any more.
public struct UnusedPart: SchemaObject {
    public enum Kind: String, SchemaEnum {
        case revision = "Revision"
        case model = "Model"
        case index = "Index"
    }

    public var kind = Kind.revision
    public var name = ""
    public var since: Timestamp?

    public init() {}

    public init(_ kind: Kind, _ name: String, since: Timestamp) {
        (self.kind, self.name, self.since) = (kind, name, since)
    }

    public static let fields: [Field<Self>] = [
        .required("kind", \.kind, "Revision, Model or Index."),
        .required("name", \.name, "Name of the revision's ConfigMap, the model or the index."),
        .optional("since", \.since, "Since when no new session has used it."),
    ]
}
