import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("A Job is judged as it is stored, and lives as long as it costs", .timeLimit(.minutes(10)))
struct JobLifeTests {
    private func jobs(_ objects: ObjectScenario) async throws -> [String] {
        try await objects.cluster.access.list(.job, in: Scenario.namespace, labelled: nil)
            .compactMap { $0[path: "metadata", "name"]?.stringValue }
    }

    /// Returns the name of the Job when the task waits for it.
    private func running(_ objects: ObjectScenario, _ key: ObjectKey, generation: Int) async throws -> String {
        let task = try await objects.cluster.expect(AgentTask.self, key, to: "wait for its Job") {
            $0.status.observedGeneration == generation && $0.status.phase == .applying
                && $0.status.steps.last?.phase == .waiting && $0.status.steps.last?.job != nil
        }
        return try #require(task.status.steps.last?.job?.name)
    }

    @Test(
        "what the API server would refuse, or turn into another service account, is denied",
        arguments: [
            (["hostpid": true], "hostpid"), (["serviceAccountName": "", "serviceAccount": "deployer"], "deployer"),
        ] as [(JSONValue, String)])
    func stored(pod: JSONValue, word: String) async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job)
            let key = try await objects.scenario.submit([
                JobScenarioTests.job {
                    $0.spec = JSONValue.object($0.spec ?? [:]).merging(patch: ["template": ["spec": pod]]).objectValue
                }
            ])
            #expect(try await objects.cluster.expectPhase(.denied, of: key).status.message?.contains(word) == true)
            #expect(try await jobs(objects) == [])
        }
    }

    @Test("a task that is suspended and resumed follows its first Job")
    func suspension() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job)
            let key = try await objects.scenario.submit([JobScenarioTests.job()])
            let name = try await running(objects, key, generation: 1)
            try await objects.cluster.edit(AgentTask.self, key, ["spec": ["suspend": true]])
            #expect(try await objects.cluster.expectPhase(.suspended, of: key).status.message?.contains(name) == true)
            try await objects.cluster.edit(AgentTask.self, key, ["spec": ["suspend": false]])
            #expect(try await running(objects, key, generation: 3) == name)
            try await JobScenarioTests.end(objects, "Complete", exitCode: 0, "")
            #expect(try await objects.cluster.expectPhase(.succeeded, of: key).status.steps.last?.job?.cost != nil)
            #expect(try await jobs(objects) == [name])
        }
    }

    @Test("after an edit, the second Job waits until the first and its pod are gone")
    func edit() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job)
            let key = try await objects.scenario.submit([JobScenarioTests.job()])
            let first = try await running(objects, key, generation: 1)
            let uid = try #require(try await objects.read(.job, first)?[path: "metadata", "uid"])
            try await objects.write(.pod, "slow", ["spec": ["containers": [["name": "main", "image": "x"]]]])
            let pod = objects.reference(.pod, "slow")
            let metadata: JSONValue = [
                "labels": ["batch.kubernetes.io/job-name": .string(first)], "finalizers": ["example.com/grace"],
                "ownerReferences": [["apiVersion": "batch/v1", "kind": "Job", "name": .string(first), "uid": uid]],
            ]
            _ = try await objects.cluster.access.merge(pod, ["metadata": metadata], into: .object)
            let edited = JobScenarioTests.job { $0.spec?["activeDeadlineSeconds"] = 7_200 }
            try await objects.cluster.edit(AgentTask.self, key, ["spec": ["changes": [edited.json]]])
            try await objects.cluster.expect(AgentTask.self, key, to: "wait for the first Job") {
                $0.status.message == "held: Job \(first) from an earlier run has not finished yet"
            }
            #expect(try await jobs(objects) == [])
            _ = try await objects.cluster.access.merge(pod, ["metadata": ["finalizers": .null]], into: .object)
            let second = try await running(objects, key, generation: 2)
            #expect(try await jobs(objects) == [second] && second != first)
        }
    }

    @Test("a Job whose deadline passed before it had a node proves nothing and costs nothing")
    func neverStarted() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job)
            let key = try await objects.scenario.submit([.scale("h100", to: 3), JobScenarioTests.job()]) {
                $0.spec.onFailure = .rollback
            }
            let name = try await running(objects, key, generation: 1)
            let now = objects.clock.time
            let failure: JSONValue = [
                "type": "Failed", "status": "True", "reason": "DeadlineExceeded", "message": "too long",
                "lastTransitionTime": (now + .seconds(3_600)).json,
            ]
            _ = try await objects.cluster.access.merge(
                objects.reference(.job, name), ["status": ["startTime": now.json, "conditions": [failure]]],
                into: .status)
            let task = try await objects.cluster.expectPhase(.failed, of: key)
            #expect(task.status.message?.contains("it never started") == true)
            #expect(task.status.steps.last?.job?.cost == nil && task.status.rollback == nil)
        }
    }

    @Test("a halt holds the deletions of a rollback and of a Job that is not needed any more")
    func halt() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job, .configMap)
            let key = try await objects.scenario.submit([
                ObjectScenario.change(.configMap, "switches", ["fast": "yes"]), JobScenarioTests.job(),
            ]) { ($0.spec.onFailure, $0.spec.deadline) = (.rollback, .hours(1)) }
            let name = try await running(objects, key, generation: 1)
            try await objects.open(.job, .configMap) { $0.halt = true }
            try await objects.clock.advance(by: .seconds(3_601))
            let held = try await objects.cluster.expect(AgentTask.self, key, to: "have a rollback that is held") {
                $0.status.phase == .rollingBack && $0.status.message?.contains("held: ") == true
            }
            #expect(held.status.endingJobs == [name])
            #expect(try await objects.read(.configMap, "switches") != nil)
            #expect(try await jobs(objects) == [name])
            try await objects.open(.job, .configMap)
            try await objects.cluster.expect(AgentTask.self, key, to: "have deleted both") {
                $0.status.phase == .rolledBack && $0.status.endingJobs.isEmpty
            }
            #expect(try await objects.read(.configMap, "switches") == nil)
            #expect(try await jobs(objects) == [])
        }
    }

    @Test("the result of a Job is that of its program, not of a sidecar that ends later")
    func sidecar() {
        func ended(_ name: String, _ code: Int, at second: Int) -> JSONValue {
            let state: JSONValue = ["exitCode": code.json, "finishedAt": .string("2026-12-01T10:00:0\(second)Z")]
            return ["name": .string(name), "state": ["terminated": state]]
        }
        let pod: JSONValue = [
            "spec": ["initContainers": [["name": "proxy", "restartPolicy": "Always"]]],
            "status": [
                "initContainerStatuses": [ended("proxy", 143, at: 9)],
                "containerStatuses": [ended("main", 3, at: 1), ended("upload", 0, at: 5)],
            ],
        ]
        #expect(JobMachine.result(of: [:], [pod], JobResult()).exitCode == 3)
    }

    @Test("a new session keeps the calls that were reported")
    func calls() {
        var status = AgentTaskStatus()
        status.calls = ["interlock-0": ReportedCalls()]
        #expect(
            TaskMachine.beginning(after: status, uid: "u", generation: 1, now: Timestamp(seconds: 1)).calls
                == status.calls)
    }
}
