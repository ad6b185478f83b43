/// The kinds in which the clouds' operators have a managed node group.
public enum NodeGroupKind: String, SchemaEnum {
    /// EKS, with AWS Controllers for Kubernetes.
    case eks = "Nodegroup"
    /// GKE, with Config Connector.
    case gke = "ContainerNodePool"
    /// AKS, with Azure Service Operator.
    case aks = "ManagedClustersAgentPool"
}

/// An existing managed node group in the pool's namespace. Interlock sets only its size.
public struct NodeGroupReference: SchemaObject {
    public var kind: NodeGroupKind = .eks
    public var name: String = ""

    public init() {}

    public init(kind: NodeGroupKind, name: String) {
        self.kind = kind
        self.name = name
    }

    public static let fields: [Field<Self>] = [
        .required(
            "kind", \.kind,
            "Kind of the object: Nodegroup for EKS, ContainerNodePool for GKE, ManagedClustersAgentPool for AKS."),
        .required(
            "name", \.name, "Name of the object, in the pool's namespace.", .minimumLength(1), .maximumLength(253)),
    ]
}
