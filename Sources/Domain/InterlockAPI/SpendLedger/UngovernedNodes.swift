import KubeCore

/// The running GPU nodes of provider objects that no GPUNodePool governs. No budget includes them.
public struct UngovernedNodes: SchemaObject {
    public var nodes: Int = 0
    /// Of the nodes that have a price.
    public var hourly: Money = .zero
    public var isComplete: Bool = true

    /// No nodes.
    public init() {}

    public static let fields: [Field<Self>] = [
        .required("nodes", \.nodes, "Number of nodes that are known to run."),
        .required("hourly", \.hourly, "Cost per hour of those that have a price."),
        .required(
            "complete", \.isComplete, "False if a price is missing, or if the nodes of an object could not be read."),
    ]
}
