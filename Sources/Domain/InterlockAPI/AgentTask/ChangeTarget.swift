/// The object that a change is about, in the task's namespace.
public struct ChangeTarget: SchemaObject {
    /// Nil for Interlock's own kinds.
    public private(set) var apiVersion: String?
    private var kindName = TargetKind.gpuNodePool.name
    public var name = ""

    public init() {}

    public init(kind: TargetKind, name: String) {
        self.name = name
        self.kind = kind
    }

    /// - Parameter apiVersion: such as `apps/v1`; nil for Interlock's own kinds.
    public init(apiVersion: String?, kind: String, name: String) {
        (self.apiVersion, kindName, self.name) = (apiVersion, kind, name)
    }

    /// The first version of another kind is `v1`, unless the target had the same group before.
    public var kind: TargetKind {
        get { TargetKind(group: group, name: kindName) }
        set {
            kindName = newValue.name
            if newValue.isOwn {
                apiVersion = nil
            } else if apiVersion == nil || group != newValue.group {
                apiVersion = newValue.group.isEmpty ? "v1" : "\(newValue.group)/v1"
            }
        }
    }

    /// Whatever their API versions.
    package func isSameObject(as other: ChangeTarget) -> Bool { kind == other.kind && name == other.name }

    private var group: String {
        guard let apiVersion else { return InterlockGroup.name }
        return apiVersion.contains("/") ? String(apiVersion.prefix { $0 != "/" }) : ""
    }

    public static let fields: [Field<Self>] = [
        .optional(
            "apiVersion", \.apiVersion,
            "API version of the target, such as apps/v1. Required for kinds other than Interlock's own.",
            .pattern("^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[a-z0-9]+$"), .maximumLength(317)),
        .required(
            "kind", \.kindName,
            "Kind of the target: GPUNodePool, AgentConfig, or another kind that a policy and the controller's role allow.",
            .minimumLength(1), .maximumLength(63)),
        .required(
            "name", \.name, "Name of the target, in the task's namespace.", .minimumLength(1), .maximumLength(1_024),
            .pattern(#"^[^/%\x00-\x1f\x7f]+$"#)),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "has(self.apiVersion) || self.kind in ['\(TargetKind.inClusters.map(\.name).joined(separator: "', '"))']",
            message: "kind must be GPUNodePool or AgentConfig; for any other kind, also set apiVersion, such as apps/v1"
        ),
        // For these kinds, Kubernetes accepts any name that fits into a path, such as `web:leaderelection`.
        SchemaRule(
            "self.kind in ['Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding', 'PodDisruptionBudget'] || self.name.matches('^[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$')",
            message:
                "name must consist of at most 253 lowercase letters, digits, hyphens and dots, and begin and end with a letter or digit"
        ),
    ]
}
