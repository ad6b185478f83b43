import KubeCore

/// A model, prompt, tools and indexes that were rolled back. No edit releases them again; only a person's retry does.
public struct FailedContent: SchemaObject {
    /// The oldest entries of an agent beyond this number are removed.
    public static let maximumKept = 128

    public var content = ""
    public var reason = ""
    public var evaluations: [String] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("content", \.content, "Digest of the model, prompt, tools and retrieval indexes, in sorted order."),
        .required("reason", \.reason, "Why they were rolled back."),
        .collection(
            "evaluations", \.evaluations,
            "Evaluations that were required at the time. A retry requires them in any risk class.",
            .atomicItems),
    ]
}
