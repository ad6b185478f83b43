import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Jobs as steps: the controller", .timeLimit(.minutes(10)))
struct JobScenarioTests {
    static func job(_ edit: (inout TaskChange) -> Void = { _ in }) -> TaskChange {
        .apply(
            .job, "evaluate",
            [
                "activeDeadlineSeconds": 3_600,
                "template": [
                    "spec": [
                        "containers": [
                            [
                                "name": "main", "image": "example.com/eval@sha256:1",
                                "resources": ["limits": ["nvidia.com/gpu": 4]],
                            ]
                        ]
                    ]
                ],
            ], name: "evaluate"
        ) {
            $0.operation = .run
            $0.pool = "h100"
            edit(&$0)
        }
    }

    /// Plays the Job controller of Kubernetes.
    static func end(_ objects: ObjectScenario, _ condition: String, exitCode: Int, _ message: String) async throws {
        let job = try await objects.cluster.expectAny(.job, "a Job") { $0[path: "status", "conditions"] == nil }
        let name = try #require(job[path: "metadata", "name"]?.stringValue)
        let start = objects.clock.time
        try await objects.write(
            .pod, name + "-1",
            [
                "spec": ["containers": [["name": "main", "image": "x"]]],
                "status": [
                    "containerStatuses": [
                        [
                            "name": "main", "image": "x", "imageID": "", "ready": false, "restartCount": 0,
                            "state": [
                                "terminated": [
                                    "exitCode": exitCode.json, "message": .string(message), "finishedAt": start.json,
                                ]
                            ],
                        ]
                    ]
                ],
            ])
        _ = try await objects.cluster.access.merge(
            objects.reference(.pod, name + "-1"),
            ["metadata": ["labels": ["batch.kubernetes.io/job-name": .string(name)]]], into: .object)
        var status: JSONObject = [
            "startTime": start.json,
            "conditions": [
                [
                    "type": .string(condition), "status": "True", "reason": "r", "message": "m",
                    "lastTransitionTime": (start + .seconds(1_800)).json,
                ]
            ],
        ]
        if condition == "Complete" { status["completionTime"] = (start + .seconds(1_800)).json }
        _ = try await objects.cluster.access.merge(
            objects.reference(.job, name), ["status": .object(status)], into: .status)
    }

    @Test("a Job gets the step's id, and its exit, its message and its cost stand in the task")
    func completes() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job)
            let key = try await objects.scenario.submit([Self.job()])
            let job = try await objects.cluster.expectAny(.job, "the Job") { _ in true }
            let pod = job[path: "spec", "template", "spec"]
            let uid = try #require(try await objects.cluster.read(AgentTask.self, key)?.metadata.uid)
            #expect(
                pod?["containers"]?[0]?["env"] == [["name": "INTERLOCK_STEP_ID", "value": .string("\(uid)/evaluate")]])
            #expect(pod?["restartPolicy"] == "Never")
            #expect(job[path: "spec", "backoffLimit"] == 0)
            #expect(job[path: "metadata", "ownerReferences"]?[0]?["uid"]?.stringValue == uid)
            try await Self.end(objects, "Complete", exitCode: 0, "accuracy 0.93")
            let task = try await objects.cluster.expectPhase(.succeeded, of: key)
            let result = task.status.steps.first?.job
            #expect(result?.exitCode == 0)
            #expect(result?.message == "accuracy 0.93")
            // 4 GPUs of 10 USD for half an hour.
            #expect(result?.cost?.description == "20")
            #expect(result?.currency == "USD")
            #expect(task.status.plan?.changes.first?.effect == "runs with 4 GPUs for at most 1h, at most 40.00 USD")
        }
    }

    @Test("a Job that fails as a check rolls the change back")
    func failsAsCheck() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job)
            var (check, content) = (Verification(), JobCheck())
            content.spec = Self.job().spec ?? [:]
            (check.name, check.job) = ("smoke", content)
            let key = try await objects.scenario.submit([.scale("h100", to: 3)]) { [check] in
                $0.spec.verify = [check]
                $0.spec.onFailure = .rollback
            }
            try await Self.end(objects, "Failed", exitCode: 7, "assertion failed")
            let task = try await objects.cluster.expectPhase(.rolledBack, of: key)
            #expect(task.status.message?.contains("Job smoke failed: m; exit code 7: assertion failed") == true)
            #expect(try await objects.scenario.admittedReplicas() == 2)
        }
    }

    @Test("an image that cannot be pulled proves nothing, so the change stays, and the Job goes")
    func imageIsMissing() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job)
            let key = try await objects.scenario.submit([
                .scale("h100", to: 3), Self.job { $0.timeout = .hours(5) },
            ]) { $0.spec.onFailure = .rollback }
            let job = try await objects.cluster.expectAny(.job, "the Job") { _ in true }
            // The time limit begins with this record, which follows the Job.
            try await objects.cluster.expect(AgentTask.self, key, to: "have started the Job") {
                $0.status.steps.last?.startedAt != nil
            }
            try await objects.clock.advance(by: .seconds(18_001))
            let task = try await objects.cluster.expectPhase(.failed, of: key)
            #expect(
                task.status.message?.contains(
                    "had no result within 5h, so the changes remain in place until a user intervenes")
                    == true)
            #expect(try await objects.scenario.admittedReplicas() == 3)
            let name = try #require(job[path: "metadata", "name"]?.stringValue)
            #expect(try await objects.read(.job, name) == nil)
        }
    }

    @Test("training capacity on demand: nodes come, the Job runs, the nodes go")
    func lease() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.job)
            let key = try await objects.scenario.submit([.scale("h100", to: 5), Self.job()]) {
                $0.spec.lease = .hours(6)
            }
            _ = try await objects.cluster.expectAny(.job, "the Job") { _ in true }
            #expect(try await objects.scenario.admittedReplicas() == 5)
            try await Self.end(objects, "Complete", exitCode: 0, "")
            try await objects.cluster.expectPhase(.succeeded, of: key)
            try await objects.cluster.expectApplied(2, to: objects.scenario.pool)
        }
    }

    static let instants: [(Int, FaultyAccess.Moment)] = (1...8).flatMap { [($0, .before), ($0, .after)] }

    @Test("after a crash at any write, the Job still runs only once", arguments: instants)
    func runsOnce(write: Int, moment: FaultyAccess.Moment) async throws {
        try await Scenario.withCluster { scenario in
            let objects = ObjectScenario(scenario: scenario, clock: LeapingClock(factor: 20))
            try await objects.withController {
                try await scenario.setUp()
                try await objects.open(.job)
            }
            let key = try await scenario.submit([Self.job()])
            let crash = CrashPoint(at: write, moment, of: objects.cluster.controller.access)
            try await objects.withController(access: crash.access) {
                await crash.orEnd { _ = try? await objects.cluster.expectPhase(.succeeded, of: key) }
            }
            try await objects.withController {
                try await Self.end(objects, "Complete", exitCode: 0, "")
                try await objects.cluster.expectPhase(.succeeded, of: key)
            }
            let jobs = try await objects.cluster.access.list(.job, in: Scenario.namespace, labelled: nil)
            #expect(jobs.count == 1)
        }
    }
}
