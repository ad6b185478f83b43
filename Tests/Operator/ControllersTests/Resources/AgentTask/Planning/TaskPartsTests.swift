import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import Controllers
@testable import Planning

@Suite("The parts of planning a task")
struct TaskPartsTests {
    @Test("changes keep their order, but come after their dependencies")
    func order() throws {
        let changes: [TaskChange] = [
            .scale("a", to: 1, name: "a") { $0.dependsOn = ["c"] }, .scale("b", to: 1, name: "b"),
            .scale("c", to: 1, name: "c"),
        ]
        #expect(try ChangeOrder.order(changes).get().map(\.name) == ["b", "c", "a"])
    }

    static let invalid: [(String, [TaskChange], String)] = [
        (
            "a cycle",
            [
                .scale("a", to: 1, name: "a") { $0.dependsOn = ["b"] },
                .scale("b", to: 1, name: "b") { $0.dependsOn = ["a"] },
            ], "depend on each other"
        ),
        ("an unknown name", [.scale("a", to: 1, name: "a") { $0.dependsOn = ["x"] }], "depends on \"x\""),
        (
            "one name twice", [.scale("a", to: 1, name: "a"), .scale("b", to: 1, name: "a")],
            "two changes are named \"a\""
        ),
        (
            "one target twice", [.scale("a", to: 1, name: "a"), .scale("a", to: 2, name: "b")],
            "both target GPUNodePool a"
        ),
    ]

    @Test("changes without a valid order have a message", arguments: invalid)
    func invalidOrder(what: String, changes: [TaskChange], part: String) {
        guard case .failure(let error) = ChangeOrder.order(changes) else {
            Issue.record("\(what) is accepted")
            return
        }
        #expect(error.messages.count == 1)
        #expect(error.messages.first?.contains(part) == true)
    }

    @Test("the field managers of tasks with long names are short enough and different")
    func fieldManager() {
        #expect(TaskFieldManager.name(of: ObjectKey(namespace: "shop", name: "task")) == "interlock/shop/task")
        let stem = String(repeating: "x", count: 200)
        let (first, second) = (
            TaskFieldManager.name(of: ObjectKey(namespace: "shop", name: stem + "1")),
            TaskFieldManager.name(of: ObjectKey(namespace: "shop", name: stem + "2"))
        )
        #expect(first.utf8.count == 128)
        #expect(first != second)
        #expect(first.hasPrefix("interlock/shop/"))
    }

    @Test("an agent is eligible as it is admitted, but not when its spec disables it")
    func agentEligibility() {
        func eligibility(_ change: (inout AgentConfig) -> Void) -> AgentEligibility {
            var agent = AgentConfig.make("a", in: "n")
            agent.status.admitted = agent.spec
            agent.status.observedGeneration = 1
            change(&agent)
            return AgentEligibility(name: "a", namespace: "n", config: .success(agent))
        }
        let agent = RequestingAgent(
            name: "a", riskClass: .changeMaking, isEnabled: true, labels: [:],
            spec: AgentConfig.make("a", in: "n").spec.json)
        #expect(eligibility { _ in } == .known(agent))
        #expect(eligibility { $0.spec.riskClass = .autonomous } == .known(agent))
        guard case .denied = eligibility({ $0.spec.enabled = false }),
            case .denied = eligibility({ $0.status.admitted = nil }),
            case .denied = eligibility({ $0.status.admitted?.enabled = false }),
            case .denied = AgentEligibility(name: "a", namespace: "n", config: nil),
            case .waiting = eligibility({
                $0.status.admitted = nil
                $0.status.observedGeneration = 0
            }),
            case .waiting = eligibility({
                $0.status.admitted = nil
                // The API server's default.
                $0.status.observedGeneration = -1
            })
        else {
            Issue.record("an agent that may not act is eligible")
            return
        }
    }
}

@Suite("Adopting the spec that an admitted task wrote")
struct TaskAdoptionTests {
    private func spec(_ replicas: Int) -> GPUNodePoolSpec {
        GPUNodePool.make("p", in: "n") { $0.spec.replicas = replicas }.spec
    }

