import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Pools with Karpenter")
struct KarpenterPoolTests {
    @Test("an admitted pool becomes a NodePool, its nodes come back in status, and a smaller one is drained")
    func lifecycle() async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            try await SimulatedKarpenter(scenario.cluster).serving {
                try await scenario.cluster.apply(scenario.karpenterPool(3))
                let pool = try await scenario.expectReady(3)
                #expect(pool.status.nodes == 3)
                #expect(pool.status.provider?.kind == "NodePool")
                #expect(pool.status.provider?.name == scenario.nodePool.key.name)
                #expect(pool.status.provider?.replicas == 3)
                #expect(pool.metadata.finalizers == [InterlockKey.capacityFinalizer])
                let object = try #require(try await scenario.cluster.access.get(scenario.nodePool))
                #expect(object[path: "spec", "replicas"] == 3)
                #expect(object[path: "metadata", "annotations", PoolKey.uid]?.stringValue == pool.metadata.uid)
                try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 1]])
                let smaller = try await scenario.expectReady(1)
                #expect(smaller.status.conditions[ConditionType.drift] == nil)
            }
        }
    }

    @Test("a pool reports a provider that is not installed, and starts when it is")
    func missingKind() async throws {
        try await CapacityScenario.run(.nothing) { scenario in
            try await scenario.cluster.apply(scenario.karpenterPool(1))
            let waiting = try await scenario.cluster.expectReason(
                "ProviderMissing", of: GPUNodePool.self, scenario.pool)
            #expect(waiting.status.message?.contains("the cluster has no NodePool (karpenter.sh/v1)") == true)
            #expect(waiting.status.conditions[ConditionType.stalled]?.status == .yes)
            try await scenario.cluster.install(ProviderDefinitions.karpenter())
            try await SimulatedKarpenter(scenario.cluster).serving {
                _ = try await scenario.expectReady(1)
            }
        }
    }

    @Test("a NodePool of another user with the same name is never taken over")
    func foreign() async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            try await scenario.tamper(scenario.nodePool, Self.foreignSpec, as: "kubectl")
            let before = try #require(try await scenario.cluster.access.get(scenario.nodePool))
            try await scenario.cluster.apply(scenario.karpenterPool(2))
            let pool = try await scenario.cluster.expectReason("Conflict", of: GPUNodePool.self, scenario.pool)
            #expect(pool.status.conditions[ConditionType.conflict]?.reason == "NotOurs")
            #expect(pool.status.message?.contains("does not belong to this pool") == true)
            let after = try await scenario.cluster.access.get(scenario.nodePool)
            #expect(after?[path: "metadata", "resourceVersion"] == before[path: "metadata", "resourceVersion"])
        }
    }

    private static let foreignSpec: JSONValue = [
        "replicas": 7,
        "template": [
            "spec": [
                "nodeClassRef": ["group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": "gpu"],
                "requirements": [["key": "kubernetes.io/os", "operator": "In", "values": ["linux"]]],
            ]
        ],
    ]

    static let takeovers: [(field: String, spec: JSONValue)] = [
        ("spec.replicas", ["replicas": 7]),
        ("spec.limits.nodes", ["limits": ["nodes": "70"]]),
        (
            "spec.template.spec.requirements",
            [
                "template": [
                    "spec": [
                        "requirements": [
                            ["key": "node.kubernetes.io/instance-type", "operator": "In", "values": ["p5en.48xlarge"]]
                        ]
                    ]
                ]
            ]
        ),
    ]

    @Test("a field that another manager took over is reported, and not overwritten", arguments: takeovers)
    func report(field: String, spec: JSONValue) async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            try await SimulatedKarpenter(scenario.cluster).serving {
                try await scenario.cluster.apply(scenario.karpenterPool(1))
                try await scenario.expectReady(1)
                try await scenario.tamper(scenario.nodePool, spec, as: "kubectl-edit")
                let pool = try await scenario.expect("say who changed what") {
                    $0.status.conditions[ConditionType.drift]?.status == .yes
                        && $0.status.conditions[ConditionType.conflict]?.status == .yes
                }
                let shadow = try #require(pool.status.conditions[ConditionType.drift])
                #expect(shadow.reason == "Changed")
                #expect(
                    shadow.message.contains(
                        "\"kubectl-edit\" changed \(field) of NodePool \(scenario.nodePool.key.name)"))
                let conflict = try #require(pool.status.conditions[ConditionType.conflict])
                #expect(conflict.message.contains("is managed by \"kubectl-edit\""))
                _ = try await scenario.cluster.expectAny(.event, "an event") { $0["reason"] == "ShadowChange" }
                let object = try await scenario.cluster.access.get(scenario.nodePool)
                let parts = field.split(separator: ".").map(String.init)
                var (found, theirs): (JSONValue?, JSONValue?) = (object, ["spec": spec])
                for part in parts { (found, theirs) = (found?[part], theirs?[part]) }
                #expect(found == theirs)
            }
        }
    }

    @Test("with PutBack in the strictest policy, drift is corrected and reported", arguments: takeovers)
    func correctDrift(field: String, spec: JSONValue) async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            try await scenario.cluster.apply(GuardPolicy.make("strict") { $0.driftHandling = .correct })
            try await scenario.cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "strict"))
            try await SimulatedKarpenter(scenario.cluster).serving {
                try await scenario.cluster.apply(scenario.karpenterPool(1))
                try await scenario.expectReady(1)
                let before = try #require(try await scenario.cluster.access.get(scenario.nodePool))["spec"]
                try await scenario.tamper(scenario.nodePool, spec, as: "kubectl-edit")
                let pool = try await scenario.expect("say that it is put back") {
                    $0.status.conditions[ConditionType.drift]?.reason == "PutBack"
                }
                #expect(pool.status.conditions[ConditionType.drift]?.message.contains(field) == true)
                #expect(pool.status.conditions[ConditionType.conflict] == nil)
                #expect(try await scenario.cluster.access.get(scenario.nodePool)?["spec"] == before)
                _ = try await scenario.cluster.expectAny(.event, "an event") { $0["reason"] == "PutBack" }
                try await scenario.expectReady(1)
            }
        }
    }

    @Test("a deleted NodePool is reported and created again")
    func deleted() async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            try await SimulatedKarpenter(scenario.cluster).serving {
                try await scenario.cluster.apply(scenario.karpenterPool(1))
                try await scenario.expectReady(1)
                let object = try #require(try await scenario.cluster.access.get(scenario.nodePool))
                let uid = try #require(object[path: "metadata", "uid"]?.stringValue)
                try await scenario.cluster.access.delete(scenario.nodePool, uid: uid, resourceVersion: nil)
                let pool = try await scenario.expect("say that it was deleted") {
                    $0.status.conditions[ConditionType.drift]?.message.contains(
                        "was deleted without admission by Interlock")
                        == true
                }
                #expect(pool.status.admitted?.desiredReplicas == 1)
                _ = try await scenario.cluster.expectObject(.nodePool, scenario.nodePool.key, to: "be made again") {
                    $0?[path: "metadata", "uid"].map { $0.stringValue != uid } == true
                }
                try await scenario.expectReady(1)
            }
        }
    }

    @Test(
        "the annotation of another pool on a NodePool changes nothing: its nodes count, and are removed with the pool")
    func writtenMark() async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            try await SimulatedKarpenter(scenario.cluster).serving {
                try await scenario.cluster.apply(scenario.karpenterPool(2))
                try await scenario.expectReady(2)
                _ = try await scenario.cluster.access.merge(
                    scenario.nodePool, ["metadata": ["annotations": [PoolKey.uid: "somebody"]]], into: .object)
                let pool = try await scenario.expect("say who did it") {
                    $0.status.conditions[ConditionType.drift]?.message.contains(PoolKey.uid) == true
                }
                #expect(pool.status.nodes == 2)
                try await scenario.deletePool()
                try await scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
                #expect(try await scenario.cluster.access.get(scenario.nodePool) == nil)
            }
        }
    }

    @Test("content that the API server rejects is reported, and its nodes are released after the deadline")
    func refused() async throws {
        try await CapacityScenario.prepared(.karpenter) { scenario in
            let access = FaultyAccess(scenario.cluster.controller.access) { moment, call in
                guard moment == .before, case .apply(scenario.nodePool, _, _) = call else { return }
                throw Status(code: 403, reason: "Forbidden", message: "exceeded quota: nodepools")
            }
            try await scenario.withController(timeout: .seconds(36_000), access: access) {
                try await scenario.cluster.apply(scenario.karpenterPool(2))
                let refused = try await scenario.cluster.expectReason(
                    "ProviderRefused", of: GPUNodePool.self, scenario.pool)
                #expect(refused.status.message?.contains("exceeded quota: nodepools") == true)
                #expect(refused.status.provider?.waitingSince != nil)
                try await scenario.skip(.seconds(36_000))
                let pool = try await scenario.expect("be given up") { $0.status.admitted?.desiredReplicas == 0 }
                #expect(pool.status.scaleDowns.first?.reason == .noCapacity)
                #expect(pool.status.scaleDowns.first?.message.contains("exceeded quota") == true)
            }
        }
    }

    @Test("missing nodes are released after the deadline, with the provider's reason")
    func stuck() async throws {
        try await CapacityScenario.run(.karpenter, timeout: .seconds(36_000)) { scenario in
            try await SimulatedKarpenter(scenario.cluster, supply: .only(1)).serving {
                try await scenario.cluster.apply(scenario.karpenterPool(3))
                let waiting = try await scenario.expect("have one node and wait for two") {
                    $0.status.readyReplicas == 1 && $0.status.provider?.waitingSince != nil
                        && $0.status.provider?.message?.contains("no capacity of this type") == true
                }
                #expect(waiting.status.scaleDowns.isEmpty)
                try await scenario.skip(.seconds(36_000))
                let pool = try await scenario.expect("be taken back to what is there") { !$0.status.scaleDowns.isEmpty }
                let scaleDown = try #require(pool.status.scaleDowns.first)
                #expect(scaleDown.reason == .noCapacity)
                #expect(scaleDown.replicas == 1)
                #expect(scaleDown.message.contains("did not provision 2 of 3 nodes within 600 min"))
                #expect(scaleDown.message.contains("no capacity of this type"))
                #expect(pool.status.admittedBase?.desiredReplicas == 3)
                try await scenario.expectReady(1)
            }
        }
    }
}
