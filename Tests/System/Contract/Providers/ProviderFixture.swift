import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers

/// A sandbox with a simulated provider, a controller, a policy without rules, and a price book for the machines.
struct ProviderFixture: Sendable {
    let sandbox: Sandbox

    var cluster: TestCluster { sandbox.cluster }
    var client: APIClient { sandbox.client }
    var gpuClass: String { sandbox.name("h100") }
    var instanceType: String { "p5.48xlarge-\(sandbox.suffix)" }
    var pool: ObjectKey { sandbox.key("pool") }
    /// The name of the pool's NodePool.
    var nodePool: ObjectKey { ObjectKey(name: KarpenterProvider.name(for: pool)) }

    /// Runs `body` where Karpenter is installed.
    static func karpenter(
        isStatic: Bool = true, supply: SimulatedSupply = .plenty, labels: [String: String] = [:],
        _ body: (ProviderFixture, SimulatedKarpenter) async throws -> Void
    ) async throws {
        try await open(try ProviderDefinitions.karpenter(isStatic: isStatic)) { fixture in
            let provider = SimulatedKarpenter(fixture.cluster, supply: supply, labels: labels)
            try await provider.serving { try await fixture.work { try await body(fixture, provider) } }
        }
    }

    /// Runs `body` where Cluster API is installed.
    static func clusterAPI(
        supply: SimulatedSupply = .plenty, _ body: (ProviderFixture, SimulatedClusterAPI) async throws -> Void
    ) async throws {
        try await open(try ProviderDefinitions.clusterAPI()) { fixture in
            let provider = SimulatedClusterAPI(fixture.cluster, supply: supply)
            try await provider.serving { try await fixture.work { try await body(fixture, provider) } }
        }
    }

    /// Runs `body` where both are installed.
    static func both(
        _ body: (ProviderFixture, SimulatedKarpenter, SimulatedClusterAPI) async throws -> Void
    ) async throws {
        try await open(try ProviderDefinitions.karpenter() + ProviderDefinitions.clusterAPI()) { fixture in
            let (karpenter, clusterAPI) = (SimulatedKarpenter(fixture.cluster), SimulatedClusterAPI(fixture.cluster))
            try await karpenter.serving {
                try await clusterAPI.serving {
                    try await fixture.work { try await body(fixture, karpenter, clusterAPI) }
                }
            }
        }
    }

    /// Runs `body` with these definitions on the server, and then deletes them with all their objects.
    static func open(_ known: [JSONValue], _ body: (ProviderFixture) async throws -> Void) async throws {
        let definitions = try known.map(PublishedDefinitions.instead)
        try await Sandbox.open { sandbox in
            let fixture = ProviderFixture(sandbox: sandbox)
            do {
                try await sandbox.cluster.install(definitions)
                try await fixture.untilServed(definitions)
                try await body(fixture)
            } catch {
                try await fixture.clear()
                throw error
            }
            try await fixture.clear()
        }
    }

    /// Waits until the kinds are served, which happens shortly after their definitions are established.
    private func untilServed(_ definitions: [JSONValue]) async throws {
        let names = Set(definitions.compactMap(\.objectName))
        for kind in ProviderCapabilities.kinds where names.contains(kind.qualifiedPlural) {
            try await eventually("\(kind.plural) to be served") {
                do throws(APIError) {
                    _ = try await client.list(kind, options: ListOptions(limit: 1))
                    return true
                } catch  where error.isNotFound {
                    return false
                }
            }
        }
    }

