/// How Karpenter chooses the number of nodes.
public enum KarpenterSizing: String, SchemaEnum {
    /// Pods decide, up to the size of the pool: `spec.limits` of the NodePool.
    case limits = "Limits"
    /// Always the size of the pool: `spec.replicas` of the NodePool. Needs Karpenter's feature gate `StaticCapacity`.
    case fixed = "Static"
}

/// A NodePool of Karpenter that Interlock creates. Its name is `<namespace>-<pool>-<digest>`.
public struct KarpenterPool: SchemaObject {
    public var nodeClassRef = NodeClassReference()
    public var sizing = KarpenterSizing.limits
    public var requirements: [NodeRequirement] = []
    public var startupTaints: [Taint] = []
    public var disruption: KarpenterDisruption?
    public var expireAfter: String?
    public var terminationGracePeriod: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("nodeClassRef", \.nodeClassRef, "Cloud-specific NodeClass that configures the instances."),
        .defaulted(
            "sizing", \.sizing, to: .limits,
            """
            Limits: Karpenter creates nodes when pods need them, up to the size of the pool. Static: Karpenter \
            always keeps the full size, with its feature gate StaticCapacity.
            """
        ),
        .collection(
            "requirements", \.requirements,
            "Additional requirements for nodes. Use the pool's own fields for instance type, GPU, capacity type, region and zone.",
            .maximumItems(64), .atomicItems),
        .collection(
            "startupTaints", \.startupTaints, "Taints that a node has until it is ready.", .maximumItems(32),
            .atomicItems),
        .optional("disruption", \.disruption, "When and how fast Karpenter may replace nodes."),
        .optional("expireAfter", \.expireAfter, "Maximum age of a node, such as 720h, or Never.", .maximumLength(32)),
        .optional(
            "terminationGracePeriod", \.terminationGracePeriod,
            "How long a node may drain before Karpenter terminates it. Default: no limit.",
            .maximumLength(32)),
    ]

    /// Labels that decide what a node costs. Only the pool's own fields may set them.
    public static let reservedKeys: Set<String> = [
        "karpenter.sh/capacity-type", "node.kubernetes.io/instance-type", "topology.kubernetes.io/region",
        "topology.kubernetes.io/zone", "karpenter.k8s.aws/instance-gpu-name", "karpenter.k8s.aws/instance-gpu-count",
        "karpenter.k8s.aws/instance-gpu-manufacturer", "karpenter.sh/nodepool",
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "!has(self.requirements) || self.requirements.all(r, !(r.key in [\(reservedKeys.sorted().map { "'\($0)'" }.joined(separator: ", "))]))",
            message:
                "set instance type, GPU, capacity type, region and zone in the pool's own fields, not in requirements")
    ]
}

/// A reference to a NodeClass.
public struct NodeClassReference: SchemaObject {
    public var group = ""
    public var kind = ""
    public var name = ""

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "group", \.group, "API group of the NodeClass, such as karpenter.k8s.aws.", .minimumLength(1),
            .maximumLength(253)),
        .required(
            "kind", \.kind, "Kind of the NodeClass, such as EC2NodeClass.", .minimumLength(1), .maximumLength(63)),
        .required("name", \.name, "Name of the NodeClass.", .minimumLength(1), .maximumLength(253)),
    ]
}
