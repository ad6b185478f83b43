import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

@Suite("The deletion of pools")
struct PoolDeletionTests {
    /// A Karpenter pool with two nodes, under approvals that a rule asks for.
    private func withPool(
        separationOfDuties: Bool,
        hook: @escaping @Sendable (CapacityScenario, FaultyAccess.Call) async throws -> Void = { _, _ in },
        during body: @Sendable (CapacityScenario) async throws -> Void
    ) async throws {
        // A step of a task may take ten minutes, which is not long for a slow machine where time is quick.
        try await CapacityScenario.prepared(.karpenter, pace: .real) { scenario in
            let access = FaultyAccess(scenario.cluster.controller.access) { moment, call in
                if moment == .before { try await hook(scenario, call) }
            }
            try await scenario.withController(access: access) {
                try await SimulatedKarpenter(scenario.cluster).serving {
                    try await scenario.cluster.apply(scenario.karpenterPool(2))
                    try await scenario.expectReady(2)
                    try await scenario.cluster.apply(
                        GuardPolicy.make("guard") {
                            $0.approvals = [
                                .make("destroy", quorum: 1, when: "plan.impact == 'Destructive'") {
                                    $0.separationOfDuties = separationOfDuties
                                },
                                .make("nobody", quorum: 1, when: "false"),
                            ]
                        })
                    try await scenario.cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "guard"))
                    try await body(scenario)
                }
            }
        }
    }

    @Test("a pool with nodes waits for approval on itself, then its provider drains, then it goes")
    func approved() async throws {
        try await withPool(separationOfDuties: false) { scenario in
            try await scenario.deletePool()
            let waiting = try await scenario.cluster.expectReason(
                "AwaitingApproval", of: GPUNodePool.self, scenario.pool)
            #expect(waiting.status.plan?.impact == .destructive)
            #expect(waiting.status.plan?.changes.map(\.operation) == [.delete])
            #expect(waiting.status.readyReplicas == 2)
            #expect(waiting.status.conditions[ConditionType.draining] == nil)
            let object = try await scenario.cluster.access.get(scenario.nodePool)
            #expect(object?[path: "metadata", "deletionTimestamp"] == nil)
            let digest = try #require(waiting.status.plan?.digest)
            try await scenario.cluster.note(by: "alice", digest: digest, on: GPUNodePool.self, scenario.pool)
            try await scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
            #expect(try await scenario.cluster.access.get(scenario.nodePool) == nil)
        }
    }

    @Test("the admitted spec stays in force while the deletion waits")
    func heldWhileWaiting() async throws {
        try await withPool(separationOfDuties: false) { scenario in
            try await scenario.cluster.apply(GuardPolicy.make("strict") { $0.driftHandling = .correct })
            try await scenario.cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "strict"))
            try await scenario.deletePool()
            try await scenario.cluster.expectReason("AwaitingApproval", of: GPUNodePool.self, scenario.pool)
            try await scenario.tamper(scenario.nodePool, ["replicas": 9], as: "kubectl-edit")
            _ = try await scenario.cluster.expectObject(.nodePool, scenario.nodePool.key, to: "be put back") {
                $0?[path: "spec", "replicas"] == 2
                    && ($0?[path: "metadata", "managedFields"]?.arrayValue ?? []).allSatisfy {
                        $0["manager"] != "kubectl-edit" || $0[path: "fieldsV1", "f:spec", "f:replicas"] == nil
                    }
            }
        }
    }

    @Test("separation of duties needs one more approval, because the user who deleted the pool is unknown")
    func separationOfDuties() async throws {
        try await withPool(separationOfDuties: true) { scenario in
            try await scenario.deletePool()
            let waiting = try await scenario.cluster.expectReason(
                "AwaitingApproval", of: GPUNodePool.self, scenario.pool)
            #expect(waiting.status.message?.contains("one of the approvers may be that user") == true)
            #expect(waiting.status.approvals?.needed.map(\.quorum) == [2])
            let digest = try #require(waiting.status.plan?.digest)
            try await scenario.cluster.note(by: "alice", digest: digest, on: GPUNodePool.self, scenario.pool)
            let half = try await scenario.expect("count one of two") {
                $0.status.approvals?.given.first?.counts == true
            }
            #expect(half.status.conditions[ConditionType.draining] == nil)
            try await scenario.cluster.note(by: "bob", digest: digest, on: GPUNodePool.self, scenario.pool)
            try await scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
        }
    }

    @Test("an admitted Delete of a task needs no second decision on the pool")
    func byTask() async throws {
        try await withPool(separationOfDuties: true) { scenario in
            try await scenario.cluster.apply(AgentConfig.make(scenario.base.agent, in: Scenario.namespace))
            let key = try await scenario.base.submit([.delete(.gpuNodePool, "gpus")])
            let task = try await scenario.cluster.expectPhase(.awaitingApproval, of: key)
            #expect(task.status.plan?.impact == .destructive)
            try await scenario.base.approve(key, by: "alice", digest: try #require(task.status.plan?.digest))
            try await scenario.cluster.expectPhase(.succeeded, of: key)
            #expect(try await scenario.cluster.read(GPUNodePool.self, scenario.pool) == nil)
            #expect(try await scenario.cluster.access.get(scenario.nodePool) == nil)
        }
    }

    @Test("a lease ends in time, with its nodes, while the pool's deletion waits for approval")
    func leaseEnds() async throws {
        let isContended = Atomic(false)
        try await withPool(separationOfDuties: true) { scenario, call in
            // Karpenter reports each removed node in the NodePool, which can make Interlock's next write conflict.
            guard isContended.load(ordering: .relaxed), case .apply(scenario.nodePool, _, _) = call,
                try await scenario.cluster.access.get(scenario.nodePool)?[path: "spec", "limits", "nodes"] == "2"
            else { return }
            throw Status(code: 409, reason: "Conflict", message: "the object has been modified")
        } during: { scenario in
            try await scenario.cluster.apply(AgentConfig.make(scenario.base.agent, in: Scenario.namespace))
            let lease = try await scenario.base.submit([.scale("gpus", to: 8)]) { $0.spec.lease = .hours(10) }
            try await scenario.cluster.expectPhase(.succeeded, of: lease)
            try await scenario.expectReady(8)
            try await scenario.deletePool()
            try await scenario.cluster.expectReason("AwaitingApproval", of: GPUNodePool.self, scenario.pool)
            isContended.store(true, ordering: .relaxed)
            try await scenario.skip(.seconds(36_000))
            let pool = try await scenario.expect("be back to two nodes") {
                $0.status.activeLeases.isEmpty && $0.status.admitted?.desiredReplicas == 2 && $0.status.nodes == 2
            }
            #expect(pool.metadata.isBeingDeleted)
            let contended = try await scenario.cluster.access.get(scenario.nodePool)
            #expect(contended?[path: "spec", "replicas"] == 8)
            #expect(contended?[path: "spec", "limits", "nodes"] == "2", "the limit alone prevents replacements")
            isContended.store(false, ordering: .relaxed)
            _ = try await scenario.cluster.expectObject(.nodePool, scenario.nodePool.key, to: "follow its nodes down") {
                $0?[path: "spec", "replicas"] == 2
            }
        }
    }

    @Test("a denied deletion says that the pool stays, and goes on when the policy allows it")
    func denied() async throws {
        try await withPool(separationOfDuties: false) { scenario in
            var rule = RuleValidation()
            (rule.name, rule.expression) = ("keep", "oldObject == null")
            var rules = PolicyRules()
            rules.validations = [rule]
            try await scenario.cluster.apply(
                GuardPolicy.make("keep") { ($0.rules, $0.match.operations) = (rules, [.delete]) })
            try await scenario.cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "keep"))
            try await scenario.deletePool()
            let denied = try await scenario.cluster.expectReason("Denied", of: GPUNodePool.self, scenario.pool)
            #expect(
                denied.status.message?.hasSuffix("the pool keeps its nodes until a policy allows it") == true,
                "\(denied.status.message ?? "")")
            #expect(denied.status.readyReplicas == 2)
        }
    }

    @Test("missing nodes are released even while the pool's deletion waits")
    func missingNodes() async throws {
        try await CapacityScenario.run(.karpenter, timeout: .seconds(36_000)) { scenario in
            try await SimulatedKarpenter(scenario.cluster, supply: .only(1)).serving {
                try await scenario.cluster.apply(
                    GuardPolicy.make("guard") {
                        $0.approvals = [
                            .make("destroy", quorum: 1, when: "plan.impact == 'Destructive'"),
                            .make("nobody", quorum: 1, when: "false"),
                        ]
                    })
                try await scenario.cluster.apply(scenario.karpenterPool(3))
                _ = try await scenario.expect("wait for two nodes") {
                    $0.status.readyReplicas == 1 && $0.status.provider?.waitingSince != nil
                }
                try await scenario.deletePool()
                try await scenario.cluster.expectReason("AwaitingApproval", of: GPUNodePool.self, scenario.pool)
                try await scenario.skip(.seconds(36_000))
                let pool = try await scenario.expect("be taken back to what is there") { !$0.status.scaleDowns.isEmpty }
                #expect(pool.status.scaleDowns.first?.reason == .noCapacity)
                #expect(pool.status.admitted?.desiredReplicas == 1)
            }
        }
    }

    @Test("an approval of an edit does not count for the deletion")
    func otherPlan() async throws {
        try await withPool(separationOfDuties: false) { scenario in
            try await scenario.cluster.apply(
                GuardPolicy.make("guard") {
                    $0.approvals = [
                        .make("all", quorum: 1, when: "plan.impact in ['High', 'Destructive']") {
                            $0.separationOfDuties = false
                        }
                    ]
                })
            try await scenario.cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "guard"))
            try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 8]])
            let edit = try await scenario.cluster.expectReason("AwaitingApproval", of: GPUNodePool.self, scenario.pool)
            let digest = try #require(edit.status.plan?.digest)
            try await scenario.deletePool()
            let deletion = try await scenario.expect("ask about its deletion") {
                $0.status.plan?.changes.first?.operation == .delete
            }
            #expect(deletion.status.plan?.digest != digest)
            try await scenario.cluster.note(by: "alice", digest: digest, on: GPUNodePool.self, scenario.pool)
            let pool = try await scenario.expect("set the approval aside") {
                $0.status.approvals?.given.contains { !$0.counts } == true
            }
            #expect(pool.status.conditions[ConditionType.draining] == nil)
        }
    }

    @Test(
        "a controller that is killed around any write is finished by the next one",
        arguments: (1...10).flatMap { [($0, FaultyAccess.Moment.before), ($0, .after)] })
    func restarts(write: Int, moment: FaultyAccess.Moment) async throws {
        try await CapacityScenario.prepared(.karpenter) { scenario in
            try await SimulatedKarpenter(scenario.cluster).serving {
                try await crash(scenario, write, moment)
                try await scenario.withController {
                    if try await scenario.cluster.read(GPUNodePool.self, scenario.pool) == nil { return }
                    let isDeleted = try await scenario.cluster.read(GPUNodePool.self, scenario.pool)?.metadata
                        .isBeingDeleted
                    if isDeleted == false {
                        try await scenario.expectReady(2)
                        try await scenario.deletePool()
                    }
                    try await scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
                }
                #expect(try await scenario.cluster.access.get(scenario.nodePool) == nil)
            }
        }
    }

    /// Makes a pool and deletes it, with a controller that dies at one of its writes about it.
    private func crash(_ scenario: CapacityScenario, _ write: Int, _ moment: FaultyAccess.Moment) async throws {
        let crash = CrashPoint(at: write, moment, of: scenario.cluster.controller.access) { call in
            call.key == scenario.pool || call.key == scenario.nodePool.key
        }
        try await scenario.withController(access: crash.access) {
            try await scenario.cluster.apply(scenario.karpenterPool(2))
            await crash.orEnd {
                do {
                    try await scenario.expectReady(2)
                    try await scenario.deletePool()
                    try await scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
                } catch {
                    // It crashed first.
                }
            }
        }
    }
}
