import JSON
import KubeCore

/// A kind of object that a change can be about.
///
/// It is written with its API group, such as `Deployment.apps`. Interlock's own kinds and those of the core API have none:
/// `GPUNodePool`, `ConfigMap`.
public struct TargetKind: RawRepresentable, CaseIterable, SchemaValue {
    /// Empty for the core API.
    public let group: String
    /// Without the group.
    public let name: String

    public init(group: String, name: String) { (self.group, self.name) = (group, name) }

    public static let gpuNodePool = TargetKind(group: InterlockGroup.name, name: "GPUNodePool")
    public static let agentConfig = TargetKind(group: InterlockGroup.name, name: "AgentConfig")
    /// A resource of a Terraform plan without GPUs. The API server has no such kind.
    public static let cloudResource = TargetKind(group: InterlockGroup.name, name: "CloudResource")
    public static let configMap = TargetKind(group: "", name: "ConfigMap")
    package static let pod: TargetKind = TargetKind(group: "", name: "Pod")
    package static let node: TargetKind = TargetKind(group: "", name: "Node")
    package static let secret: TargetKind = TargetKind(group: "", name: "Secret")
    public static let job = TargetKind(group: "batch", name: "Job")
    package static let horizontalPodAutoscaler: TargetKind = TargetKind(
        group: "autoscaling", name: "HorizontalPodAutoscaler")
    /// Stands for a grant in its plan. The API server has no such kind.
    package static let grant: TargetKind = TargetKind(group: InterlockGroup.name, name: "Grant")
    public static let sandboxClaim = TargetKind(group: "extensions.agents.x-k8s.io", name: "SandboxClaim")

    /// Interlock's own kinds.
    public static let allCases: [TargetKind] = [gpuNodePool, agentConfig, cloudResource]
    /// The own kinds that a task can change.
    public static let inClusters: [TargetKind] = [.gpuNodePool, .agentConfig]

    public var isOwn: Bool { Self.allCases.contains(self) }

    // Those of RawRepresentable compare raw values, which depend on `isOwn`.
    public static func == (one: Self, other: Self) -> Bool { one.name == other.name && one.group == other.group }

    public func hash(into hasher: inout Hasher) {
        hasher.combine(name)
        hasher.combine(group)
    }

    /// The field of an object that a change sets.
    public var contentField: String { self == .configMap ? "data" : "spec" }

    public init?(rawValue: String) {
        let parts = rawValue.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
        guard let name = parts.first, !name.isEmpty, parts.last != "" else { return nil }
        if parts.count == 2 {
            self.init(group: parts[1], name: name)
        } else {
            self = Self.allCases.first { $0.name == name } ?? TargetKind(group: "", name: name)
        }
    }

    public var rawValue: String { isOwn || group.isEmpty ? name : "\(name).\(group)" }

    public static let schema = Schema(["type": "string", "maxLength": 317])

    public init(json: JSONValue) throws(DecodingFailure) {
        let text = try String(json: json)
        guard let kind = TargetKind(rawValue: text) else {
            throw DecodingFailure(
                field: "", message: "\"\(text.prefix(80))\" is not a kind, such as GPUNodePool or Deployment.apps")
        }
        self = kind
    }

    public var json: JSONValue { .string(rawValue) }

    /// The rule for kinds in policies. A spelling error in a kind without a group would otherwise match nothing.
    static let isKnown = SchemaRule(
        """
        self.matches('^[A-Z][A-Za-z0-9]*[.][a-z0-9]([-a-z0-9.]*[a-z0-9])?$') \
        || self in [\((allCases.map(\.name) + coreKinds).map { "'\($0)'" }.joined(separator: ", "))]
        """,
        message:
            "a kind is GPUNodePool, AgentConfig or one of the core API, such as ConfigMap; write others with their API group, such as Deployment.apps"
    )

    /// Those with a namespace, and Node, which agents can cordon.
    private static let coreKinds = [
        "ConfigMap", "Endpoints", "Node", "PersistentVolumeClaim", "Pod", "PodTemplate", "ReplicationController",
        "Secret",
        "Service", "ServiceAccount",
    ]
}

extension TargetKind {
    /// Whether the `spec` of this kind has a field with this name; false for kinds whose fields are not known.
    public func hasSpecField(_ name: String) -> Bool {
        switch self {
        case .gpuNodePool: GPUNodePoolSpec.fields.contains { $0.name == name }
        case .agentConfig: AgentConfigSpec.fields.contains { $0.name == name }
        case .cloudResource: CloudResourceSpec.fields.contains { $0.name == name }
        default: false
        }
    }
}
