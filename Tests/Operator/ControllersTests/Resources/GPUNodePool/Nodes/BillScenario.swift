import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

/// Pools with the default sizing beside the simulated Karpenter. It counts machines at the API server, and not in statuses.
final class BillScenario: Sendable {
    struct MachineType: Sendable {
        var name: String
        var gpuClass: String
        var hourly: Int64
        var resources: SimulatedResources

        init(
            _ name: String, _ gpuClass: String, cpus: Int, gpus: Int, hourly: Int64, resource: String = "nvidia.com/gpu"
        ) {
            self.name = name
            self.gpuClass = gpuClass
            self.hourly = hourly
            resources = SimulatedResources(cpus: cpus, gpus: gpus, advertisedGPUs: gpus, resource: resource)
        }

        /// The fields of a pool with this type.
        var fields: JSONObject {
            ["instanceType": .string(name), "gpuClass": .string(gpuClass), "gpusPerNode": resources.gpus.json]
        }
    }

    struct Machine: Sendable {
        var name: String
        var pool: String
        var hourly: Int64
        /// Whether it drains, or its replacement has been started.
        var isLeaving: Bool
    }

    static let large = MachineType("big.8", "nvidia-h200", cpus: 128, gpus: 8, hourly: 72)
    static let small = MachineType("big.1", "nvidia-h200", cpus: 16, gpus: 1, hourly: 9)
    static let cheap = MachineType("lean.1", "nvidia-t4", cpus: 4, gpus: 1, hourly: 1)
    static let neuron = MachineType(
        "trn.4", "aws-trainium2", cpus: 32, gpus: 4, hourly: 5, resource: "aws.amazon.com/neuron")
    static let gaudi = MachineType("dl.8", "intel-gaudi3", cpus: 96, gpus: 8, hourly: 13, resource: "habana.ai/gaudi")
    static let exotic = MachineType(
        "wafer.2", "acme-wafer", cpus: 8, gpus: 2, hourly: 3, resource: "acme.example/wafer")
    static let types = [large, small, cheap, neuron, gaudi, exotic]

    let scenario: CapacityScenario
    // A mutex: the simulation writes it, and the test reads it.
    private let launches = Mutex<[[Machine]]>([])

    var cluster: TestCluster { scenario.cluster }

    private init(_ scenario: CapacityScenario) { self.scenario = scenario }

    static func supply(busy nodes: Int) -> SimulatedSupply {
        .busy(nodes, on: Dictionary(uniqueKeysWithValues: types.map { ($0.name, $0.resources) }))
    }

    /// - Parameter nodes: how many nodes the pods of each pool need.
    static func run(
        busy nodes: Int, maxHourly: String? = nil, pace: CapacityScenario.Pace = .real, prometheus: String? = nil,
        _ body: @Sendable (BillScenario, SimulatedKarpenter) async throws -> Void
    ) async throws {
        try await prepared(busy: nodes, maxHourly: maxHourly, pace: pace) { bill, karpenter in
            try await bill.withController(prometheus: prometheus) { try await body(bill, karpenter) }
        }
    }

    @discardableResult
    func withController<Result: Sendable>(prometheus: String? = nil, _ body: () async throws -> Result) async throws
        -> Result
    {
        try await scenario.withController(prometheus: prometheus) {
            try await cluster.expectReason("Delivered", of: AgentConfig.self, key(scenario.base.agent))
            return try await body()
        }
    }

    /// As `run`, without a controller.
    static func prepared(
        busy nodes: Int, maxHourly: String? = nil, pace: CapacityScenario.Pace = .real,
        _ body: @Sendable (BillScenario, SimulatedKarpenter) async throws -> Void
    ) async throws {
        try await CapacityScenario.prepared(.karpenter, pace: pace) { scenario in
            let bill = BillScenario(scenario)
            try await bill.prepare(maxHourly: maxHourly)
            var admin = scenario.cluster.admin
            admin.access = FaultyAccess(admin.access) { moment, call in
                guard moment == .after, case .merge(let reference, .status) = call, reference.kind == .nodeClaim else {
                    return
                }
                let machines = try await bill.machines()
                bill.launches.withLock { $0.append(machines) }
            }
            let karpenter = SimulatedKarpenter(TestCluster(admin: admin), supply: supply(busy: nodes))
            try await karpenter.serving { try await body(bill, karpenter) }
        }
    }

    private func prepare(maxHourly: String?) async throws {
        var book = CapacityScenario.prices
        for type in Self.types {
            var price = Price()
            price.instanceType = type.name
            price.hourly = Money(millionths: type.hourly * 1_000_000)
            book.spec.prices.append(price)
            var facts = InstanceTypeFacts()
            facts.name = type.name
            facts.gpuClass = type.gpuClass
            facts.gpus = type.resources.gpus
            book.spec.instanceTypes.append(facts)
        }
        try await cluster.apply(book)
        try await cluster.apply(
            GuardPolicy.make("guard") { policy in
                guard let maxHourly else { return }
                policy.budget = Budget()
                policy.budget?.currency = "USD"
                policy.budget?.maxHourly = Money(parsing: maxHourly)
            })
        try await cluster.apply(AgentConfig.make(scenario.base.agent, in: Scenario.namespace))
    }

