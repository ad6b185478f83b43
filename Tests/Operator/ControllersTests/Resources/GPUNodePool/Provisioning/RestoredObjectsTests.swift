import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Objects that a backup tool created again")
struct RestoredObjectsTests {
    @Test(
        "a pool without its status keeps the nodes of a lost lease until its size is changed", arguments: [true, false])
    func withoutStatus(isKarpenter: Bool) async throws {
        try await CapacityScenario.prepared(.both) { scenario in
            let target = isKarpenter ? scenario.nodePool : scenario.deployment
            try await scenario.applyDeployment()
            try await scenario.withController {
                try await scenario.cluster.apply(isKarpenter ? scenario.karpenterPool(4) : scenario.clusterAPIPool(4))
                _ = try await scenario.expect("request four nodes") { $0.status.provider?.replicas == 4 }
            }
            try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 2]])
            try await scenario.cluster.recreate(GPUNodePool.kind, scenario.pool, withStatus: false)
            try await scenario.cluster.recreate(target.kind, target.key, withStatus: false)
            try await scenario.withController {
                let pool = try await scenario.cluster.expectReason("NodesKept", of: GPUNodePool.self, scenario.pool)
                let object = try #require(try await scenario.cluster.access.get(target))
                #expect(object[path: "spec", "replicas"] == 4)
                #expect(object[path: "metadata", "annotations", PoolKey.uid] == .string(pool.metadata.uid))
                try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 3]])
                let decided = try await scenario.expect("request three nodes") { $0.status.provider?.replicas == 3 }
                #expect(decided.status.provider?.takeover == nil)
            }
        }
    }

    @Test("kept nodes outlast the settling time and the end of a lease, and later nodes are not kept")
    func keptNodes() throws {
        var status = GPUNodePoolStatus()
        status.base = GPUNodePool.make("p", in: "n", floor: 2).spec
        status.admitted = status.base
        status.admitted?.replicas = 4
        let (start, later) = (Timestamp(seconds: 0), Timestamp(seconds: 86_400))
        let takeover = Takeover(by: status, at: start)
        let keeping = try #require(takeover.following(status, existing: 6, at: start))
        #expect(keeping.following(status, existing: 9, at: later)?.kept == 6)
        #expect(takeover.following(status, existing: 9, at: later) == nil)
        status.admitted = status.base
        #expect(keeping.following(status, existing: 6, at: later)?.kept == 6)
        #expect(takeover.following(status, existing: 4, at: start) == nil)
    }

    @Test("a renewed lease continues, its task does not run again, and deleting the task ends it")
    func lease() async throws {
        try await Scenario.withCluster { scenario in
            let (cluster, key) = (scenario.cluster, scenario.key("task"))
            let before = try await cluster.withController {
                try await scenario.setUp()
                try await scenario.submit([.scale("h100", to: 4)]) { $0.spec.lease = .seconds(3_600) }
                try await cluster.expectPhase(.succeeded, of: key)
                try await cluster.edit(AgentTask.self, key, ["spec": ["lease": "2h"]])
                return try await cluster.expect(AgentTask.self, key, to: "be renewed") {
                    $0.status.observedGeneration == 2 && $0.status.phase == .succeeded
                }
            }
            let saved = try await cluster.remove(AgentTask.kind, key)
            try await cluster.recreate(GPUNodePool.kind, scenario.pool, withStatus: true)
            try await cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["floor": 1]])
            try await cluster.withController {
                let pool = try await cluster.expect(GPUNodePool.self, scenario.pool, to: "be reconciled") {
                    $0.status.base?.floor == 1 || $0.status.admitted?.floor == 1
                }
                #expect(pool.status.admitted?.desiredReplicas == 4, "the task is not restored yet")
            }
            try await cluster.restore(saved, AgentTask.kind, withStatus: true)
            try await cluster.withController {
                let task = try await cluster.expect(AgentTask.self, key, to: "be seen") { $0.status.restoredAt != nil }
                #expect(task.status.phase == .succeeded && task.status.admission == before.status.admission)
                _ = try await cluster.expect(GPUNodePool.self, scenario.pool, to: "know the new task") {
                    $0.status.activeLeases.map(\.taskUID) == [task.metadata.uid]
                }
                try await scenario.delete(AgentTask.self, key)
                _ = try await cluster.expect(GPUNodePool.self, scenario.pool, to: "end the lease") {
                    $0.status.activeLeases.isEmpty
                }
            }
        }
    }

    @Test("a task whose result is unknown runs only after an edit", arguments: [true, false])
    func unknownResult(withStatus: Bool) async throws {
        try await Scenario.withCluster { scenario in
            let (cluster, key) = (scenario.cluster, scenario.key("task"))
            try await cluster.withController {
                try await scenario.setUp()
                try await scenario.submit([.scale("h100", to: 4)]) { $0.spec.lease = .seconds(3_600) }
                try await cluster.expectPhase(.succeeded, of: key)
            }
            let saved = try await cluster.remove(AgentTask.kind, key).merging(patch: ["status": ["phase": "Applying"]])
            try await cluster.restore(saved, AgentTask.kind, withStatus: withStatus)
            try await cluster.withController {
                let task = try await cluster.expectPhase(.suspended, of: key)
                #expect(task.status.admission == nil && task.status.message?.contains("restored") == true)
                try await cluster.edit(AgentTask.self, key, ["spec": ["justification": "still needed"]])
                #expect(try await cluster.expectPhase(.succeeded, of: key).status.session?.id.hasSuffix("-2") == true)
            }
        }
    }

    @Test("an approval from before the restore does not count")
    func approval() async throws {
        try await Scenario.withCluster { scenario in
            let (cluster, key) = (scenario.cluster, scenario.key("task"))
            let digest = try await cluster.withController {
                try await scenario.setUp()
                try await scenario.policy { $0.approvals = [.make(quorum: 1, when: "true")] }
                try await scenario.submit([.scale("h100", to: 4)])
                return try #require(try await cluster.expectPhase(.awaitingApproval, of: key).status.plan?.digest)
            }
            try await scenario.approve(key, by: "alice", digest: digest)
            try await cluster.recreate(AgentTask.kind, key, withStatus: true)
            try await cluster.withController {
                let task = try await cluster.expect(AgentTask.self, key, to: "have a new plan") {
                    ($0.status.plan?.digest ?? digest) != digest
                }
                #expect(task.status.phase == .awaitingApproval)
                try await scenario.approve(key, by: "alice", digest: task.status.plan?.digest ?? "")
                try await cluster.expectPhase(.succeeded, of: key)
            }
        }
    }
}

