import InterlockAPI
import JSON
import KubeCore

extension Starter {
    private static let rbac: String = "rbac.authorization.k8s.io"

    var roleTexts: [String] {
        let name = settings.name
        let people =
            approvers.users.map { Self.subject("User", $0) } + approvers.groups.map { Self.subject("Group", $0) }
        var texts = governText.map { [$0] } ?? []
        for namespace in namespaces {
            texts.append(
                Self.binding(
                    "\(name)-agents", in: namespace, of: "interlock-agent", to: agentSubjects,
                    why:
                        """
                        Agents can create tasks. Revoke their other permissions to change capacity, which \
                        interlock scan lists.
                        """
                ))
            texts.append(
                Self.binding(
                    "\(name)-approvers", in: namespace, of: "interlock-approver", to: people,
                    why: "Approvers need this role, and must be named by a rule of the policy."))
        }
        return texts + [
            Self.binding(
                "\(name)-readers", in: nil, of: "interlock-reader", to: agentSubjects + people,
                why: "Agents and approvers can read policies, prices and budgets, which are cluster-scoped.")
        ]
    }

    /// Of an agent that is no service account, only the API server knows the groups. Bound through them, it has the role
    /// only while it is limited as an agent.
    private var agentSubjects: [JSONValue] {
        let accounts = settings.agentUsers.compactMap(AccountName.init)
        let needsGroups = accounts.isEmpty || accounts.count < settings.agentUsers.count
        return accounts.map {
            ["kind": "ServiceAccount", "name": .string($0.name), "namespace": .string($0.namespace)]
        }
            + (needsGroups ? agentGroups.map { Self.subject("Group", $0) } : [])
    }

    private var governText: String? {
        let names = pools.compactMap(\.spec.provider.nodePool?.name)
        // A rule without names would be for all NodePools.
        guard !names.isEmpty else { return nil }
        let rule: JSONValue = [
            "apiGroups": ["karpenter.sh"], "resources": ["nodepools"], "resourceNames": names.json, "verbs": ["govern"],
        ]
        var role = ManifestText.object(
            "\(Self.rbac)/v1", "ClusterRole", name: "\(settings.name)-govern", ["rules": [rule]])
        role["metadata"]?["labels"] = ["interlock.dev/aggregate-to-controller": "true"]
        return ManifestText.protected(
            role,
            heading: ["The API server allows the controller to set the limits of these NodePools only."])
    }

    private static func subject(_ kind: String, _ name: String) -> JSONValue {
        ["apiGroup": .string(rbac), "kind": .string(kind), "name": .string(name)]
    }

    private static func binding(
        _ name: String, in namespace: String?, of role: String, to subjects: [JSONValue], why: String
    ) -> String {
        let object = ManifestText.object(
            "\(rbac)/v1", namespace == nil ? "ClusterRoleBinding" : "RoleBinding", name: name, namespace: namespace,
            ["roleRef": subject("ClusterRole", role), "subjects": .array(subjects)])
        return ManifestText.protected(object, heading: [why])
    }
}
