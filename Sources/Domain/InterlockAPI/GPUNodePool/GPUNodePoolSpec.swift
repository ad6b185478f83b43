import JSON
import KubeCore

/// The requested pool.
public struct GPUNodePoolSpec: SchemaObject {
    /// Empty if the pool has `gpuClasses`.
    public var gpuClass = ""
    public var gpuClasses: [String] = []
    public var instanceType: String?
    public var instanceTypes: [String] = []
    public var gpusPerNode = 1
    /// Nil stands for nodes. It has no default, so that the digests of earlier pools stay.
    public var sizeIn: PoolUnit?
    public var replicas: Int?
    public var initialReplicas: Int?
    public var floor = 0
    public var ceiling: Int?
    public var capacityType = CapacityType.onDemand
    public var capacityTypes: [CapacityType] = []
    public var region = ""
    public var zones: [String] = []
    public var encryption: Encryption?
    public var labels: [String: String] = [:]
    public var taints: [Taint] = []
    public var lease: DurationString?
    public var retireAfterIdle: DurationString?
    public var removal: NodeRemoval?
    public var provider = PoolProvider()

    public init() {}

    /// The requested size: nodes, or GPUs where `countsGPUs`.
    public var desiredReplicas: Int {
        replicas ?? initialReplicas.map { max(floor, min($0, ceiling ?? $0)) } ?? floor
    }

    /// The spec with `replicas` between floor and ceiling. Another field manager may have moved these after `replicas`
    /// was set.
    public var withinBounds: GPUNodePoolSpec {
        guard let replicas else { return self }
        var spec = self
        spec.replicas = max(floor, min(replicas, ceiling ?? replicas))
        return spec
    }

    public static let fields: [Field<Self>] = [
        .collection(
            "gpuClass", \.gpuClass,
            "GPU class, as policies and prices name it, such as nvidia-h100-80gb. Set either this or gpuClasses.",
            .minimumLength(1), .maximumLength(63), .pattern(classPattern)),
        .collection(
            "gpuClasses", \.gpuClasses, "The GPU classes of instanceTypes, if they have several.", .maximumItems(64),
            .setItems, .eachItem([.maximumLength(63), .pattern(classPattern)])),
        .optional(
            "instanceType", \.instanceType,
            "Instance type of the nodes. If a provider creates the nodes, set either this or instanceTypes.",
            .minimumLength(1), .maximumLength(63)),
        .collection(
            "instanceTypes", \.instanceTypes,
            "All instance types with GPUs that an existing NodePool or node group can start. The most expensive mix is the pool's cost.",
            .maximumItems(256), .setItems, .eachItem([.minimumLength(1), .maximumLength(63)])),
        .defaulted(
            "gpusPerNode", \.gpusPerNode, to: 1,
            "Number of GPUs in each node; with instanceTypes, in the largest. Ignored with sizeIn GPUs.",
            .minimum(1), .maximum(64)),
        .optional(
            "sizeIn", \.sizeIn,
            "Unit of replicas, floor, ceiling and leases. GPUs requires provider.nodePool. Immutable. Default: Nodes."
        ),
        .optional(
            "replicas", \.replicas,
            "Number of nodes, or of GPUs with sizeIn GPUs, between floor and ceiling. Default: initialReplicas, or else the floor.",
            .minimum(0), .maximum(100_000)),
        .optional(
            "initialReplicas", \.initialReplicas,
            "Size while replicas is not set. A manifest with this and without replicas leaves the size to tasks.",
            .minimum(0), .maximum(100_000)),
        .defaulted(
            "floor", \.floor, to: 0, "Minimum size of the pool. Scale-downs do not go below it.", .minimum(0),
            .maximum(100_000)),
        .optional("ceiling", \.ceiling, "Maximum size. Default: no limit.", .minimum(0), .maximum(100_000)),
        .defaulted(
            "capacityType", \.capacityType, to: .onDemand,
            "Capacity type of the nodes. Ignored if capacityTypes is set."),
        .collection(
            "capacityTypes", \.capacityTypes, "All capacity types that an existing NodePool can launch.",
            .maximumItems(3), .setItems),
        .required("region", \.region, "Region of the nodes.", .minimumLength(1), .maximumLength(63)),
        .collection(
            "zones", \.zones, "Zones of the region in which nodes may run. If empty, all zones.", .maximumItems(16),
            .setItems, .eachItem([.maximumLength(63)])),
        .optional("encryption", \.encryption, "Encryption of the data on the nodes."),
        .collection(
            "labels", \.labels, "Labels of the nodes.", .maximumProperties(64),
            .eachValue([.maximumLength(63), .pattern(LabelSyntax.value)])),
        .collection("taints", \.taints, "Taints of the nodes.", .maximumItems(32), .atomicItems),
        .optional(
            "lease", \.lease, "How long the pool lasts after Interlock admitted it. Then it scales down to its floor."),
        .optional(
            "retireAfterIdle", \.retireAfterIdle,
            """
            The pool scales down to its floor after its GPUs have been idle for this long. An autoscaled pool \
            keeps its size. GPUs without metrics do not count as idle.
            """
        ),
        .optional(
            "removal", \.removal,
            "How nodes are removed that are no longer admitted. Default: busy nodes are drained after a notice."),
        .required("provider", \.provider, "Provider that creates the nodes. Set exactly one field."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "has(self.gpuClass) != (has(self.gpuClasses) && size(self.gpuClasses) > 0)",
            message: "set either gpuClass or gpuClasses"),
        SchemaRule(
            "!has(self.instanceType) || !has(self.instanceTypes)",
            message: "set either instanceType or instanceTypes"),
        // Leases and scale-downs keep their numbers, which would count something else afterwards.
        SchemaRule(
            "(has(self.sizeIn) && self.sizeIn == 'GPUs') == (has(oldSelf.sizeIn) && oldSelf.sizeIn == 'GPUs')",
            message: "sizeIn cannot be changed; create another pool"),
        SchemaRule(
            "!has(self.ceiling) || self.floor <= self.ceiling", message: "floor must not be higher than ceiling"),
        // An unchanged `replicas` passes: a manager that moves floor or ceiling may not own `replicas` and cannot
        // correct it.
        SchemaRule(
            "!has(self.replicas) || self.replicas >= self.floor || \(areReplicasOld)",
            message: "replicas must not be lower than floor", hasOptionalOldSelf: true),
        SchemaRule(
            "!has(self.replicas) || !has(self.ceiling) || self.replicas <= self.ceiling || \(areReplicasOld)",
            message: "replicas must not be higher than ceiling", hasOptionalOldSelf: true),
        SchemaRule(
            "!has(self.labels) || self.labels.all(k, size(k) <= 317 && k.matches('\(LabelSyntax.key)'))",
            message:
                "a label's key contains only letters, digits, -, _ and ., and may begin with a domain, such as example.com/team"
        ),
    ]

    private static let classPattern: String = "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"

    private static let areReplicasOld = """
        (oldSelf.hasValue() && has(oldSelf.value().replicas) && oldSelf.value().replicas == self.replicas)
        """
}

/// The encryption of the data on the nodes of a pool.
public struct Encryption: SchemaObject {
    public var atRest = false

    public init() {}

    public init(atRest: Bool) {
        self.atRest = atRest
    }

    public static let fields: [Field<Self>] = [
        .required("atRest", \.atRest, "Whether the volumes are encrypted.")
    ]
}