extension TestCluster {
    fileprivate func recreate(_ kind: ResourceKind, _ key: ObjectKey, withStatus: Bool) async throws {
        try await restore(try await remove(kind, key), kind, withStatus: withStatus)
    }

    fileprivate func remove(_ kind: ResourceKind, _ key: ObjectKey) async throws -> JSONValue {
        let reference = ResourceReference(kind: kind, key: key)
        let saved = try #require(try await access.get(reference))
        _ = try await access.merge(reference, ["metadata": ["finalizers": .null]], into: .object)
        try await access.delete(reference, uid: saved[path: "metadata", "uid"]?.stringValue ?? "", resourceVersion: nil)
        return saved
    }

    fileprivate func restore(_ saved: JSONValue, _ kind: ResourceKind, withStatus: Bool) async throws {
        var copy = saved.merging(patch: ["status": .null, "metadata": ["labels": [RestoreKey.veleroLabel: "r"]]])
        for field in ["uid", "resourceVersion", "generation", "creationTimestamp", "managedFields"] {
            copy["metadata"]?[field] = nil
        }
        let key = try ObjectMeta(json: copy["metadata"] ?? [:]).key
        _ = try await access.create(kind, in: key.namespace, copy)
        guard withStatus else { return }
        _ = try await access.mergeStatus(ResourceReference(kind: kind, key: key), ["status": saved["status"] ?? [:]])
    }
}
