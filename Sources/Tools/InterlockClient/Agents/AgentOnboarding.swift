import Gate
import InterlockAPI
import JSON
import KubeCore

/// The manifests that put one agent behind Interlock. They are text, because users keep and edit them in Git.
package struct AgentOnboarding: Sendable {
    /// Service accounts have no other groups than that of their namespace, so agents get a namespace of their own.
    package static let defaultAccountNamespace: String = "ai-agents"

    package var name: String
    /// Those that get role bindings. Not empty.
    package var namespaces: [String]
    /// The labels by which the AgentConfig and the policy select namespaces; empty if they list them.
    package var selector: [String: String] = [:]
    /// An existing user; nil for a new service account.
    package var user: String?
    package var accountNamespace: String = defaultAccountNamespace
    package var controllerNamespace: String = Manifests.defaultNamespace
    package var enforces: Bool = false
    /// Whether the policy only opens the kinds, without any action.
    package var allowsNothing: Bool = false
    package var usesHelm: Bool = false
    package var trains: Bool = false
    package var cordons: Bool = false
    /// Whether the agent writes all objects itself, so that the controller applies no task to them.
    package var isDirectOnly: Bool = false
    package var maxGPUs: Int?

    package init(name: String, namespace: String) { self.init(name: name, namespaces: [namespace]) }

    package init(name: String, namespaces: [String]) { (self.name, self.namespaces) = (name, namespaces) }

    package var isShared: Bool { namespaces.count != 1 || !selector.isEmpty }

    /// Where the AgentConfig is.
    package var home: String { isShared ? controllerNamespace : namespaces[0] }

    /// For the names of cluster-scoped objects. Agents of different namespaces can have the same name.
    private var fullName: String { "\(home)-\(name)" }

    /// The group that has to be one of the agent groups; nil for an existing user.
    package var group: String? { user == nil ? "system:serviceaccounts:\(accountNamespace)" : nil }

    package func manifests() throws -> String {
        for value in [name, accountNamespace, controllerNamespace] + namespaces where !NamespaceName.isValid(value) {
            throw ClientError(
                .invalid,
                "\"\(printable(value))\" is not a valid name; use at most 63 lowercase letters, digits and hyphens")
        }
        guard user?.isEmpty != true, user?.contains("*") != true, maxGPUs ?? 0 >= 0 else {
            throw ClientError(.invalid, "--user must be one user name, and --max-gpus must not be negative")
        }
        guard user != nil || !namespaces.contains(accountNamespace) else {
            throw ClientError(
                .invalid,
                "every service account of \(accountNamespace) would be an agent; choose another --account-namespace")
        }
        guard !namespaces.isEmpty, !namespaces.contains(controllerNamespace) else {
            throw ClientError(.invalid, "specify at least one namespace, other than that of the controller")
        }
        let access: [String] = [
            roles, usesHelm ? helm : [], trains ? training : [], cordons ? nodes : [], isShared ? registration : [],
        ].flatMap(\.self)
        return ((user == nil ? account : []) + access + [config, policy]).map { "---\n\($0)\n" }.joined()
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

    /// A role of one namespace belongs to it, as in earlier releases. A shared agent has ClusterRoles, so that only the
    /// bindings repeat.
    private func identity(_ purpose: String, in namespace: String?) -> String {
        namespace.map { "{name: agent-\(name)-\(purpose), namespace: \"\($0)\"}" }
            ?? "{name: agent-\(fullName)-\(purpose)}"
    }

    /// - Parameter namespace: nil for the whole cluster.
    private func binding(_ purpose: String, to role: String, in namespace: String?, for subjects: [String]? = nil)
        -> String
    {
        """
        apiVersion: rbac.authorization.k8s.io/v1
        kind: \(namespace == nil ? "ClusterRoleBinding" : "RoleBinding")
        metadata: \(identity(purpose, in: namespace))
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: \(role)}
        subjects:
        - \((subjects ?? [subject]).joined(separator: "\n- "))
        """
    }

    private func role(_ purpose: String, _ comment: String, in namespace: String?, rules: String) -> String {
        """
        # \(comment)
        apiVersion: rbac.authorization.k8s.io/v1
        kind: \(namespace == nil ? "ClusterRole" : "Role")
        metadata: \(identity(purpose, in: namespace))
        rules:
        \(rules)
        """
    }

    /// A role, and its binding in each namespace of the agent.
    private func grant(_ purpose: String, _ comment: String, to subjects: [String]? = nil, rules: String) -> [String] {
        let reference: String =
            isShared ? "ClusterRole, name: agent-\(fullName)-\(purpose)" : "Role, name: agent-\(name)-\(purpose)"
        return [role(purpose, comment, in: isShared ? nil : home, rules: rules)]
            + namespaces.map { binding(purpose, to: reference, in: $0, for: subjects) }
    }

    /// A role for objects that the agent writes, and what the controller needs for them.
    private func open(_ purpose: String, _ comment: String, rules: String) -> [String] {
        guard isDirectOnly else {
            let reason: String = "The controller needs the same permissions to plan and apply tasks."
            return grant(purpose, "\(comment) \(reason)", to: [subject, controller], rules: rules)
        }
        let planning: String = " The account interlock-planning can send only dry runs, to plan a Helm command."
        return grant(
            purpose, comment + (usesHelm ? planning : ""),
            to: [subject] + (usesHelm ? [systemAccount("interlock-planning")] : []), rules: rules)
            + grant(
                "\(purpose)-read", "The controller only reads them. It has its own role to end leases and grants.",
                to: [controller], rules: rules.replacing(/verbs: \[.*\]/, with: "verbs: [get, list, watch]"))
    }

    private var controller: String { systemAccount("interlock") }

    private func systemAccount(_ name: String) -> String {
        "{kind: ServiceAccount, name: \(name), namespace: \"\(controllerNamespace)\"}"
    }

    private static let verbs: String = "verbs: [get, list, watch, create, update, patch, delete]"

    private var roles: [String] {
        var reading: [String] = namespaces.flatMap {
            [
                binding("view", to: "ClusterRole, name: view", in: $0),
                binding("tasks", to: "ClusterRole, name: interlock-agent", in: $0),
            ]
        }
        reading[0] =
            "# The agent can read each namespace except its Secrets, create tasks, and read the policies.\n"
            + reading[0]
        let verbs: String = Self.verbs
        return reading + [binding("policies", to: "ClusterRole, name: interlock-reader", in: nil)]
            + open(
                "workloads", "Objects that the agent can write if the policy allows it.",
                rules: """
                    - {apiGroups: [apps], resources: [deployments, statefulsets, daemonsets], \(verbs)}
                    - {apiGroups: [batch], resources: [jobs, cronjobs], \(verbs)}
                    - {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], \(verbs)}
                    - {apiGroups: [networking.k8s.io], resources: [ingresses, networkpolicies], \(verbs)}
                    - {apiGroups: [policy], resources: [poddisruptionbudgets], \(verbs)}
                    - {apiGroups: [""], resources: [configmaps, services], \(verbs)}
                    - {apiGroups: [""], resources: [pods], \(verbs)}
                    """)
            + grant(
                "operations", "Interlock checks these operations like any other write.",
                rules: """
                    - {apiGroups: [apps], resources: [deployments/scale, statefulsets/scale], verbs: [get, update, patch]}
                    - {apiGroups: [""], resources: [pods/eviction], verbs: [create]}
                    - {apiGroups: [""], resources: [pods/exec], verbs: [get, create]}
                    """)
    }

    private var registration: [String] {
        [
            role(
                "config", "Lets the commands of interlock find the agent's AgentConfig.", in: home,
                rules: "- {apiGroups: [interlock.dev], resources: [agentconfigs], verbs: [get, list]}"),
            binding("config", to: "Role, name: agent-\(name)-config", in: home),
        ]
    }

    private var helm: [String] {
        grant(
            "helm",
            "For Helm. The agent can read all Secrets of the namespace. It writes Helm's release history freely, and these kinds with approval.",
            rules: """
                - {apiGroups: [""], resources: [secrets, serviceaccounts], \(Self.verbs)}
                - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], \(Self.verbs)}
                """)
            + grant(
                "releases",
                "The controller reads the previous release and these objects, to plan a Helm command as a whole. It can create no Secret but a revision that a refused command has pruned.",
                to: [subject, controller],
                rules: """
                    - {apiGroups: [""], resources: [secrets], verbs: [get, create]}
                    - {apiGroups: [""], resources: [serviceaccounts], verbs: [get]}
                    - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [get]}
                    """)
            + open(
                "charts", "The volumes of charts.",
                rules: """
                    - {apiGroups: [""], resources: [persistentvolumeclaims], \(Self.verbs)}
                    """)
    }

    private static let trainingKinds: [TargetKind] = TargetKind.ofOperators.filter { $0.name != "Rollout" }

    private var training: [String] {
        func rules(_ verbs: String) -> String {
            Self.trainingKinds.map { "- {apiGroups: [\($0.group)], resources: [\($0.usualPlural)], \(verbs)}\n" }
                .joined()
        }
        return open(
            "training", "The workloads of training operators, and new volumes for checkpoints.",
            rules: rules(Self.verbs)
                + "- {apiGroups: [\"\"], resources: [persistentvolumeclaims], verbs: [get, list, watch, create, patch]}"
        )
    }

    private var nodes: [String] {
        [
            role(
                "nodes", "Interlock lets the agent cordon and uncordon nodes, and denies its other changes to nodes.",
                in: nil,
                rules: "- {apiGroups: [\"\"], resources: [nodes], verbs: [get, list, watch, patch]}"),
            binding("nodes", to: "ClusterRole, name: agent-\(fullName)-nodes", in: nil),
        ]
    }

    /// The field of the AgentConfig and of the policy's match that says where the agent acts.
    private var place: String {
        selector.isEmpty
            ? "namespaces: \(namespaces.json.text())" : "namespaceSelector: {matchLabels: \(selector.json.text())}"
    }

    private var config: String {
        """
        # Set enabled to false to stop this agent.
        apiVersion: interlock.dev/v1alpha1
        kind: AgentConfig
        metadata: {name: "\(name)", namespace: "\(home)"}
        spec:
          users: [\(quotedUser)]\(isShared ? "\n  \(place)" : "")
          owner: {team: "\(isShared ? name : home)"}
          riskClass: ChangeMaking
        """
    }

    private var policy: String {
        let mode =
            enforces
            ? "enforcement: Enforce"
            : "# Every write to the kinds below passes and is recorded. `interlock policy suggest` then drafts the list to enforce.\n  enforcement: Audit"
        let others: [String] =
            (allowsNothing ? AllowedAction.create.defaultKinds + (cordons ? [.node] : []) : []).map(\.rawValue) + [
                "Ingress.networking.k8s.io", "NetworkPolicy.networking.k8s.io", "PodDisruptionBudget.policy",
            ]
            + (usesHelm || trains ? ["PersistentVolumeClaim"] : [])
        let charts: String =
            usesHelm
            ? """

              # Charts bring their own Secrets, service accounts and roles. Each use of a service account requires approval.
              - {kinds: [Secret, ServiceAccount, Role.rbac.authorization.k8s.io, RoleBinding.rbac.authorization.k8s.io]}
              - {kinds: [Deployment.apps, StatefulSet.apps, DaemonSet.apps, Job.batch, CronJob.batch], serviceAccounts: ["*"]}
            """ : ""
        let trainers: String = (Self.trainingKinds + [.job, .pod]).map(\.rawValue).joined(separator: ", ")
        let accounts: String =
            trains
            ? "\n  # A service account requires approval, or a grant that covers it.\n  - {kinds: [\(trainers)], serviceAccounts: [\"*\"]}"
            : ""
        let cordoning: String =
            cordons ? "\n  - {actions: [Cordon], maxPerHour: 1}\n  - {actions: [Revert], kinds: [Node]}" : ""
        let actions: String = """
              # These actions require no approval, unless they lose data or work, or gain access.
              allow:
              - actions: [Scale, SetResources]
                upTo: {hourly: "50", dailyTotal: "100", cpus: "64", memory: 256Gi, pods: 50}
                maxReplicas: 20
              # A new GPU workload needs an end. With lease: 8h, it gets one unless it has its own.
              - actions: [Create]
                upTo: {dailyTotal: "100", cpus: "64", memory: 256Gi, pods: 50}
              - {actions: [Reconfigure, Label, Cleanup, Revert, PauseRollout, ResumeRollout]}
              - {actions: [Repair], upTo: {hourly: "50", dailyTotal: "100"}, maxPerHour: 6}
              - {actions: [Restart], maxPerHour: 3}
              - {actions: [SetImage], maxPerHour: 6}
              - {actions: [UndoRollout], maxPerHour: 3}
              - {actions: [DeletePod], maxPerHour: 6}
              - {actions: [Suspend]}
              - {actions: [Exec], commands: [ps, ps aux, df ..., ls ...]}
              - {actions: [Repair], kinds: [Job.batch], upTo: {dailyTotal: "100"}, maxPerHour: 6}\(cordoning)
            """
        return """
            apiVersion: interlock.dev/v1alpha1
            kind: GuardPolicy
            metadata: {name: "\(isShared ? "shared-\(name)" : fullName)"}
            spec:
              \(mode)
              match:
                \(place)
                users: [\(quotedUser)]
              \(maxGPUs.map { "bounds: {maxGPUs: \($0)}" } ?? "# bounds: {maxGPUs: 16}")
              # If workloads begin to fail after its writes three times in an hour, the agent needs approval for 30 minutes.
              autonomy: {circuitBreaker: {regressions: 3, window: 1h, cooldown: 30m}}
            \(allowsNothing ? "  allow:" : actions)
              # Every change to these kinds requires approval. Writes to kinds that no entry applies to are denied.
              - {kinds: [\(others.joined(separator: ", "))]}\(charts)\(accounts)
            """
    }
}
