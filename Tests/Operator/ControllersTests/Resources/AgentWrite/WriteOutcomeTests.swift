import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

@testable import Controllers

@Suite("Only a stored write uses something up", .timeLimit(.minutes(10)))
struct WriteOutcomeTests {
    private static let four = WriteStage.replicas(4)

    @Sendable private static func asks(_ spec: inout GuardPolicySpec) {
        spec.approvals = [.make(quorum: 1, when: "true")]
    }

    @Test(
        "after a person has reverted an approved write, the same write needs a new approval", arguments: [false, true])
    func reverted(hasGeneration: Bool) async throws {
        try await WriteStage.run(policy: Self.asks) { stage in
            try await stage.objects.write(.configMap, "chat", ["data": ["mode": "slow"]])
            let kind = hasGeneration ? WriteStage.deployment : .configMap
            let patch = hasGeneration ? Self.four : ["data": ["mode": "fast"]]
            #expect(try await !stage.write(patch, to: "chat", kind))
            let task = try await stage.approve()
            #expect(try await stage.write(patch, to: "chat", kind))
            try await stage.cluster.expectPhase(.succeeded, of: task.key)
            try await stage.edit(hasGeneration ? WriteStage.replicas(2) : ["data": ["mode": "slow"]], of: "chat", kind)
            #expect(try await !stage.write(patch, to: "chat", kind))
            #expect(try await stage.tasks().count == 2)
        }
    }

    @Test("the API server's retry after a conflict passes, and is the one stored write")
    func retry() async throws {
        try await WriteStage.run(policy: Self.asks) { stage in
            try await stage.write(Self.four)
            let task = try await stage.approve()
            let first = try await stage.attempt(Self.four)
            _ = try await stage.cluster.access.merge(first.target, ["status": ["replicas": 2]], into: .status)
            #expect(first.isAllowed)
            #expect(try await !stage.store(first))
            #expect(try await stage.write(Self.four))
            try await stage.cluster.expectPhase(.succeeded, of: task.key)
            #expect(try await stage.tasks().count == 1)
        }
    }

    @Test("a reading that comes before the webhook's watch does not use up an approval", arguments: [1, 45])
    func earlyReading(seconds: Int) {
        let (start, live): (Timestamp, JSONValue) = (Timestamp(seconds: 1_000), ["metadata": ["resourceVersion": "8"]])
        var (attempt, write) = (WriteAttempt(), RequestedWrite())
        (attempt.resourceVersion, write.verb) = ("7", .update)
        let step = WriteMachine.next(
            WriteMachine.attempted(StepStatus(), attempt, at: start), of: write, live: live, progress: .unchanged,
            admittedAt: start, now: start + .seconds(seconds))
        #expect(step.phase == (seconds == 1 ? .waiting : .failed))
    }

    @Test("a write that something else rejects keeps its approval", arguments: [0, 600])
    func rejected(seconds: Int) async throws {
        try await WriteStage.run(policy: Self.asks) { stage in
            try await stage.write(Self.four)
            let task = try await stage.approve()
            #expect(try await stage.attempt(Self.four).isAllowed)
            try await stage.leases.clock.advance(by: .seconds(seconds))
            #expect(try await stage.write(Self.four))
            try await stage.cluster.expectPhase(.succeeded, of: task.key)
        }
    }

    @Test("a rejected write gives back its reservation, and a stored one keeps it")
    func reservation() async throws {
        try await WriteStage.run(policy: { _ in }) { stage in
            try await stage.addWorkload("search")
            // The pool has 16 GPUs, and the workloads have 4.
            try await stage.policy {
                $0.bounds = PolicyBounds()
                $0.bounds?.maxGPUs = 22
            }
            let policy = ObjectKey(name: "guard")
            try await stage.cluster.expect(GuardPolicy.self, policy, to: "count all") { $0.status.gpusCommitted == 20 }
            #expect(try await stage.attempt(Self.four).isAllowed)
            #expect(try await !stage.attempt(Self.four, on: "search").isAllowed)
            // Otherwise, the status from before the reservation would pass for its release.
            try await stage.cluster.expect(GuardPolicy.self, policy, to: "reserve") { $0.status.gpusCommitted == 22 }
            try await stage.leases.clock.advance(by: WorkloadList.writeTime)
            try await stage.cluster.expect(GuardPolicy.self, policy, to: "free it") { $0.status.gpusCommitted == 20 }
            #expect(try await stage.write(Self.four, to: "search"))
            #expect(try await !stage.write(Self.four))
        }
    }