    private func source(
        pool change: (inout GPUNodePool) -> Void = { _ in }, task edit: (inout AgentTask) -> Void = { _ in }
    ) -> AdmittedBy? {
        var pool = GPUNodePool(
            metadata: ObjectMeta(name: "p", namespace: "n", uid: "pool-uid", generation: 2), spec: spec(6))
        pool.status.admitted = spec(2)
        var task = AgentTask.make("t", in: "n", agent: "a", changes: [.scale("p", to: 6)])
        task.metadata.uid = "task-uid"
        task.metadata.generation = 1
        task.status.observedGeneration = 1
        task.status.phase = .applying
        var target = AdmittedTarget()
        target.change = "scale"
        target.name = "p"
        target.uid = "pool-uid"
        target.before = SpecDigest.of(spec(2))
        target.after = SpecDigest.of(spec(6))
        target.spec = spec(6).json.objectValue
        var admission = TaskAdmission()
        admission.digest = "sha256:plan"
        admission.targets = [target]
        task.status.admission = admission
        task.status.steps = [StepStatus(name: "scale")]
        change(&pool)
        edit(&task)
        return TaskAdoption.source(of: pool, task: task, at: Timestamp(seconds: 1))
    }

    @Test("a pool adopts exactly the spec in the task's status")
    func exact() {
        let found = source()
        #expect(found?.taskUID == "task-uid")
        #expect(found?.task == "n/t")
        #expect(found?.change == "scale")
        #expect(found?.digest == "sha256:plan")
        #expect(found?.generation == 2)
    }

    @Test("a pool that differs in anything adopts nothing")
    func otherPool() {
        #expect(source(pool: { $0.spec.replicas = 7 }) == nil)
        #expect(source(pool: { $0.status.admitted?.replicas = 3 }) == nil)
        #expect(source(pool: { $0.status.admitted = nil }) == nil)
        #expect(source(pool: { $0.metadata.uid = "other" }) == nil)
        #expect(source(pool: { $0.metadata.namespace = "other" }) == nil)
        #expect(source(pool: { $0.metadata.name = "other" }) == nil)
    }

    @Test("a pool adopts nothing from a task that does not apply this change now")
    func otherTask() {
        #expect(source(task: { $0.status.phase = .succeeded }) == nil)
        #expect(source(task: { $0.status.phase = .awaitingApproval }) == nil)
        #expect(source(task: { $0.status.admission = nil }) == nil)
        #expect(source(task: { $0.status.steps[0].phase = .done }) == nil)
        #expect(source(task: { $0.metadata.generation = 2 }) == nil)
        #expect(source(task: { $0.metadata.deletionTimestamp = "2026-01-01T00:00:00Z" }) == nil)
    }

    @Test("a pool adopts no spec that the admission does not contain")
    func unreserved() {
        #expect(source(task: { $0.status.admission?.targets[0].spec = nil }) == nil)
        #expect(source(task: { $0.status.admission?.targets[0].spec?["replicas"] = 1 }) == nil)
    }

    @Test("a pool adopts an admission once")
    func once() {
        #expect(
            source(pool: {
                var earlier = AdmittedBy()
                earlier.digest = "sha256:plan"
                earlier.taskUID = "task-uid"
                earlier.change = "scale"
                $0.status.admittedBy = earlier
            }) == nil)
    }

    static let claims: [(String?, ObjectKey?)] = [
        (nil, nil), ("", nil), ("t", nil), ("n/t", ObjectKey(namespace: "n", name: "t")), ("other/t", nil), ("n/", nil),
        ("n/t/x", nil),
    ]

    @Test("an annotation names a task of the object's own namespace, or none", arguments: claims)
    func claim(text: String?, key: ObjectKey?) {
        let metadata = ObjectMeta(
            name: "p", namespace: "n", annotations: text.map { [InterlockKey.task: $0] } ?? [:])
        #expect(TaskAdoption.claimedTask(of: metadata) == key)
    }
}
