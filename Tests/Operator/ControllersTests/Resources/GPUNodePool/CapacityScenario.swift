import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

/// A scenario with instance types in its prices, and a controller that lives by a clock of the test's.
struct CapacityScenario: Sendable {
    let base: Scenario
    private let clock: LeapingClock
    var cluster: TestCluster { base.cluster }
    static let type = "p5.48xlarge"

    /// The one pool.
    var pool: ObjectKey { base.key("gpus") }
    var nodePool: ResourceReference {
        ResourceReference(kind: .nodePool, key: ObjectKey(name: KarpenterProvider.name(for: pool)))
    }
    var deployment: ResourceReference { ResourceReference(kind: .machineDeployment, key: base.key("workers")) }

    enum Installed: Sendable { case nothing, karpenter, clusterAPI, both }

    /// How fast the controller's time goes. A test that somebody's patience may spoil on a slow machine lives by the clock on the
    /// wall, and skips what it has to wait for.
    enum Pace: Int, Sendable { case real = 1, quick = 20 }

    init(base: Scenario, pace: Pace = .quick) {
        self.base = base
        clock = LeapingClock(factor: pace.rawValue)
    }

    /// Runs `body` with a controller beside it.
    static func run(
        _ installed: Installed, timeout: Duration = .seconds(3_600), pace: Pace = .quick,
        _ body: @Sendable (CapacityScenario) async throws -> Void
    ) async throws {
        try await prepared(installed, pace: pace) { scenario in
            try await scenario.withController(timeout: timeout) { try await body(scenario) }
        }
    }

    static func prepared(
        _ installed: Installed, pace: Pace = .quick, _ body: @Sendable (CapacityScenario) async throws -> Void
    ) async throws {
        try await Scenario.withCluster { base in
            let scenario = CapacityScenario(base: base, pace: pace)
            switch installed {
            case .nothing: break
            case .karpenter: try await scenario.cluster.install(ProviderDefinitions.karpenter())
            case .clusterAPI: try await scenario.cluster.install(ProviderDefinitions.clusterAPI())
            case .both:
                try await scenario.cluster.install(ProviderDefinitions.karpenter() + ProviderDefinitions.clusterAPI())
            }
            try await scenario.cluster.createNamespace(Scenario.namespace, labels: ["env": "prod"])
            try await scenario.cluster.apply(GuardPolicy.make("guard") { _ in })
            try await scenario.cluster.apply(prices)
            try await body(scenario)
        }
    }

    static var prices: PriceBook {
        var prices = PriceBook.make()
        var type = InstanceTypeFacts()
        type.name = Self.type
        type.gpuClass = "nvidia-h100-80gb"
        type.gpus = 8
        prices.spec.instanceTypes = [type]
        return prices
    }

