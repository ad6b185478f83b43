import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Controllers
@testable import Planning

@Suite("One step of a task")
struct StepMachineTests {
    private let now = Timestamp(seconds: 1_000_000)

    /// A pool with its wanted and admitted number of nodes.
    struct Live: Sendable {
        var spec: Int
        var admitted: Int?
        var uid = "u1"
        var isObserved = true
        var isReady = true
        var isBeingDeleted = false
    }

    private func pool(_ replicas: Int) -> GPUNodePoolSpec {
        var spec = GPUNodePoolSpec()
        spec.replicas = replicas
        return spec
    }

    private func snapshot(_ live: Live?) -> GuardedSnapshot? {
        guard let live else { return nil }
        var status = GPUNodePoolStatus()
        status.admitted = live.admitted.map(pool)
        status.observedGeneration = live.isObserved ? 3 : 2
        status.conditions = [
            Condition(
                type: "Ready", status: live.isReady ? .yes : .no, reason: "x", message: "its own message",
                observedGeneration: 3)
        ]
        let metadata = ObjectMeta(
            name: "p", namespace: "n", uid: live.uid, generation: 3,
            deletionTimestamp: live.isBeingDeleted ? "2026-01-01T00:00:00Z" : nil)
        return GuardedSnapshot(GPUNodePool(metadata: metadata, spec: pool(live.spec), status: status))
    }

    private func action(
        _ live: Live?, step: StepPhase = .pending, marked: Bool = false, creates: Bool = false,
        operation: InterlockAPI.Operation = .apply, age: Int64 = 0
    ) -> StepAction {
        var admitted = AdmittedTarget()
        admitted.name = "p"
        admitted.operation = operation
        admitted.uid = creates ? nil : "u1"
        admitted.before = creates ? nil : SpecDigest.of(pool(2))
        admitted.after = operation == .delete ? nil : SpecDigest.of(pool(6))
        var status = StepStatus(name: "c")
        status.phase = step
        status.startedAt = Timestamp(seconds: 1_000_000 - age)
        return StepMachine.action(
            change: TaskChange(), admitted: admitted, step: status, live: snapshot(live), isMarked: marked, now: now)
    }

    @Test("a target as it was planned is written once, then waited for, then done")
    func course() {
        #expect(action(Live(spec: 2, admitted: 2)) == .start)
        #expect(action(Live(spec: 6, admitted: 2), step: .applying, marked: true) == .written)
        let waiting = action(Live(spec: 6, admitted: 2, isReady: false), step: .waiting, marked: true)
        #expect(waiting == .wait("waiting for GPUNodePool p: its own message"))
        #expect(action(Live(spec: 6, admitted: 6), step: .waiting, marked: true) == .done)
    }

    @Test("a target that is ready needs no write, also after a restart")
    func alreadyThere() {
        #expect(action(Live(spec: 6, admitted: 6)) == .done)
        #expect(action(Live(spec: 6, admitted: 6, isReady: false)) == .written)
    }

    @Test("a target that another user changed to the same spec is written, to add the task's annotations")
    func sameSpecOfAnotherUser() {
        #expect(action(Live(spec: 6, admitted: 2)) == .start)
    }

    @Test("a target is done only when its reconciler has observed and admitted it, and it is ready")
    func notReady() {
        for live in [
            Live(spec: 6, admitted: 6, isObserved: false), Live(spec: 6, admitted: 2),
            Live(spec: 6, admitted: 6, isReady: false),
        ] {
            guard case .wait = action(live, step: .waiting, marked: true) else {
                Issue.record("\(live) is not waited for")
                continue
            }
        }
    }

    static let replans: [(String, Live?)] = [
        ("its admitted spec changed", Live(spec: 2, admitted: 3)), ("it was deleted", nil),
        ("it was created again", Live(spec: 2, admitted: 2, uid: "u2")),
    ]

    @Test("a target that changed after the plan is planned again", arguments: replans)
    func replan(what: String, live: Live?) {
        guard case .replan = action(live) else {
            Issue.record("\(what): \(action(live))")
            return
        }
    }

    static let failures: [(String, Live?)] = [
        ("it was changed", Live(spec: 4, admitted: 2)), ("it was deleted", nil),
        ("it was created again", Live(spec: 6, admitted: 2, uid: "u2")),
        ("it is being deleted", Live(spec: 6, admitted: 2, isBeingDeleted: true)),
    ]

