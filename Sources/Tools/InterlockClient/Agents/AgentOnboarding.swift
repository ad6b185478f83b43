import InterlockAPI
import JSON

/// The manifests that put one agent behind Interlock in one namespace. They are text, because users keep and edit them in Git.
package struct AgentOnboarding: Sendable {
    /// Service accounts have no other groups than that of their namespace, so agents get a namespace of their own.
    package static let defaultAccountNamespace: String = "ai-agents"

    package var name: String
    package var namespace: String
    /// An existing user; nil for a new service account.
    package var user: String?
    package var accountNamespace: String = defaultAccountNamespace
    package var controllerNamespace: String = Manifests.defaultNamespace
    package var enforces: Bool = false
    package var usesHelm: Bool = false
    package var cordons: Bool = false
    package var maxGPUs: Int?

    package init(name: String, namespace: String) { (self.name, self.namespace) = (name, namespace) }

    /// The group that has to be one of the agent groups; nil for an existing user.
    package var group: String? { user == nil ? "system:serviceaccounts:\(accountNamespace)" : nil }

    package func manifests() throws -> String {
        for value in [name, namespace, accountNamespace, controllerNamespace] where !NamespaceName.isValid(value) {
            throw ClientError(
                .invalid,
                "\"\(printable(value))\" is not a valid name; use at most 63 lowercase letters, digits and hyphens")
        }
        guard user?.isEmpty != true, user?.contains("*") != true, maxGPUs ?? 0 >= 0 else {
            throw ClientError(.invalid, "--user must be one user name, and --max-gpus must not be negative")
        }
        guard user != nil || accountNamespace != namespace else {
            throw ClientError(
                .invalid, "every service account of \(namespace) would be an agent; choose another --account-namespace")
        }
        return
            ((user == nil ? account : []) + roles + (usesHelm ? helm : []) + (cordons ? nodes : []) + [config, policy])
            .map { "---\n\($0)\n" }.joined()
    }

    /// JSON is YAML, and keeps the user's name a text.
    private var quotedUser: String {
        JSONValue.string(user ?? "system:serviceaccount:\(accountNamespace):\(name)").text()
    }

    private var subject: String {
        user == nil
            ? "{kind: ServiceAccount, name: \"\(name)\", namespace: \"\(accountNamespace)\"}"
            : "{apiGroup: rbac.authorization.k8s.io, kind: User, name: \(quotedUser)}"
    }

    private var account: [String] {
        [
            """
            # All service accounts of this namespace are agents.
            apiVersion: v1
            kind: Namespace
            metadata: {name: "\(accountNamespace)"}
            """,
            """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: "\(name)", namespace: "\(accountNamespace)"}
            """,
        ]
    }

    private func metadata(_ purpose: String, isClusterWide: Bool) -> String {
        isClusterWide
            ? "{name: agent-\(namespace)-\(name)-\(purpose)}"
            : "{name: agent-\(name)-\(purpose), namespace: \"\(namespace)\"}"
    }

    /// - Parameter role: nil for the role with the same purpose.
    private func binding(
        _ purpose: String, to role: String? = nil, isClusterWide: Bool = false, also other: String? = nil
    ) -> String {
        let own =
            isClusterWide
            ? "ClusterRole, name: agent-\(namespace)-\(name)-\(purpose)" : "Role, name: agent-\(name)-\(purpose)"
        return """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: \(isClusterWide ? "ClusterRoleBinding" : "RoleBinding")
            metadata: \(metadata(purpose, isClusterWide: isClusterWide))
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: \(role.map { "ClusterRole, name: \($0)" } ?? own)}
            subjects:
            - \(subject)\(other.map { "\n- \($0)" } ?? "")
            """
    }

    private func role(_ purpose: String, _ comment: String, isClusterWide: Bool = false, rules: String) -> String {
        """
        # \(comment)
        apiVersion: rbac.authorization.k8s.io/v1
        kind: \(isClusterWide ? "ClusterRole" : "Role")
        metadata: \(metadata(purpose, isClusterWide: isClusterWide))
        rules:
        \(rules)
        """
    }

    private var roles: [String] {
        let verbs = "verbs: [get, list, watch, create, update, patch, delete]"
        return [
            "# The agent can read the namespace except its Secrets, create tasks, and read the policies.\n"
                + binding("view", to: "view"),
            binding("tasks", to: "interlock-agent"), binding("policies", to: "interlock-reader", isClusterWide: true),
            role(
                "workloads",
                "Objects that the agent can write if the policy allows it. The controller needs the same permissions to plan and apply tasks.",
                rules: """
                    - {apiGroups: [apps], resources: [deployments, statefulsets, daemonsets], \(verbs)}
                    - {apiGroups: [batch], resources: [jobs, cronjobs], \(verbs)}
                    - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], \(verbs)}
                    - {apiGroups: [networking.k8s.io], resources: [ingresses], \(verbs)}
                    - {apiGroups: [""], resources: [configmaps, services], \(verbs)}
                    - {apiGroups: [""], resources: [pods], verbs: [get, list, watch, delete]}
                    """),
            binding(
                "workloads", also: "{kind: ServiceAccount, name: interlock, namespace: \"\(controllerNamespace)\"}"),
            role(
                "operations", "Interlock checks these operations like any other write. Each exec requires approval.",
                rules: """
                    - {apiGroups: [apps], resources: [deployments/scale, statefulsets/scale], verbs: [get, update, patch]}
                    - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
                    - {apiGroups: [""], resources: [pods/exec], verbs: [get, create]}
                    """),
            binding("operations"),
        ]
    }

    private var helm: [String] {
        [
            role(
                "helm",
                "For Helm's release history. The agent can read all Secrets of the namespace, and change them until the policy is enforced.",
                rules: """
                    - {apiGroups: [""], resources: [secrets], verbs: [get, list, create, update, patch, delete]}
                    - {apiGroups: [""], resources: [serviceaccounts], verbs: [patch]}
                    """),
            binding("helm"),
        ]
    }

    private var nodes: [String] {
        [
            role(
                "nodes", "Interlock lets the agent cordon and uncordon nodes, and denies its other changes to nodes.",
                isClusterWide: true,
                rules: "- {apiGroups: [\"\"], resources: [nodes], verbs: [get, list, watch, patch]}"),
            binding("nodes", isClusterWide: true),
        ]
    }

    private var config: String {
        """
        # Set enabled to false to stop this agent. Interlock does not run it, so the model and the prompt only describe it.
        apiVersion: interlock.dev/v1alpha1
        kind: AgentConfig
        metadata: {name: "\(name)", namespace: "\(namespace)"}
        spec:
          users: [\(quotedUser)]
          owner: {team: "\(namespace)"}
          riskClass: ChangeMaking
          model: external
          prompt: {text: This agent is configured outside of Interlock.}
        """
    }

    private var policy: String {
        let mode =
            enforces
            ? "enforcement: Enforce"
            : "# Every write is allowed and recorded. When `interlock agent writes` shows what you expect, change this to Enforce.\n  enforcement: Audit"
        return """
            apiVersion: interlock.dev/v1alpha1
            kind: GuardPolicy
            metadata: {name: "\(namespace)-\(name)"}
            spec:
              \(mode)
              match:
                namespaces: ["\(namespace)"]
                users: [\(quotedUser)]
                # Writes to other kinds are denied.
                kinds: [Deployment.apps, StatefulSet.apps, DaemonSet.apps, Job.batch, CronJob.batch,
                  HorizontalPodAutoscaler.autoscaling, Ingress.networking.k8s.io, ConfigMap, Service, Pod\(cordons ? ", Node" : "")]
              \(maxGPUs.map { "bounds: {maxGPUs: \($0)}" } ?? "# bounds: {maxGPUs: 16}")
              # These operations require no approval. Other changes to pods, deletions, and large GPU increases do.
              routine:
              - {operation: Restart, maxPerHour: 3}
              - {operation: Scale, maxReplicas: 20}
              - {operation: SetImage, maxPerHour: 6}
              - {operation: SetResources, maxFactor: "2", maxPerHour: 3}
              - {operation: DeletePod, maxPerHour: 6}
              - {operation: UndoRollout, maxPerHour: 3}
              - {operation: PauseRollout}
              - {operation: ResumeRollout}
              - {operation: Suspend, kinds: [CronJob.batch]}\(cordons ? "\n  - {operation: Cordon, maxPerHour: 1}" : "")
              harmlessValues:
              - {field: Env, name: LOG_LEVEL, values: [debug, info, warn, error]}
              - {field: Annotation, name: note, values: ["*"]}
            """
    }
}
