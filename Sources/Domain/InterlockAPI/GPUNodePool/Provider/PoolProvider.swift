import JSON

/// The providers that a pool can name. The raw value is the field in `spec.provider`.
///
/// A new provider starts here: the compiler then asks for everything else that it needs.
public enum ProviderKind: String, Sendable, CaseIterable {
    case none, karpenter, clusterAPI, nodePool, nodeGroup

    /// Whether the provider makes machines, which cost money.
    public var makesMachines: Bool { self != .none }
}

/// The provider of a pool, with its settings.
public struct PoolProvider: SchemaObject {
    public var none: JSONObject?
    public var karpenter: KarpenterPool?
    public var clusterAPI: ClusterAPIPool?
    public var nodePool: NodePoolReference?
    public var nodeGroup: NodeGroupReference?

    public init() {}

    public static let fields: [Field<Self>] = ProviderKind.allCases.map(field(of:))

    private static func field(of name: ProviderKind) -> Field<Self> {
        switch name {
        case .none:
            .optional(
                name.rawValue, \.none,
                "No provider: admitted nodes count as ready, and no instance is created. For trials.")
        case .karpenter:
            .optional(name.rawValue, \.karpenter, "A Karpenter NodePool (karpenter.sh/v1). Interlock creates it.")
        case .clusterAPI:
            .optional(
                name.rawValue, \.clusterAPI,
                "An existing MachineDeployment or MachinePool of Cluster API (cluster.x-k8s.io/v1beta2). Interlock sets its size."
            )
        case .nodePool:
            .optional(
                name.rawValue, \.nodePool,
                "An existing NodePool of Karpenter, EKS Auto Mode or AKS node auto-provisioning. Interlock sets its limits."
            )
        case .nodeGroup:
            .optional(
                name.rawValue, \.nodeGroup,
                """
                An existing managed node group of EKS, GKE or AKS, as represented by the cloud's operator. \
                Interlock sets its size.
                """
            )
        }
    }

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "[\(ProviderKind.allCases.map { "has(self.\($0.rawValue))" }.joined(separator: ", "))].filter(x, x).size() == 1",
            message: "set exactly one provider")
    ]

    /// Whether the pool has settings for this provider.
    public func has(_ kind: ProviderKind) -> Bool {
        switch kind {
        case .none: none != nil
        case .karpenter: karpenter != nil
        case .clusterAPI: clusterAPI != nil
        case .nodePool: nodePool != nil
        case .nodeGroup: nodeGroup != nil
        }
    }
}

extension GPUNodePoolSpec {
    /// Whether a provider makes machines for the pool, which cost money.
    public var hasMachines: Bool {
        // Asked for every price, so it does not go through `ProviderKind.allCases`. A test compares the two.
        if case .some = provider.karpenter { return true }
        if case .some = provider.clusterAPI { return true }
        if case .some = provider.nodePool { return true }
        if case .some = provider.nodeGroup { return true }
        return false
    }

    /// Whether the pool governs an object that was there before it, and whose nodes go on running after its deletion.
    public var isReference: Bool { provider.nodePool != nil || provider.nodeGroup != nil }
}