    func withController<Result: Sendable>(
        timeout: Duration = .seconds(3_600), access: (any ClusterClient)? = nil, prometheus: String? = nil,
        _ body: () async throws -> Result
    ) async throws -> Result {
        var configuration = InterlockController.Configuration(
            trustsUnverifiedApprovals: true, staleAfter: .seconds(100_000), admissionGrace: .zero)
        configuration.provisioningTimeout = timeout
        configuration.prometheus = prometheus.map { PrometheusAccess(url: $0) }
        return try await cluster.withController(
            access: access, configuration: configuration, clock: clock, now: { [clock] in clock.time }
        ) {
            try await cluster.expectReason("Valid", of: PriceBook.self, ObjectKey(name: "list"))
            try await cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "guard"))
            return try await body()
        }
    }

    /// Lets so much time be over at once.
    func skip(_ duration: Duration) async throws { try await clock.advance(by: duration) }

    func karpenterPool(_ replicas: Int) -> GPUNodePool {
        GPUNodePool.make("gpus", in: Scenario.namespace, floor: 0) { pool in
            pool.spec.replicas = replicas
            pool.spec.instanceType = Self.type
            pool.spec.provider.none = nil
            var karpenter = KarpenterPool()
            karpenter.nodeClassRef.group = "karpenter.k8s.aws"
            karpenter.nodeClassRef.kind = "EC2NodeClass"
            karpenter.nodeClassRef.name = "gpu"
            karpenter.sizing = .fixed
            pool.spec.provider.karpenter = karpenter
        }
    }

    /// It has no notice: its machines always count as busy, and `DelayedShrinkTests` covers what that means.
    func clusterAPIPool(_ replicas: Int) -> GPUNodePool {
        GPUNodePool.make("gpus", in: Scenario.namespace, floor: 0) { pool in
            pool.spec.replicas = replicas
            pool.spec.instanceType = Self.type
            pool.spec.provider.none = nil
            var target = ClusterAPIPool()
            target.name = "workers"
            pool.spec.provider.clusterAPI = target
            pool.spec.removal = NodeRemoval()
            pool.spec.removal?.notice = .seconds(0)
        }
    }

    /// A pool that nobody makes nodes for.
    func plainPool(_ replicas: Int) -> GPUNodePool {
        GPUNodePool.make("gpus", in: Scenario.namespace, floor: 0) { pool in
            pool.spec.replicas = replicas
            pool.spec.instanceType = Self.type
        }
    }

    /// A MachineDeployment as its author has it.
    func applyDeployment(
        _ change: (inout JSONObject) -> Void = { _ in }, annotations: JSONObject = [:], named name: String = "workers",
        as manager: String = "kubectl"
    ) async throws {
        var annotations = annotations
        annotations[PoolKey.instanceType] = .string(Self.type)
        var spec: JSONObject = [
            "clusterName": "gpu",
            "selector": ["matchLabels": ["pool": "workers"]],
            "template": [
                "metadata": ["labels": ["pool": "workers"]],
                "spec": [
                    "clusterName": "gpu", "bootstrap": ["dataSecretName": "boot"],
                    "infrastructureRef": [
                        "apiGroup": "infrastructure.cluster.x-k8s.io", "kind": "AWSMachineTemplate", "name": "gpu",
                    ],
                ],
            ],
        ]
        change(&spec)
        _ = try await cluster.access.apply(
            ResourceReference(kind: .machineDeployment, key: base.key(name)),
            [
                "apiVersion": "cluster.x-k8s.io/v1beta2", "kind": "MachineDeployment",
                "metadata": [
                    "name": .string(name), "namespace": .string(Scenario.namespace),
                    "annotations": .object(annotations),
                ],
                "spec": .object(spec),
            ], as: manager, mode: ApplyMode(isForced: true))
    }

    /// Sets fields of a provider's object as somebody else.
    func tamper(_ address: ResourceReference, _ spec: JSONValue, as manager: String) async throws {
        _ = try await cluster.access.apply(
            address,
            [
                "apiVersion": .string(address.kind.apiVersion), "kind": .string(address.kind.kind),
                "metadata": ["name": .string(address.key.name)], "spec": spec,
            ], as: manager, mode: ApplyMode(isForced: true))
    }

    func deletePool() async throws {
        let pool = try #require(try await cluster.read(GPUNodePool.self, pool))
        try await cluster.access.delete(
            ResourceReference(kind: GPUNodePool.kind, key: pool.key), uid: pool.metadata.uid, resourceVersion: nil)
    }

    func expect(_ what: String, _ isMet: @escaping @Sendable (GPUNodePool) -> Bool) async throws -> GPUNodePool {
        try await cluster.expect(GPUNodePool.self, pool, to: what, isMet)
    }

    @discardableResult
    func expectReady(_ nodes: Int) async throws -> GPUNodePool {
        try await expect("have \(nodes) nodes ready") {
            $0.status.conditions[ConditionType.ready]?.reason == "Ready" && $0.status.readyReplicas == nodes
                && $0.status.admitted?.desiredReplicas == nodes
        }
    }

    func expectGone(_ address: ResourceReference) async throws {
        _ = try await cluster.expectObject(address.kind, address.key, to: "be gone") { $0 == nil }
    }
}