    @Test("a step fails if its written target is changed or deleted", arguments: failures)
    func failure(what: String, live: Live?) {
        guard case .fail = action(live, step: .waiting, marked: true) else {
            Issue.record("\(what) does not fail")
            return
        }
    }

    @Test("a step that takes longer than its timeout fails, and one that is done does not")
    func timeout() {
        guard case .wait = action(Live(spec: 6, admitted: 2), step: .waiting, age: 599) else {
            Issue.record("the step failed before its timeout")
            return
        }
        guard case .fail(let message) = action(Live(spec: 6, admitted: 2), step: .waiting, age: 600) else {
            Issue.record("the step did not fail at its timeout")
            return
        }
        #expect(message == "GPUNodePool p was not ready within 10m: its own message")
        #expect(action(Live(spec: 6, admitted: 6), step: .waiting, age: 600) == .done)
    }

    @Test("a target is created once, and does not replace another object")
    func creation() {
        #expect(action(nil, creates: true) == .start)
        #expect(action(Live(spec: 6, admitted: nil), marked: true, creates: true) == .written)
        guard case .replan = action(Live(spec: 4, admitted: nil), creates: true) else {
            Issue.record("the object of another user is not planned again")
            return
        }
    }

    @Test("a target is deleted once, and the step is done when it is gone")
    func deletion() {
        #expect(action(Live(spec: 2, admitted: 2), operation: .delete) == .start)
        guard case .wait = action(Live(spec: 2, admitted: 2, isBeingDeleted: true), operation: .delete) else {
            Issue.record("the step does not wait for the deletion")
            return
        }
        #expect(action(nil, operation: .delete) == .done)
        guard case .replan = action(Live(spec: 2, admitted: 2, uid: "u2"), operation: .delete) else {
            Issue.record("another object would be deleted")
            return
        }
        guard case .replan = action(Live(spec: 2, admitted: 3), operation: .delete) else {
            Issue.record("a changed object would be deleted")
            return
        }
    }

    @Test(
        "a task waits for an agent's rollout however long it takes, and fails if the revision is rolled back",
        arguments: [
            ("RollingOut", StepAction.wait("waiting for AgentConfig a: m")),
            ("RolloutPaused", .wait("waiting for AgentConfig a: m")), ("RolledBack", .fail("AgentConfig a: m")),
            ("Failed", .fail("AgentConfig a was not ready within 10m: m")),
        ])
    func rollout(_ reason: String, _ action: StepAction) {
        var agent = AgentConfig(
            metadata: ObjectMeta(name: "a", namespace: "n", uid: "u1", generation: 3), spec: AgentConfigSpec())
        agent.status.admitted = agent.spec
        agent.status.observedGeneration = 3
        agent.status.conditions = [
            Condition(type: "Ready", status: .no, reason: reason, message: "m", observedGeneration: 3)
        ]
        var (admitted, step) = (AdmittedTarget(), StepStatus(name: "c"))
        (admitted.kind, admitted.name, admitted.uid) = (.agentConfig, "a", "u1")
        admitted.after = SpecDigest.of(agent.spec)
        (step.phase, step.startedAt) = (.waiting, Timestamp(seconds: 0))
        #expect(
            StepMachine.action(
                change: TaskChange(), admitted: admitted, step: step, live: GuardedSnapshot(agent), isMarked: true,
                now: now) == action)
    }

    @Test("a step does not blame another write for the end of its lease, also before the ledger shows that end")
    func endOfLease() throws {
        let (start, failure) = (now + .seconds(-60), StepAction.fail("another write changed it"))
        var lease = WorkloadLease()
        lease.until = now
        func action(afterScalingBy manager: String) throws -> StepAction {
            var live = try #require(snapshot(Live(spec: 0)))
            live.managedFields = [
                ["manager": .string(manager), "time": now.json, "fieldsV1": ["f:spec": ["f:replicas": [:]]]]
            ]
            return StepMachine.action(failure, on: live, titled: "web", under: lease, since: start, now: now)
        }
        #expect(try action(afterScalingBy: OwnedObjects.manager) == .wait("Interlock is ending web"))
        #expect(try action(afterScalingBy: "kubectl") == failure)
        (lease.stoppedAt, lease.cause) = (now, "its lease has ended")
        #expect(
            try action(afterScalingBy: OwnedObjects.manager)
                == .fail("Interlock ended web before it was ready: its lease has ended"))
    }
}
