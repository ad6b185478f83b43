import KubeCore

/// The provider's object for a pool, and its progress.
public struct ProviderObservation: SchemaObject {
    public var kind = ""
    public var name = ""
    /// Nil until the provider has the object.
    public var uid: String?
    package var nodeGroup: String?
    public var replicas: Int?
    public var waitingSince: Timestamp?
    public var joined: Int?
    public var isAutoscaled: Bool?
    public var isReference: Bool?
    package var takeover: Takeover?
    public var message: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("kind", \.kind, "Kind of the provider's object."),
        .required("name", \.name, "Name of the provider's object."),
        .optional(
            "uid", \.uid,
            "UID of the provider's object. The pool keeps this object, even if other users change its annotations."),
        .optional(
            "nodeGroup", \.nodeGroup,
            "Name of a managed node group at its cloud and in the labels of its nodes, if it differs from the object's."
        ),
        .optional("replicas", \.replicas, "Nodes that Interlock requested."),
        .optional("waitingSince", \.waitingSince, "Since when nodes have been missing. Empty if none is missing."),
        .optional("joined", \.joined, "Highest number of registered nodes since then."),
        .optional(
            "autoscaled", \.isAutoscaled, "Whether Interlock sets the limits of an autoscaler instead of a size."),
        .optional(
            "referenced", \.isReference,
            "Whether the object existed before the pool, and keeps its nodes when the pool is deleted."),
        .optional("takeover", \.takeover, "Set while the pool takes over the nodes of an earlier pool."),
        .optional("message", \.message, "Message of the provider."),
    ]
}
