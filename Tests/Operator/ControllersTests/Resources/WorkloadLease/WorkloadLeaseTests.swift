import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import Controllers

@Suite("Workloads with a lease", .timeLimit(.minutes(10)))
struct WorkloadLeaseTests {
    private static func leased(_ replicas: Int, for length: String = "1h") -> JSONValue {
        WriteStage.replicas(replicas).merging(patch: [
            "metadata": ["annotations": .object([InterlockKey.lease: .string(length)])]
        ])
    }

    @Sendable private static func allows(_ spec: inout GuardPolicySpec) {
        spec.approvals = [.make(quorum: 1, when: "false")]
    }

    private static func started(_ stage: WriteStage) async throws {
        try #require(try await stage.write(leased(3)))
        try await stage.pass(minutes: 1, step: 1)
        try await stage.expectLease(of: "chat", to: "runs") { $0.from != nil && $0.pendingUntil == nil }
    }

    @Test("a scale-up returns to the earlier size, after a notice and not before its time")
    func returns() async throws {
        try await WriteStage.run(policy: Self.allows) { stage in
            try await Self.started(stage)
            try await stage.pass(minutes: 55)
            try await stage.expectLease(of: "chat", to: "is announced") { $0.noticeAt != nil }
            #expect(try await stage.spec(of: "chat")?["replicas"] == 3)
            try await stage.pass(minutes: 20)
            try await stage.expectSpec(of: "chat", WriteStage.deployment, "replicas", 2)
        }
    }

    @Test("a workload that a person has resized or marked is left alone, and reported", arguments: [false, true])
    func takenOver(isMarked: Bool) async throws {
        try await WriteStage.run(policy: Self.allows) { stage in
            try await Self.started(stage)
            if isMarked {
                try await stage.edit(["metadata": ["annotations": .object([InterlockKey.keep: "true"])]])
            } else {
                try await stage.editWithKubectl(["replicas": 4])
            }
            try await stage.pass(minutes: 5)
            try await stage.expectLease(of: "chat", to: "is given up") { $0.isForeign == true && $0.message != nil }
            try await stage.pass(minutes: 80)
            #expect(try await stage.spec(of: "chat")?["replicas"] == (isMarked ? 3 : 4))
        }
    }

    @Test("removing the annotation does not remove the end")
    func annotationRemoved() async throws {
        try await WriteStage.run(policy: Self.allows) { stage in
            try await Self.started(stage)
            try await stage.write(["metadata": ["annotations": .object([InterlockKey.lease: .null])]])
            try await stage.passEnd(of: ["chat"])
            try await stage.expectSpec(of: "chat", WriteStage.deployment, "replicas", 2)
        }
    }

    @Test("a halt pauses the end")
    func halted() async throws {
        try await WriteStage.run(policy: Self.allows) { stage in
            try await Self.started(stage)
            try await stage.policy {
                Self.allows(&$0)
                $0.halt = true
            }
            try await stage.passEnd(of: ["chat"])
            try await stage.expectLease(of: "chat", to: "waits") { $0.message?.contains("halt") == true }
            #expect(try await stage.spec(of: "chat")?["replicas"] == 3)
            try await stage.policy(Self.allows)
            try await stage.pass(minutes: 20)
            try await stage.expectSpec(of: "chat", WriteStage.deployment, "replicas", 2)
        }
    }

    @Test("a lease that cannot be read or kept denies the write", arguments: ["soon", "0s", "-1h"])
    func unreadable(length: String) async throws {
        try await WriteStage.run(policy: Self.allows) { stage in
            let answer = try await stage.attempt(Self.leased(3, for: length)).answer
            #expect(answer.refusal?.message.contains("cannot have a lease") == true)
        }
    }

    @Test("a lease for more GPUs in each pod is denied, and not dropped")
    func largerPods() async throws {
        try await WriteStage.run(policy: Self.allows) { stage in
            let larger = WriteStage.work(WriteStage.deployment, "chat", gpus: 4).merging(patch: Self.leased(2))
            let answer = try await stage.attempt(larger).answer
            #expect(answer.refusal?.message.contains("cannot take them back") == true)
        }
    }

    @Test("a budget or a halt leaves the replicas that a person added between the agent's writes")
    func personInBetween() async throws {
        try await WriteStage.run(policy: Self.allows) { stage in
            try #require(try await stage.write(WriteStage.replicas(3)))
            try await stage.editWithKubectl(["replicas": 5])
            try #require(try await stage.write(WriteStage.replicas(6)))
            try await stage.cluster.expect(
                SpendLedger.self, ObjectKey(name: SpendLedger.workloadsName), to: "take back only the last replica"
            ) {
                $0.status.workloads.contains { $0.endedAt == nil && $0.ending?.patch == ["replicas": 5] }
            }
        }
    }

    @Test("without an end there is no total, and the approver's lease gives one")
    func fromApprover() async throws {
        try await WriteStage.run(policy: WriteStage.asksAlways) { stage in
            try await stage.write(WriteStage.replicas(4))
            let task = try await stage.waitingTask()
            #expect(task.status.plan?.cost?.worstCase == nil)
            try await stage.state("[lease=1h]", on: task)
            #expect(try await stage.tasks().first?.status.plan?.cost?.worstCase != nil)
            #expect(try await stage.write(WriteStage.replicas(4)))
            try await stage.passEnd(of: ["chat"])
            try await stage.expectSpec(of: "chat", WriteStage.deployment, "replicas", 2)
        }
    }
}

extension WriteStage {
    /// Approves with terms, as `interlock approve` does, and waits for the admission.
    func state(_ terms: String, on task: AgentTask) async throws {
        func note(_ task: AgentTask) async throws {
            let text = "approve \(try #require(task.status.plan?.digest).dropFirst("sha256:".count)) \(terms) seen"
            try await edit(
                ["metadata": ["annotations": .object([InterlockKey.approvalPrefix + "alice": .string(text)])]],
                of: task.key.name, AgentTask.kind)
        }
        try await note(task)
        let stated = try await cluster.expect(AgentTask.self, task.key, to: "have the terms") {
            $0.status.approverTerms != nil
        }
        // Between the two writes, nobody must be asked for the new plan.
        let destination = EscalationDestination(source: .file("hook"), format: .interlock)
        let (route, now) = (EscalationRoute(policy: "guard", destination: destination, after: .zero), leases.clock.time)
        let notices = stated.escalations(to: [route], requester: nil, now: now).flatMap(\.receivers.values)
        #expect(notices.allSatisfy { $0.due > stated.status.approvals?.given.first?.at ?? now })
        try await note(stated)
        try await cluster.expect(AgentTask.self, task.key, to: "be admitted") {
            $0.status.admission != nil && $0.status.phase == .applying
        }
    }
}