    func key(_ name: String) -> ObjectKey { scenario.base.key(name) }

    func addPool(
        _ name: String = "gpus", of type: MachineType, floor: Int = 0,
        _ change: (inout GPUNodePoolSpec) -> Void = { _ in }
    ) async throws {
        var pool = scenario.karpenterPool(0)
        pool.metadata.name = name
        pool.spec.replicas = nil
        pool.spec.floor = floor
        pool.spec.instanceType = type.name
        pool.spec.gpuClass = type.gpuClass
        pool.spec.gpusPerNode = type.resources.gpus
        pool.spec.provider.karpenter?.sizing = .limits
        change(&pool.spec)
        // As if an ended task had created it, so that later tasks may change every field.
        try await cluster.apply(pool, as: "interlock/setup")
        try await cluster.expectReason("Ready", of: GPUNodePool.self, key(name))
    }

    /// Creates a task, and waits for its verdict.
    @discardableResult
    func ask(
        _ name: String, for fields: JSONObject, in pool: String = "gpus", _ edit: (inout AgentTask) -> Void = { _ in }
    ) async throws -> AgentTask {
        let task = try await scenario.base.submit([.apply(.gpuNodePool, pool, fields)], as: name, edit)
        return try await cluster.expect(AgentTask.self, task, to: "have a verdict") { $0.status.verdict != nil }
    }

    @discardableResult
    func expect(
        _ what: String, in pool: String = "gpus", _ isMet: @escaping @Sendable (GPUNodePoolStatus) -> Bool
    ) async throws -> GPUNodePoolStatus {
        try await cluster.expect(GPUNodePool.self, key(pool), to: what) { isMet($0.status) }.status
    }

    @discardableResult
    func expectNodes(_ count: Int, in pool: String = "gpus") async throws -> GPUNodePoolStatus {
        try await expect("have \(count) nodes", in: pool) { $0.nodes == count && $0.readyReplicas == count }
    }

    /// The machines that exist, by name.
    func machines() async throws -> [Machine] {
        try await cluster.access.list(.nodeClaim, in: "", labelled: nil).compactMap { claim in
            guard claim[path: "status", "providerID"] != nil else { return nil }
            let labels = claim[path: "metadata", "labels"]
            let conditions = claim[path: "status", "conditions"]?.arrayValue ?? []
            return Machine(
                name: claim[path: "metadata", "name"]?.stringValue ?? "",
                pool: labels?[PoolKey.name]?.stringValue ?? "",
                hourly: Self.types.first { $0.name == labels?[KarpenterKey.instanceType]?.stringValue }?.hourly ?? 0,
                isLeaving: claim[path: "metadata", "deletionTimestamp"] != nil
                    || conditions.contains { $0["type"] == "DisruptionReason" })
        }.sorted { $0.name < $1.name }
    }

    /// All machines after each start of one, since the last call.
    func takeLaunches() -> [[Machine]] {
        launches.withLock { all in
            defer { all = [] }
            return all
        }
    }

    /// The most machines that were not leaving at any time.
    func mostStaying() -> Int { takeLaunches().map { $0.count { !$0.isLeaving } }.max() ?? 0 }

    func addPod(_ name: String, on node: String, gpus: Int = 0, isProtected: Bool = false) async throws {
        let annotations: JSONValue = isProtected ? ["karpenter.sh/do-not-disrupt": "true"] : [:]
        let resources: JSONValue = gpus > 0 ? ["limits": ["nvidia.com/gpu": .string("\(gpus)")]] : [:]
        let pod: JSONValue = [
            "apiVersion": "v1", "kind": "Pod",
            "metadata": ["name": .string(name), "labels": ["app": .string(name)], "annotations": annotations],
            "spec": [
                "nodeName": .string(node), "containers": [["name": "main", "image": "work", "resources": resources]],
            ],
        ]
        _ = try await cluster.access.create(.pod, in: Scenario.namespace, pod)
        _ = try await cluster.access.merge(
            ResourceReference(kind: .pod, key: key(name)), ["status": ["phase": "Running"]], into: .status)
    }

    func delete(_ kind: ResourceKind, _ name: String) async throws {
        let reference = ResourceReference(kind: kind, key: key(name))
        let uid = try #require(try await cluster.access.get(reference)?[path: "metadata", "uid"]?.stringValue)
        try await cluster.access.delete(reference, uid: uid, resourceVersion: nil)
    }

}

extension Money {
    static func whole(_ amount: Int64) -> Money { Money(millionths: amount * 1_000_000) }
}
