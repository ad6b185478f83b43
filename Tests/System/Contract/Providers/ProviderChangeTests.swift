import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers
import Testing

extension ContractSuite {
    @Suite("Pools that move to another provider")
    struct ProviderChange {
        @Test("the old provider removes its nodes before the new one creates any, in both directions")
        func moves() async throws {
            try await ProviderFixture.both { fixture, karpenter, clusterAPI in
                try await fixture.addMachines()
                try await fixture.addClusterAPIPool()
                try await fixture.expectReady(at: .machineDeployment)
                clusterAPI.set(.stuck)
                try await fixture.move(["clusterAPI": .null, "karpenter": fixture.karpenter])
                let leaving = try await fixture.cluster.expectReason("Draining", of: GPUNodePool.self, fixture.pool)
                #expect(leaving.status.provider?.kind == "MachineDeployment")
                #expect(leaving.status.nodes == 2)
                _ = try await fixture.cluster.expectObject(
                    .machineDeployment, fixture.machines().key, to: "be asked for no machine"
                ) { $0?[path: "spec", "replicas"] == 0 }
                #expect(try await fixture.hasNodePool() == false)
                clusterAPI.set(.plenty)
                try await fixture.expectReady(at: .nodePool)
                #expect(try await fixture.size() == 0)

                karpenter.set(.stuck)
                try await fixture.move(["karpenter": .null, "clusterAPI": ["name": "workers"]])
                _ = try await fixture.cluster.expectObject(.nodePool, fixture.nodePool, to: "be deleted and drain") {
                    $0?[path: "metadata", "deletionTimestamp"] != nil
                }
                #expect(try await fixture.size() == 0)
                karpenter.set(.plenty)
                try await fixture.expectReady(at: .machineDeployment)
                #expect(try await fixture.size() == 2)
                #expect(try await fixture.hasNodePool() == false)
            }
        }

        @Test("the two providers never have nodes at the same time, even if the pool changes quickly")
        func flips() async throws {
            try await ProviderFixture.both { fixture, _, _ in
                let start = try await fixture.client.list(.nodePool).resourceVersion
                try await fixture.addMachines()
                try await fixture.addKarpenterPool { $0.removal = ProviderFixture.withoutNotice }
                for _ in 0..<4 {
                    try await fixture.move(["karpenter": .null, "clusterAPI": ["name": "workers"]])
                    try await fixture.expectAdmitted { $0.provider.clusterAPI != nil }
                    try await fixture.move(["clusterAPI": .null, "karpenter": fixture.karpenter])
                    try await fixture.expectAdmitted { $0.provider.karpenter != nil }
                }
                try await fixture.expectReady(at: .nodePool)
                let writes = try await ProviderWrites(fixture, since: start)
                #expect(writes.firstOverlap == nil, "\(writes.story)")
            }
        }

        @Test("a pool that changes to no provider leaves no objects")
        func none() async throws {
            try await ProviderFixture.both { fixture, _, _ in
                try await fixture.addKarpenterPool()
                try await fixture.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
                try await fixture.move(["karpenter": .null, "none": [:]])
                let pool = try await fixture.cluster.expect(GPUNodePool.self, fixture.pool, to: "have no provider") {
                    $0.status.provider == nil && $0.metadata.finalizers.isEmpty
                        && $0.status.conditions[ConditionType.ready]?.reason == "Ready"
                }
                #expect(pool.status.nodes == nil)
                _ = try await fixture.cluster.expectObject(.nodePool, fixture.nodePool, to: "be gone") { $0 == nil }
                let claims = try await fixture.client.listAll(.nodeClaim).objects
                #expect(!claims.contains { $0.objectName?.hasPrefix(fixture.nodePool.name) == true })
            }
        }
    }
}

/// The writes to the pool's objects of both providers, in the server's order.
private struct ProviderWrites {
    private struct Write {
        var version: Int
        var kind: String
        /// The number of requested nodes; zero for an object that is deleted or being deleted.
        var nodes: Int64
    }

    private var ordered: [Write] = []

    /// Reads the server's own record, because a cache can skip states.
    init(_ fixture: ProviderFixture, since start: String) async throws {
        for target in [ResourceReference(kind: .nodePool, key: fixture.nodePool), fixture.machines()] {
            let (namespace, name) = (target.key.namespace, target.key.name)
            let last = try await fixture.client.get(target.kind, namespace: namespace, name: name).resourceVersion
            let events = try await events(of: fixture.client, target.kind, in: namespace, since: start) {
                $0.resourceVersion == last
            }
            ordered += events.compactMap { event in
                event.name == name ? Self.write(event, target.kind.kind) : nil
            }
        }
        ordered.sort { $0.version < $1.version }
    }

    private static func write(_ event: WatchEvent, _ kind: String) -> Write? {
        guard let object = event.object, let version = event.resourceVersion.flatMap({ Int($0) }) else { return nil }
        var isGoing = object.string(at: "metadata", "deletionTimestamp") != nil
        if case .deleted = event { isGoing = true }
        let nodes = isGoing ? 0 : object.integer(at: "spec", "replicas") ?? 0
        return Write(version: version, kind: kind, nodes: nodes)
    }

    var story: String {
        ordered.map { "\($0.version) \($0.kind) \($0.nodes)" }.joined(separator: ", ")
    }

    /// The first version at which both providers had to create nodes.
    var firstOverlap: Int? {
        var asked: [String: Int64] = [:]
        for write in ordered {
            asked[write.kind] = write.nodes
            let busy = asked.values.filter { $0 > 0 }
            if busy.count > 1 { return write.version }
        }
        return nil
    }
}

extension ProviderFixture {
    fileprivate func expectAdmitted(_ isMeant: @escaping @Sendable (GPUNodePoolSpec) -> Bool) async throws {
        try await cluster.expect(GPUNodePool.self, pool, to: "be let through") {
            $0.status.admitted.map(isMeant) ?? false
        }
    }

    fileprivate var karpenter: JSONValue {
        ["nodeClassRef": ["group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": "gpu"], "sizing": "Static"]
    }

    fileprivate func expectReady(at kind: ResourceKind) async throws {
        try await cluster.expect(GPUNodePool.self, pool, to: "have two nodes at \(kind.plural)") {
            $0.status.conditions[ConditionType.ready]?.reason == "Ready" && $0.status.readyReplicas == 2
                && $0.status.provider?.kind == kind.kind
        }
    }

    fileprivate func hasNodePool() async throws -> Bool {
        try await client.listAll(.nodePool).objects.contains { $0.objectName == nodePool.name }
    }

    fileprivate func move(_ provider: JSONValue) async throws {
        _ = try await client.mergePatch(
            GPUNodePool.kind, namespace: sandbox.namespace, name: "pool", patch: ["spec": ["provider": provider]])
    }

    /// The replicas of the MachineDeployment; nil if they are not set.
    fileprivate func size() async throws -> Int64? {
        try await client.get(.machineDeployment, namespace: sandbox.namespace, name: "workers")[
            path: "spec", "replicas"]?
            .integerValue
    }
}
