import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Controllers
@testable import Planning

@Suite("The rollback of one change")
struct RollbackMachineTests {
    private func pool(_ replicas: Int) -> GPUNodePoolSpec {
        var spec = GPUNodePoolSpec()
        spec.replicas = replicas
        return spec
    }

    private func live(
        _ replicas: Int, admitted: Int? = nil, uid: String = "u1", isReady: Bool = true, isBeingDeleted: Bool = false
    ) -> GuardedSnapshot {
        var status = GPUNodePoolStatus()
        status.admitted = pool(admitted ?? replicas)
        status.observedGeneration = 3
        status.conditions = [
            Condition(
                type: "Ready", status: isReady ? .yes : .no, reason: "x", message: "2 nodes are missing",
                observedGeneration: 3)
        ]
        let metadata = ObjectMeta(
            name: "p", namespace: "n", uid: uid, generation: 3,
            deletionTimestamp: isBeingDeleted ? "2026-01-01T00:00:00Z" : nil)
        return GuardedSnapshot(GPUNodePool(metadata: metadata, spec: pool(replicas), status: status))
    }

    /// The change was from 2 to 6 nodes.
    private func action(
        _ live: GuardedSnapshot?, _ edit: (inout AdmittedTarget) -> Void = { _ in }, marked: Bool = false,
        age: Int64 = 0
    ) -> RollbackAction {
        var admitted = AdmittedTarget()
        (admitted.name, admitted.uid) = ("p", "u1")
        (admitted.before, admitted.after) = (SpecDigest.of(pool(2)), SpecDigest.of(pool(6)))
        admitted.earlier = EarlierValues(spec: ["replicas": 2], digest: SpecDigest.of(pool(2)))
        edit(&admitted)
        let now = Timestamp(seconds: 1_800_000_000)
        var step = StepStatus(name: "c")
        step.startedAt = now + .seconds(-age)
        return RollbackMachine.action(
            admitted, step: step, timeout: .minutes(10), live: live, isMarked: marked, now: now)
    }

    @Test("the earlier values are written once, then the target becomes ready")
    func course() {
        #expect(action(live(6)) == .restore)
        #expect(action(live(2, admitted: 6), marked: true) == .wait("2 nodes are missing"))
        #expect(action(live(2, isReady: false)) == .wait("2 nodes are missing"))
        #expect(action(live(2)) == .done)
        // The task wrote the change, and the pool had not adopted it.
        #expect(action(live(6, admitted: 2)) == .restore)
    }

    @Test("what somebody else did since stays")
    func changedSince() {
        #expect(action(live(4)) == .keep("GPUNodePool p has since been changed"))
        #expect(action(nil) == .keep("GPUNodePool p has since been deleted"))
        #expect(action(live(6, uid: "u2")) == .keep("GPUNodePool p was deleted and recreated"))
        #expect(action(live(4), { ($0.uid, $0.earlier) = (nil, nil) }) == .keep("GPUNodePool p has since been changed"))
    }

    @Test("an object that the task created is deleted, and a deleted one cannot come back")
    func existence() {
        let isCreated: (inout AdmittedTarget) -> Void = { ($0.uid, $0.earlier) = (nil, nil) }
        #expect(action(live(6), isCreated) == .delete)
        #expect(action(live(6, isBeingDeleted: true), isCreated) == .wait("it is being deleted"))
        #expect(action(nil, isCreated) == .done)
        let isDeleted: (inout AdmittedTarget) -> Void = { $0.operation = .delete }
        #expect(
            action(nil, isDeleted) == .keep("GPUNodePool p was deleted, which cannot be rolled back; recreate it"))
        #expect(action(live(2), isDeleted) == .done)
    }

    @Test("a target that does not become ready in time is reported")
    func timeout() {
        #expect(
            action(live(2, isReady: false), age: 600)
                == .keep(
                    "GPUNodePool p was restored to its previous values, but was not ready within 10m: 2 nodes are missing"
                ))
    }

    @Test("a step of 0.4.0 is rolled back, although its digests include the variable of a reloader")
    func earlierDigests() throws {
        func spec(_ image: JSONValue, reloaded: Bool = true) -> JSONValue {
            var container: JSONValue = ["name": "web", "image": image]
            if reloaded { container["env"] = [["name": "STAKATER_APP_CONFIGMAP", "value": "1"]] }
            return ["template": ["spec": ["containers": [container]]]]
        }
        var admitted = AdmittedTarget()
        (admitted.kind, admitted.name, admitted.uid) = (TargetKind(group: "apps", name: "Deployment"), "web", "u")
        let fields = try #require(spec("web:2", reloaded: false).objectValue)
        (admitted.spec, admitted.after) = (fields, ContentDigest.sha256(spec("web:2")))
        admitted.earlier = EarlierValues(of: fields, in: spec("web:1"), digest: ContentDigest.sha256(spec("web:1")))
        func action(_ image: JSONValue) throws -> RollbackAction {
            let object: JSONValue = ["metadata": ["name": "web", "uid": "u"], "spec": spec(image)]
            return RollbackMachine.action(
                admitted, step: StepStatus(), timeout: .minutes(10),
                live: try GuardedSnapshot(object: object, admitted.kind, fields: fields), isMarked: false,
                now: Timestamp(seconds: 0))
        }
        #expect(try action("web:2") == .restore)
        #expect(try action("web:3") == .keep("Deployment web has since been changed"))
    }

    @Test("the earlier values are those of the changed fields, and missing fields stay missing")
    func values() throws {
        let spec: JSONValue = ["replicas": 2, "labels": ["a": "1", "b": "2"], "zones": ["x"], "region": "eu"]
        let change: JSONObject = [
            "replicas": 6, "labels": ["a": "9", "c": "3"], "zones": ["y"], "ceiling": 9, "taint": ["k": "v"],
        ]
        let earlier = try #require(EarlierValues(of: change, in: spec, digest: "d"))
        #expect(earlier.spec == ["replicas": 2, "labels": ["a": "1"], "zones": ["x"]])
        #expect(
            EarlierValues(of: ["text": "x"], in: ["text": .string(String(repeating: "a", count: 20_000))], digest: "d")
                == nil)
    }
}