    @Test("GPUs are free as soon as their Job has finished or their workload is deleted", arguments: [false, true])
    func endedWork(isJob: Bool) async throws {
        try await WriteStage.run(policy: { _ in }) { stage in
            let kind = isJob ? ResourceKind.job : WriteStage.deployment
            // The pool has 16 GPUs, and the workload has 2.
            try await stage.policy {
                $0.match.kinds += [TargetKind(group: "batch", name: "Job")]
                $0.allow = [Allowance()]
                $0.allow?[0].actions = [.any]
                $0.bounds = PolicyBounds()
                $0.bounds?.maxGPUs = 20
            }
            let policy = ObjectKey(name: "guard")
            try await stage.cluster.expect(GuardPolicy.self, policy, to: "count all") { $0.status.gpusCommitted == 18 }
            var hook = WriteStage.workload("hook", replicas: 2)
            if isJob {
                hook = hook.merging(patch: [
                    "apiVersion": "batch/v1", "kind": "Job",
                    "spec": [
                        "replicas": .null, "selector": .null, "parallelism": 2,
                        "template": ["spec": ["restartPolicy": "Never"]],
                    ],
                ])
            }
            // The watch does not see a change between these writes, as if all had happened at once.
            let stored = try await stage.cluster.access.create(
                kind, in: stage.namespace, hook.merging(patch: ["spec": [isJob ? "parallelism" : "replicas": 0]]))
            let whole = stored.merging(patch: ["spec": hook["spec"] ?? [:]])
            let creation = try await stage.ask("CREATE", about: "hook", kind, ["object": whole])
            try #require(creation.refusal == nil, "\(creation)")
            #expect(try await !stage.attempt(Self.four).isAllowed)
            if isJob {
                let status: JSONValue = ["status": ["conditions": [["type": "Complete", "status": "True"]]]]
                _ = try await stage.cluster.access.merge(stage.reference("hook", kind), status, into: .status)
            } else {
                #expect(try await stage.ask("DELETE", about: "hook", kind, ["oldObject": whole]).refusal == nil)
                let uid = try #require(stored[path: "metadata", "uid"]?.stringValue)
                try await stage.cluster.access.delete(stage.reference("hook"), uid: uid, resourceVersion: nil)
            }
            #expect(try await stage.write(Self.four))
        }
    }

    @Test("while the ledger cannot be written, at most one write passes without a record")
    func ledgerOutage() async throws {
        try await LeaseScenario.withCluster { leases in
            let isDown = Atomic(false)
            let access = FaultyAccess(leases.cluster.controller.access) { moment, call in
                guard moment == .before, case .merge(let reference, _) = call, reference.kind == SpendLedger.kind,
                    isDown.load(ordering: .relaxed)
                else { return }
                throw Status(code: 500, reason: "InternalError", message: "the store is down")
            }
            try await WriteStage.lead(leases, access: access) { stage in
                try await stage.setUp()
                try await stage.policy { _ in }
                #expect(try await stage.write(WriteStage.replicas(3)))
                isDown.store(true, ordering: .relaxed)
                try await stage.write(Self.four)
                #expect(try await stage.attempt(WriteStage.replicas(5)).answer.refusal?.code == 503)
                isDown.store(false, ordering: .relaxed)
                #expect(try await stage.write(WriteStage.replicas(6)))
            }
        }
    }

    @Test("a request whose object has changed is outdated, before and after its approval", arguments: [false, true])
    func outdated(isApproved: Bool) async throws {
        try await WriteStage.run(policy: Self.asks) { stage in
            try await stage.write(Self.four)
            let task = try await isApproved ? stage.approve() : stage.waitingTask()
            try await stage.edit(["spec": ["minReadySeconds": 5]])
            try await stage.leases.clock.advance(by: .seconds(700))
            #expect(try await stage.cluster.expectPhase(.failed, of: task.key).status.isOutdated)
            #expect(try await !stage.write(Self.four))
            #expect(try await stage.tasks().count == 2)
        }
    }

    @Test("an approved write is outdated when a person scales its target")
    func scaledMeanwhile() async throws {
        try await WriteStage.run(policy: Self.asks) { stage in
            try await stage.write(["spec": ["minReadySeconds": 5]])
            let task = try await stage.approve()
            try await stage.edit(WriteStage.replicas(3))
            try await stage.leases.clock.advance(by: .seconds(20))
            #expect(try await stage.cluster.expectPhase(.failed, of: task.key).status.isOutdated)
        }
    }

