import InterlockAPI
import InterlockPrices
import JSON
import KubeCore
import YAML

/// A file of `init`. No path contains a name from the cluster.
struct StarterFile: Sendable, Hashable {
    /// `kubectl apply -f` goes by the alphabet, so the numbers put first what the others need.
    enum Path: String, Sendable, CaseIterable {
        case namespace = "00-namespace.yaml"
        case prices = "10-prices.yaml"
        case roles = "20-roles.yaml"
        case policy = "30-policy.yaml"
        case firstAdmission = "31-first-admission.yaml"
        case agent = "40-agent.yaml"
        case pools = "50-pools.yaml"
        /// Kustomize knows this name, too, and `kubectl apply -f` passes over a file without an extension.
        case kustomization = "Kustomization"
        /// `kubectl apply -f` does not enter folders.
        case tests = "tests/policy.test.yaml"
        case testPrices = "tests/cluster-prices.yaml"
    }

    var path: Path
    var text: String
}

extension Starter {
    /// The same scan gives the same bytes.
    var files: [StarterFile] {
        guard !isEmpty else { return [] }
        let manifests: [(StarterFile.Path, [String])] = [
            (.namespace, namespaceTexts), (.prices, priceTexts), (.roles, roleTexts), (.policy, [policyText]),
            (.firstAdmission, firstAdmissionTexts), (.agent, agentNamespaces.map(agentText)),
            (.pools, pools.map(poolText)),
        ].filter { !$1.isEmpty }
        let kustomization: JSONValue = [
            "apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization",
            "resources": manifests.map(\.0.rawValue).json,
        ]
        let all: [(StarterFile.Path, [String])] =
            manifests + [
                (.kustomization, [kustomization.yaml()]), (.tests, [testsText]), (.testPrices, clusterPriceTexts),
            ]
        return all.filter { !$1.isEmpty }.map { StarterFile(path: $0, text: $1.joined(separator: "---\n")) }
    }

    /// A sync keeps approvals.
    private static let syncAnnotations: JSONValue = ["kustomize.toolkit.fluxcd.io/ssa": "Merge"]

    private var namespaceTexts: [String] {
        guard !cluster.hasNamespace, pools.contains(where: { $0.pool.namespace == nil }) else { return [] }
        var object = ManifestText.object("v1", "Namespace", name: settings.namespace)
        object["metadata"]?["annotations"] = Self.syncAnnotations
        return [
            ManifestText.protected(
                object, heading: ["NodePools are cluster-scoped. This namespace contains their pools and tasks."])
        ]
    }

    private var givenBooks: [PriceBook] { scan.prices.origin == .files ? scan.prices.books : [] }

    var priceTexts: [String] {
        givenBooks.map { ManifestText.protected($0.manifest, heading: ["From --book."]) }
            + books.map { book in
                let heading =
                    book.spec.source == nil
                    ? """
                    Entries that your PriceBooks lack for the instance types of the pools. On-demand prices \
                    are also used for other capacity types.
                    """
                    : """
                    On-demand list prices for the instance types of the pools. Without a capacityType, they also \
                    apply to spot and reserved nodes, which usually cost less. Enter the prices that you pay, because \
                    they determine what Interlock admits.
                    """
                return ManifestText.protected(book.manifest, heading: [heading])
            }
    }

    var clusterPriceTexts: [String] {
        let given = givenBooks.map(\.metadata.name)
        return catalog.existing.filter { !given.contains($0.metadata.name) }.sorted {
            $0.metadata.name < $1.metadata.name
        }.map {
            ManifestText.text(of: $0.manifest, heading: ["A copy of the cluster's PriceBook, used only by the tests."])
        }
    }

    private func agentText(in namespace: String) -> String {
        var spec: JSONObject = ["owner": ["team": .string(namespace)]]
        if !settings.agentUsers.isEmpty { spec["users"] = settings.agentUsers.json }
        spec["riskClass"] = .string(RiskClass.changeMaking.rawValue)
        spec["model"] = "unspecified"
        var object = ManifestText.object(
            AgentConfig.kind, name: settings.agent, namespace: namespace, spec: .object(spec))
        object["metadata"]?["annotations"] = Self.syncAnnotations
        let users =
            settings.agentUsers.isEmpty ? " Until spec.users lists the agent's users, only humans can use it." : ""
        return ManifestText.protected(
            object, heading: ["Each task names its agent.\(users)"],
            comments: ["model": "Enter the agent's model, so that policies can restrict it."])
    }

    private func poolText(_ pool: Pool) -> String {
        var object = ManifestText.object(
            GPUNodePool.kind, name: pool.key.name, namespace: pool.key.namespace, spec: pool.spec.manifestFields)
        object["metadata"]?["annotations"] = Self.syncAnnotations
        let owned = pool.spec.provider.nodePool == nil ? "size" : "limits"
        let end = pool.spec.isReference ? " Deleting the pool leaves every node running." : ""
        return ManifestText.protected(
            object,
            heading: ["Governs \(pool.group.title), of which Interlock owns only the \(owned).\(end)"]
                + (pool.pool.warnings + pool.pool.notes).map { "Note: \($0)." },
            comments: [
                "initialReplicas": """
                \(pool.spec.sizeText(pool.spec.desiredReplicas)): \(pool.pool.sizeOrigin). Do not set replicas: tasks \
                set it, and a GitOps sync then does not revert their changes.
                """
            ])
    }
}

extension GPUNodePoolSpec {
    /// Without defaults that have no meaning for this pool.
    var manifestFields: JSONValue {
        var fields = json
        if countsGPUs { fields["gpusPerNode"] = nil }
        if !capacityTypes.isEmpty { fields["capacityType"] = nil }
        if floor == 0 { fields["floor"] = nil }
        return fields
    }
}
