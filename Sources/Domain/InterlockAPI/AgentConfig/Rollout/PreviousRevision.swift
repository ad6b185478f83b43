import KubeCore

/// The last revision that all new sessions got with another model, prompt, tools or indexes than the stable one.
public struct PreviousRevision: SchemaObject {
    public var name = ""
    public var digest = ""

    public init() {}

    public init(name: String, digest: String) {
        self.name = name
        self.digest = digest
    }

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "ConfigMap with the revision."),
        .required("digest", \.digest, "Digest of its configuration. A ConfigMap with a different digest is ignored."),
    ]
}
