import InterlockAPI

/// The kinds that no task can change, whatever policies and roles say: those that limit Interlock, agents and people.
public enum ProtectedKinds {
    private static let groups: Set<String> = [
        InterlockGroup.name, "rbac.authorization.k8s.io", "admissionregistration.k8s.io", "apiextensions.k8s.io",
        "apiregistration.k8s.io", "authentication.k8s.io", "authorization.k8s.io", "certificates.k8s.io",
        "coordination.k8s.io", "flowcontrol.apiserver.k8s.io", "kyverno.io",
    ]
    private static let coreKinds: Set<String> = [
        "Binding", "Event", "LimitRange", "Namespace", "Node", "PersistentVolume", "ResourceQuota", "Secret",
        "ServiceAccount",
    ]
    /// Agents must change pools instead of provider objects, because only pools are priced.
    private static let providers = [
        "karpenter", "cluster.x-k8s.io", "machine.openshift.io", "autoscaling.openshift.io", "machine.sapcloud.io",
    ]
    /// Managed node groups, and the clusters that can contain some, by API group.
    private static let nodeGroups: [String: Set<String>] = [
        "eks.services.k8s.aws": ["Nodegroup"],
        "container.cnrm.cloud.google.com": ["ContainerNodePool", "ContainerCluster"],
        "containerservice.azure.com": ["ManagedClustersAgentPool", "ManagedCluster"],
    ]
    private static let suffixes = [".gatekeeper.sh", ".kyverno.io"]
    /// Users write these labels, to say which model or index an object serves.
    private static let usersLabels: Set<String> = ["interlock.dev/model", "interlock.dev/index"]

    static let role: TargetKind = TargetKind(group: "rbac.authorization.k8s.io", name: "Role")
    static let roleBinding: TargetKind = TargetKind(group: "rbac.authorization.k8s.io", name: "RoleBinding")

    /// Whether an entry of `spec.allow` can open this protected kind to direct writes. Most Helm charts contain such
    /// objects. They reach no further than their namespace, and the controller itself still never writes them.
    package static func isOpenable(_ kind: TargetKind) -> Bool {
        [.secret, TargetKind(group: "", name: "ServiceAccount"), role, roleBinding].contains(kind)
    }

    /// Whether objects of this kind are nodes or provision nodes.
    static func providesNodes(_ kind: TargetKind) -> Bool {
        kind == .gpuNodePool || providers.contains(where: kind.group.contains)
            || ["NodePool", "NodeClaim"].contains(kind.name) || nodeGroups[kind.group]?.contains(kind.name) == true
    }

    /// Whether the content of this kind is a credential.
    static func hasSecrets(_ kind: TargetKind) -> Bool {
        kind == .secret || kind.group == "authentication.k8s.io"
    }

    /// Whether an agent's runtime may mount an object of this name: the pointer of an agent, or a revision.
    static func isDeliveryName(_ name: String, of kind: TargetKind) -> Bool {
        let parts = name.split(separator: "-")
        guard kind == .configMap, parts.count > 1, let last = parts.last else { return false }
        return last == "agent" || (last.count == 10 && last.allSatisfy(\.isHexDigit))
    }

    /// Why no task can change this kind; nil if policies and roles decide.
    public static func reason(_ kind: TargetKind) -> String? {
        if kind.isOwn { return nil }
        let group = kind.group
        if providesNodes(kind) {
            return "\(kind.rawValue) provides the nodes of pools; change the GPUNodePool instead"
        }
        let isProtected =
            groups.contains(group) || suffixes.contains(where: group.hasSuffix)
            || (group.isEmpty && coreKinds.contains(kind.name))
        return isProtected
            ? "agents can never change \(kind.rawValue), because it protects the cluster; a human must make this change"
            : nil
    }

    /// Why no task can change an object with these labels, in this namespace; nil if policies and roles decide.
    ///
    /// - Parameter controllerNamespace: empty if it is not known.
    public static func reason(
        _ kind: TargetKind, labels: [String: String], namespace: String, controllerNamespace: String
    ) -> String? {
        if kind.isOwn { return nil }
        return reason(kind) ?? reason(toProtect: kind, labels: labels, in: namespace, controllerNamespace)
    }

    /// The same for one object, whatever its kind.
    static func reason(
        toProtect kind: TargetKind, labels: [String: String], in namespace: String, _ controllerNamespace: String
    ) -> String? {
        if namespace == controllerNamespace {
            return "tasks can change only pools and agents in \(namespace), the controller's namespace"
        }
        return labels.keys.contains { $0.hasPrefix(InterlockGroup.name + "/") && !usersLabels.contains($0) }
            ? "Interlock manages this \(kind.name); change the AgentConfig or GPUNodePool that it belongs to" : nil
    }
}
