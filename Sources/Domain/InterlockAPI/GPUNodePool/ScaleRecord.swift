import KubeCore

/// One change of the admitted number of nodes.
public struct ScaleRecord: SchemaObject {
    public var at: Timestamp?
    public var from = 0
    public var to = 0
    public var leasedSince: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional("at", \.at, "When the number changed."),
        .required("from", \.from, "Size before the change."),
        .required("to", \.to, "Size after the change."),
        .optional("leasedSince", \.leasedSince, "If the end of a lease scaled the pool down: when that lease started."),
    ]
}