    /// Runs `body` while a controller runs, with policy and prices in force.
    func work(_ body: () async throws -> Void) async throws {
        try await cluster.withController {
            try await cluster.apply(
                GuardPolicy.make(sandbox.name("guard")) {
                    $0.match.namespaceSelector = LabelSelector(matchLabels: [Sandbox.label: sandbox.suffix])
                })
            try await cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: sandbox.name("guard")))
            var book = PriceBook.make(sandbox.name("prices"), gpuClass: gpuClass)
            var facts = InstanceTypeFacts()
            facts.name = instanceType
            facts.gpuClass = gpuClass
            facts.gpus = 8
            facts.gpuName = "h100"
            book.spec.instanceTypes = [facts]
            try await cluster.apply(book)
            try await cluster.expectReason("Valid", of: PriceBook.self, ObjectKey(name: sandbox.name("prices")))
            try await body()
        }
    }

    /// Adds a pool with two nodes of Karpenter.
    func addKarpenterPool(_ change: (inout GPUNodePoolSpec) -> Void = { _ in }) async throws {
        try await addPool {
            var karpenter = KarpenterPool()
            karpenter.nodeClassRef.group = "karpenter.k8s.aws"
            karpenter.nodeClassRef.kind = "EC2NodeClass"
            karpenter.nodeClassRef.name = "gpu"
            karpenter.sizing = .fixed
            $0.provider.karpenter = karpenter
            change(&$0)
        }
    }

    /// Adds a pool with two nodes of the MachineDeployment or MachinePool from `addMachines`.
    func addClusterAPIPool(
        _ kind: MachineKind = .machineDeployment, _ change: (inout GPUNodePoolSpec) -> Void = { _ in }
    ) async throws {
        try await addPool {
            var clusterAPI = ClusterAPIPool()
            clusterAPI.kind = kind
            clusterAPI.name = "workers"
            $0.provider.clusterAPI = clusterAPI
            $0.removal = Self.withoutNotice
            change(&$0)
        }
    }

    func addPool(_ change: (inout GPUNodePoolSpec) -> Void) async throws {
        try await cluster.apply(
            GPUNodePool.make("pool", in: sandbox.namespace, floor: 2, gpuClass: gpuClass) { pool in
                pool.spec.instanceType = instanceType
                pool.spec.provider.none = nil
                change(&pool.spec)
            })
    }

    /// The machines of Cluster API always count as busy, and these tests run on the real clock.
    static var withoutNotice: NodeRemoval {
        var removal = NodeRemoval()
        removal.notice = .seconds(0)
        return removal
    }

    func scale(to replicas: Int) async throws {
        _ = try await client.mergePatch(
            GPUNodePool.kind, namespace: sandbox.namespace, name: "pool",
            patch: ["spec": ["replicas": .integer(Int64(replicas))]])
    }

    /// Creates the provider object like a platform team: complete except for its size.
    func addMachines(
        _ kind: MachineKind = .machineDeployment, annotations: JSONObject = [:], spec more: JSONObject = [:],
        as manager: String = "kubectl"
    ) async throws {
        var allAnnotations: JSONObject = [PoolKey.instanceType: .string(instanceType)]
        for (key, value) in annotations { allAnnotations[key] = value.isNull ? nil : value }
        var spec: JSONObject = [
            "clusterName": "east",
            "template": [
                "metadata": ["labels": ["app": "workers"]],
                "spec": [
                    "clusterName": "east", "bootstrap": ["dataSecretName": "boot"],
                    "infrastructureRef": [
                        "apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "AWSMachineTemplate", "name": "gpu",
                    ],
                ],
            ],
        ]
        if kind == .machineDeployment { spec["selector"] = ["matchLabels": ["app": "workers"]] }
        for (key, value) in more { spec[key] = value }
        _ = try await client.apply(
            machines(kind).kind, namespace: sandbox.namespace, name: "workers",
            object: ["metadata": ["annotations": .object(allAnnotations)], "spec": .object(spec)],
            fieldManager: manager,
            fieldValidation: .strict)
    }

    func machines(_ kind: MachineKind = .machineDeployment) -> ResourceReference {
        ResourceReference(
            kind: kind == .machineDeployment ? .machineDeployment : .machinePool, key: sandbox.key("workers"))
    }

    /// Removes the finalizers, and then the kinds with their remaining objects.
    private func clear() async throws {
        do throws(APIError) {
            // Only the controller may do this, and the test's controller has stopped.
            _ = try await sandbox.server.controller.mergePatch(
                GPUNodePool.kind, namespace: sandbox.namespace, name: "pool", patch: ["metadata": ["finalizers": .null]]
            )
        } catch {
            guard error.isNotFound else { throw error }
        }
        for kind in ProviderCapabilities.kinds {
            let key = ObjectKey(name: kind.qualifiedPlural)
            do throws(APIError) {
                try await client.delete(.customResourceDefinition, name: key.name)
            } catch {
                guard error.isNotFound else { throw error }
            }
            _ = try await cluster.expectObject(.customResourceDefinition, key, to: "go") { $0 == nil }
        }
    }
}
