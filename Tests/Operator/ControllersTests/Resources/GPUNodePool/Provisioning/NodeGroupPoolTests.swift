import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Pools that name a managed node group")
struct NodeGroupPoolTests {
    @Test(
        "a pool takes over the running nodes, sets the size, and leaves them when it goes",
        arguments: NodeGroupKind.allCases)
    func fixed(kind: NodeGroupKind) async throws {
        try await GroupScenario.run(kind) { group in
            try await group.applyOnTheClient(group.size(2))
            let before = try await group.nodes(2)
            try await group.addPool(2)
            try await group.scenario.expectReady(2)
            #expect(try await group.nodes(2) == before)
            let copy = try await group.read()[path: "metadata", "annotations", LastApplied.annotation]?.stringValue
            // kubectl deletes what the copy has and the next manifest lacks, also an empty object around the size.
            #expect(try JSONValue(parsing: copy ?? "") == ["spec": [:]])
            try await group.scale(to: 4)
            try await group.scenario.expectReady(4)
            try await group.scale(to: 0)
            try await group.scenario.expectReady(0)
            try await group.scale(to: 3)
            let pool = try await group.scenario.expectReady(3)
            #expect(pool.status.conditions[ConditionType.drift] == nil)
            #expect(pool.status.nodes == 3 && pool.status.provider?.isReference == true)
            let (running, spec) = (try await group.nodes(3), try await group.read()["spec"])
            try await group.scenario.deletePool()
            try await group.scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: group.scenario.pool))
            let left = try await group.read()
            #expect(left["spec"] == spec && left[path: "metadata", "annotations", PoolKey.uid] == nil)
            #expect(try await group.nodes(3) == running)
        }
    }

    @Test(
        "a lower maximum removes busy nodes, and the autoscaler works again afterwards",
        arguments: NodeGroupKind.allCases)
    func autoscaled(kind: NodeGroupKind) async throws {
        try await GroupScenario.run(kind) { group in
            try await group.applyOnTheClient(group.bounds(4))
            let before = try await group.nodes(4)
            try await group.addPool(4)
            #expect(try await group.scenario.expectReady(4).status.provider?.isAutoscaled == true)
            #expect(try await group.nodes(4) == before)
            for size in [2, 5, 0, 3] {
                try await group.scale(to: size)
                let pool = try await group.scenario.expect("have \(size) nodes") {
                    $0.status.provider?.replicas == size && $0.status.readyReplicas == size
                        && $0.status.conditions[ConditionType.ready]?.status == .yes
                }
                #expect(pool.status.conditions[ConditionType.drift] == nil, "at \(size)")
            }
            let facts = NodeGroupFacts(try await group.read())
            #expect(facts?.isAutoscaled == true && facts?.maximum == 3)
        }
    }

    @Test("a pool below what runs changes nothing, and says which size takes over")
    func tooSmall() async throws {
        try await GroupScenario.run(.gke) { group in
            try await group.apply(group.size(3))
            try await group.nodes(3)
            try await group.addPool(1)
            let pool = try await group.scenario.expect("refuse") { $0.status.nodes == 3 && $0.status.provider != nil }
            #expect(pool.status.provider?.message?.contains("set spec.replicas to 3") == true)
            #expect(try await group.read()[path: "spec", "nodeCount"] == 3)
        }
    }

    @Test("a size that GitOps still applies is a conflict until the manifest drops it, but never stops a lower one")
    func gitOps() async throws {
        try await GroupScenario.run(.aks) { group in
            try await group.apply(group.size(2))
            try await group.nodes(2)
            try await group.addPool(3)
            let pool = try await group.scenario.expect("conflict") {
                $0.status.conditions[ConditionType.conflict] != nil
            }
            #expect(pool.status.provider?.message?.contains("flux") == true)
            try await group.apply([:])
            try await group.scenario.expectReady(3)
            try await group.apply(group.size(3))
            try await group.scale(to: 1)
            try await group.scenario.expectReady(1)
            try await group.apply(group.size(9))
            _ = try await group.scenario.expect("report it") { $0.status.conditions[ConditionType.drift] != nil }
        }
    }

    @Test("the group of another cluster counts by its status, whatever Nodes here are called")
    func otherCluster() async throws {
        try await GroupScenario.run(.eks) { group in
            try await group.apply(group.size(1), named: "local")
            try await group.nodes(1)
            try await group.apply(
                group.size(3).setting("other", at: ["metadata", "annotations", NodeGroupKey.cluster]))
            try await group.addPool(3)
            let pool = try await group.scenario.expectReady(3)
            #expect(pool.status.nodes == 3 && pool.status.hourlyCost == pool.status.admittedHourlyCost)
        }
    }

    @Test("a group with GPUs and no pool is reported")
    func unmanaged() async throws {
        try await GroupScenario.run(.aks) { group in
            try await group.apply(group.size(1))
            try await group.nodes(1)
            try await group.scenario.skip(.seconds(300))
            _ = try await group.scenario.cluster.expectAny(.event, "an event about the group") {
                $0[path: "regarding", "name"] == "workers"
                    && $0["note"]?.stringValue?.contains("spec.provider.nodeGroup") == true
            }
        }
    }
}

