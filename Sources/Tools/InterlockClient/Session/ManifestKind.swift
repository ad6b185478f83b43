import InterlockAPI
import JSON
import KubeCore

/// The kinds that commands write.
enum ManifestKind {
    static let clusterRole = rbac("ClusterRole", "clusterroles", isNamespaced: false)
    static let clusterRoleBinding = rbac("ClusterRoleBinding", "clusterrolebindings", isNamespaced: false)
    static let role = rbac("Role", "roles", isNamespaced: true)
    static let roleBinding = rbac("RoleBinding", "rolebindings", isNamespaced: true)
    static let mutatingBinding = admission("MutatingAdmissionPolicyBinding", "mutatingadmissionpolicybindings")
    static let webhookConfiguration = admission("MutatingWebhookConfiguration", "mutatingwebhookconfigurations")

    private static let known: [ResourceKind] = [
        AgentTask.kind, GuardPolicy.kind, GPUNodePool.kind, AgentConfig.kind, PriceBook.kind, SpendLedger.kind,
        ScheduledTask.kind, VerdictRecord.kind,
        .namespace, .configMap, .customResourceDefinition, .lease, .secret, webhookConfiguration, WriteWebhook.kind,
        ResourceKind(group: "", version: "v1", kind: "ServiceAccount", plural: "serviceaccounts"),
        ResourceKind(group: "", version: "v1", kind: "Service", plural: "services"),
        ResourceKind(group: "apps", version: "v1", kind: "Deployment", plural: "deployments"),
        clusterRole, clusterRoleBinding, role, roleBinding,
        admission("ValidatingAdmissionPolicy", "validatingadmissionpolicies"),
        admission("ValidatingAdmissionPolicyBinding", "validatingadmissionpolicybindings"),
        admission("MutatingAdmissionPolicy", "mutatingadmissionpolicies"),
        mutatingBinding,
    ]

    static func admission(_ kind: String, _ plural: String) -> ResourceKind {
        ResourceKind(
            group: "admissionregistration.k8s.io", version: "v1", kind: kind, plural: plural, isNamespaced: false)
    }

    private static func rbac(_ kind: String, _ plural: String, isNamespaced: Bool) -> ResourceKind {
        ResourceKind(
            group: "rbac.authorization.k8s.io", version: "v1", kind: kind, plural: plural, isNamespaced: isNamespaced)
    }

    static func kind(of object: JSONValue) throws -> ResourceKind {
        let apiVersion = object["apiVersion"]?.stringValue ?? ""
        let name = object["kind"]?.stringValue ?? ""
        guard let kind = known.first(where: { $0.apiVersion == apiVersion && $0.kind == name }) else {
            throw ClientError(
                .invalid, "\(printable(apiVersion)) \(printable(name)) is not a kind that Interlock writes")
        }
        return kind
    }
}
