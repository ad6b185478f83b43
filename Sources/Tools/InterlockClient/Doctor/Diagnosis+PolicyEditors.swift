import ClusterAccess
import JSON
import KubeClient

extension Diagnosis {
    /// Who can change GuardPolicies and PriceBooks. The cloud's own roles do not appear in RBAC, so they are named by platform.
    ///
    /// - Parameters:
    ///   - groups: to which the installation restricts changes.
    ///   - server: the API server's address. AKS does not mark its version.
    static func policyEditors(groups: [String], gitVersion: String, server: String) -> [DoctorFinding] {
        guard groups.isEmpty else {
            return [.ok("only members of \(printable(groups.joined(separator: ", "))) can change policies and prices")]
        }
        let roles: String
        if gitVersion.contains("-gke") {
            roles = "the IAM roles container.developer, container.admin, editor and owner"
        } else if gitVersion.contains("-eks") {
            // Its holders can also remove a restriction, so there is nothing to advise.
            return [.ok("besides RBAC, the access policy AmazonEKSClusterAdminPolicy can change policies and prices")]
        } else if server.contains(".azmk8s.io") {
            roles = "the roles Azure Kubernetes Service RBAC Admin and RBAC Cluster Admin, if Azure RBAC is on,"
        } else {
            return []
        }
        return [
            .warning(
                "\(roles) can change policies and prices without any RoleBinding",
                remedy:
                    "restrict that with interlock install --apply --policy-editor-group GROUP, or policyEditorGroups in the chart"
            )
        ]
    }
}

extension Doctor {
    func policyEditors() async throws -> [DoctorFinding] {
        Diagnosis.policyEditors(
            groups: try await session.names(of: .policyEditorGroups) ?? [],
            gitVersion: try await session.client.raw("GET", "/version")["gitVersion"]?.stringValue ?? "",
            server: "\(session.client.configuration.server)")
    }
}