/// One group, whose name at the cloud is not that of its object, and whose pods want more nodes than it gets.
private struct GroupScenario: Sendable {
    let scenario: CapacityScenario
    let kind: NodeGroupKind

    static func run(_ kind: NodeGroupKind, _ body: @Sendable (GroupScenario) async throws -> Void) async throws {
        try await CapacityScenario.prepared(.nothing, pace: .real) { scenario in
            try await scenario.cluster.install(ProviderDefinitions.nodeGroups())
            try await scenario.withController {
                try await SimulatedNodeGroups(scenario.cluster).serving {
                    try await body(GroupScenario(scenario: scenario, kind: kind))
                }
            }
        }
    }

    private func address(_ name: String = "workers") -> ResourceReference {
        ResourceReference(kind: kind.layout.resource, key: scenario.base.key(name))
    }

    func size(_ nodes: Int) -> JSONValue { NodeGroupManifest.size(nodes, of: kind) }
    func bounds(_ maximum: Int) -> JSONValue { NodeGroupManifest.bounds(maximum, of: kind) }

    private func manifest(_ size: JSONValue, named name: String = "workers") -> JSONValue {
        NodeGroupManifest.object(
            of: kind, key: scenario.base.key(name), instanceType: CapacityScenario.type,
            region: scenario.plainPool(0).spec.region, size: size)
    }

    func apply(_ size: JSONValue, named name: String = "workers") async throws {
        _ = try await scenario.cluster.access.apply(
            address(name), manifest(size, named: name), as: "flux", mode: ApplyMode(isForced: true))
    }

    /// As `kubectl apply` does: the size belongs to a manager that does not apply, and is in a copy of the manifest.
    func applyOnTheClient(_ size: JSONValue) async throws {
        let annotation = ["metadata", "annotations", LastApplied.annotation]
        try await apply([:])
        _ = try await scenario.cluster.access.merge(
            address(), size.setting(.string(size.text()), at: annotation[...]), into: .object)
    }

    func read() async throws -> JSONValue { try #require(try await scenario.cluster.access.get(address())) }

    func addPool(_ replicas: Int) async throws {
        var pool = scenario.plainPool(replicas)
        pool.spec.provider.none = nil
        pool.spec.provider.nodeGroup = NodeGroupReference(kind: kind, name: "workers")
        try await scenario.cluster.apply(pool)
    }

    func scale(to replicas: Int) async throws {
        try await scenario.cluster.edit(
            GPUNodePool.self, scenario.pool, ["spec": ["replicas": .integer(Int64(replicas))]])
    }

    /// Waits for so many Nodes, and returns their UIDs.
    @discardableResult
    func nodes(_ count: Int) async throws -> Set<String> { try await scenario.cluster.expectNodes(count) }
}