    @Test("a task shows no value of a ConfigMap, changed or not, and only a reader of the ConfigMap can open its write")
    func secrets() async throws {
        try await WriteStage.run(policy: Self.asks) { stage in
            let stored = try await stage.objects.write(
                .configMap, "database", ["data": ["password": "kept-secret", "token": "old-secret"]])
            try await stage.write(["data": ["token": "new-secret"]], to: "database", .configMap)
            let task = try await stage.approve()
            for kind: ResourceKind in [AgentTask.kind, .event, GuardPolicy.kind] {
                for object in try await stage.cluster.access.list(kind, in: "", labelled: nil) {
                    #expect(!object.description.contains("-secret"), "\(object)")
                }
            }
            let write = try #require(task.spec.writes.first)
            #expect(write.opened(with: stored)?.patch.map { $0["value"] } == ["new-secret"])
            #expect(write.opened(with: stored.merging(patch: ["metadata": ["uid": "guessed"]])) == nil)
            #expect(try await !stage.write(["data": ["token": "other-secret"]], to: "database", .configMap))
            #expect(try await stage.write(["data": ["token": "new-secret"]], to: "database", .configMap))
        }
    }

    @Test("an approved write does not wait while another task waits for the ledger")
    func slowLedger() async throws {
        try await LeaseScenario.withCluster { leases in
            let ledger = Mutex((isSlow: false, begun: 0, ended: 0))
            let access = FaultyAccess(leases.cluster.controller.access) { moment, call in
                guard moment == .before, case .merge = call, call.key.name == SpendLedger.workloadsName,
                    ledger.withLock({ $0.isSlow })
                else { return }
                ledger.withLock { $0.begun += 1 }
                defer { ledger.withLock { $0.ended += 1 } }
                try await poll("the other write") { ledger.withLock { !$0.isSlow } }
            }
            try await WriteStage.lead(leases, access: access) { stage in
                try await stage.setUp()
                try await stage.policy(WriteStage.asksAlways)
                _ = try await stage.objects.write(.configMap, "settings", ["data": ["a": "1"]])
                try await stage.write(["data": ["a": "2"]], to: "settings", .configMap)
                try await stage.approve()
                let target: JSONValue = ["apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"]
                let change = try TaskChange(json: ["name": "chat", "target": target, "spec": ["replicas": 3]])
                let task = try await stage.cluster.expectPhase(.awaitingApproval, of: stage.scenario.submit([change]))
                ledger.withLock { $0.isSlow = true }
                defer { ledger.withLock { $0.isSlow = false } }
                try await stage.scenario.approve(task.key, by: "alice", digest: try #require(task.status.plan?.digest))
                try await poll("a write of the ledger") { ledger.withLock { $0.begun > 0 } }
                #expect(try await stage.write(["data": ["a": "2"]], to: "settings", .configMap))
                #expect(ledger.withLock { $0.ended } == 0)
                #expect(try await stage.cluster.read(AgentTask.self, task.key)?.status.admission == nil)
            }
        }
    }

    @Test("the record names Revert if that action has allowed a write")
    func revert() async throws {
        let allow = try [Allowance](json: [["actions": ["Scale", "Revert"]]])
        try await WriteStage.run(policy: { $0.allow = allow }) { stage in
            for replicas in [3, 2] { #expect(try await stage.write(WriteStage.replicas(replicas))) }
            let record = try await stage.cluster.expect(
                VerdictRecord.self, stage.key(VerdictRecord.name), to: "have both"
            ) {
                $0.status.writes.count == 2
            }
            #expect(
                record.status.writes.map(\.allowedBy).sorted() == ["policy guard (Revert)", "policy guard (Scale)"])
        }
    }

    @Test("a write whose answer comes too late keeps its approval", arguments: [0, 1])
    func lateAnswer(checksInTime: Int) async throws {
        try await WriteStage.run(policy: Self.asks) { stage in
            try await stage.write(Self.four)
            let task = try await stage.approve()
            try await ControllerCaches.catchUp()
            let old = try #require(try await stage.cluster.access.get(stage.reference("chat")))
            let review = try stage.review(
                "UPDATE", about: "chat", WriteStage.deployment,
                ["oldObject": old, "object": old.merging(patch: Self.four)])
            var judge = stage.controller.writes.judge(through: nil)
            let checks = Atomic(0)
            judge.hasTimedOut = { checks.add(1, ordering: .relaxed).newValue > checksInTime }
            #expect(await judge.answer(review).refusal?.code == 503)
            #expect(try await stage.cluster.read(AgentTask.self, task.key)?.status.steps.map(\.phase) == [.pending])
            #expect(try await stage.write(Self.four))
        }
    }
}
