import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import Controllers

@Suite("Schedules: the controller", .timeLimit(.minutes(10)))
struct ScheduleScenarioTests {
    private func schedule(_ edit: (inout ScheduledTaskSpec) -> Void = { _ in }) -> ScheduledTask {
        var spec = ScheduledTaskSpec()
        spec.schedule = "0 * * * *"
        spec.taskTemplate.spec =
            AgentTask.make(
                "x", in: Scenario.namespace, agent: "devops-assistant", changes: [.scale("h100", to: 3)]
            ).spec
        edit(&spec)
        return ScheduledTask(
            metadata: ObjectMeta(
                name: "hourly", namespace: Scenario.namespace,
                annotations: [InterlockKey.changedBy: "alice", InterlockKey.changedByGroups: "platform"]), spec: spec)
    }

    private func tasks(_ objects: ObjectScenario) async throws -> [AgentTask] {
        try await objects.cluster.access.list(AgentTask.kind, in: Scenario.namespace, labelled: nil)
            .map { try AgentTask(json: $0) }.sorted { $0.metadata.name < $1.metadata.name }
    }

    @Test("a task is created each hour for the user who last changed the schedule, and old ones go")
    func creates() async throws {
        try await ObjectScenario.run { objects in
            try await objects.cluster.apply(schedule { $0.successfulTasksHistoryLimit = 1 })
            for run in 1...3 {
                try await objects.clock.advance(by: .seconds(3_600))
                let status = try await objects.cluster.expect(
                    ScheduledTask.self, objects.scenario.key("hourly"), to: "have a successful task"
                ) { [clock = objects.clock] in
                    $0.status.active.isEmpty
                        && ($0.status.lastSuccessfulTime.map { clock.time - $0 < .seconds(3_000) } ?? false)
                }
                #expect(status.status.lastScheduleTime != nil, "run \(run)")
            }
            let tasks = try await tasks(objects)
            #expect(tasks.count <= 2)
            #expect(tasks.last?.metadata.annotations[InterlockKey.requestedBy] == "alice")
            #expect(tasks.last?.metadata.annotations[InterlockKey.requestedByGroups] == "platform")
            #expect(tasks.last?.metadata.ownerReferences.first?.kind == "ScheduledTask")
        }
    }

    @Test("a schedule that cannot be read says what to write")
    func invalid() async throws {
        try await ObjectScenario.run { objects in
            try await objects.cluster.apply(schedule { $0.schedule = "0 30 * * *" })
            let object = try await objects.cluster.expectReason(
                "Invalid", of: ScheduledTask.self, objects.scenario.key("hourly"))
            #expect(object.status.message?.hasPrefix("spec.schedule: ") == true)
        }
    }

    @Test("a schedule whose agent does not exist says so at once, until the agent is there")
    func missingAgent() async throws {
        try await ObjectScenario.run { objects in
            let key = objects.scenario.key("hourly")
            try await objects.cluster.apply(schedule { $0.taskTemplate.spec.agent = "night" })
            let object = try await objects.cluster.expectReason("Denied", of: ScheduledTask.self, key)
            #expect(object.status.message?.hasPrefix("its tasks will be denied: AgentConfig night does not") == true)
            try await objects.cluster.apply(agent(users: ["alice"]))
            try await objects.cluster.expectReason("Scheduled", of: ScheduledTask.self, key)
        }
    }

    private func agent(users: [String]) -> AgentConfig {
        var config = AgentConfig.make("night", in: Scenario.namespace)
        config.spec.users = users
        return config
    }

    @Test("a schedule says at once that its agent refuses its requester")
    func refusedRequester() async throws {
        try await ObjectScenario.run { objects in
            try await objects.cluster.apply(agent(users: ["agent-bot"]))
            try await objects.cluster.expectReason("Delivered", of: AgentConfig.self, objects.scenario.key("night"))
            try await objects.cluster.apply(schedule { $0.taskTemplate.spec.agent = "night" })
            let object = try await objects.cluster.expectReason(
                "Denied", of: ScheduledTask.self, objects.scenario.key("hourly"))
            #expect(object.status.message?.hasSuffix("spec.users of its AgentConfig allows only agent-bot") == true)
            #expect(object.status.nextScheduleTime != nil)
        }
    }

    @Test("a size that a policy never allows is reported, and a step that is too large today is not")
    func bounds() async throws {
        try await ObjectScenario.run { objects in
            let key = objects.scenario.key("hourly")
            try await objects.scenario.policy {
                $0.bounds = PolicyBounds()
                $0.bounds?.maxNodesPerPool = 8
                $0.bounds?.maxScaleStep = 1
            }
            try await objects.cluster.apply(schedule { $0.taskTemplate.spec.changes = [.scale("h100", to: 9)] })
            let object = try await objects.cluster.expectReason("Denied", of: ScheduledTask.self, key)
            #expect(object.status.message?.contains("more than the 8 of maxNodesPerPool") == true)
            #expect(object.status.message?.contains("maxScaleStep") == false)
            try await objects.cluster.apply(schedule { $0.taskTemplate.spec.changes = [.scale("h100", to: 8)] })
            try await objects.cluster.expectReason("Scheduled", of: ScheduledTask.self, key)
        }
    }

    /// A schedule that is due once within the test, and the time at which it is.
    private func once(
        _ objects: ObjectScenario, _ edit: (inout ScheduledTaskSpec) -> Void = { _ in }
    ) async throws -> Timestamp {
        let hour = objects.clock.time.microseconds / 3_600_000_000 + 3
        try await objects.cluster.apply(
            schedule {
                $0.schedule = "0 \(hour % 24) * * *"
                edit(&$0)
            })
        try await objects.cluster.expectReason("Scheduled", of: ScheduledTask.self, objects.scenario.key("hourly"))
        return Timestamp(seconds: hour * 3_600)
    }

    @Test("without any history, a task stays until its lease has ended")
    func lease() async throws {
        try await ObjectScenario.run { objects in
            let due = try await once(objects) {
                $0.successfulTasksHistoryLimit = 0
                $0.taskTemplate.spec.lease = .hours(9)
            }
            try await objects.clock.advance(by: .seconds(3 * 3_600))
            _ = try await objects.cluster.expect(ScheduledTask.self, objects.scenario.key("hourly"), to: "succeed") {
                $0.status.lastSuccessfulTime != nil
            }
            #expect(try await tasks(objects).count == 1)
            #expect(try await objects.scenario.admittedReplicas() == 3)
            try await objects.clock.advance(by: .seconds(10 * 3_600))
            let key = objects.scenario.key(ScheduleMachine.name(of: "hourly", at: due))
            _ = try await objects.cluster.expectObject(AgentTask.kind, key, to: "be deleted") { $0 == nil }
        }
    }

    @Test("another task with the name of the next one does not count as created")
    func stranger() async throws {
        try await ObjectScenario.run { objects in
            let name = ScheduleMachine.name(of: "hourly", at: try await once(objects))
            try await objects.scenario.submit([.scale("h100", to: 2)], as: name)
            try await objects.clock.advance(by: .seconds(3 * 3_600))
            let object = try await objects.cluster.expectReason(
                "Refused", of: ScheduledTask.self, objects.scenario.key("hourly"))
            #expect(object.status.message?.contains("\(name) exists and does not belong to this schedule") == true)
            #expect(object.status.lastScheduleTime == nil)
        }
    }
}
