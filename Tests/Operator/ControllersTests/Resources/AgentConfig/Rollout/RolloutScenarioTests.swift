import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Rollout of an agent, with a controller")
struct RolloutScenarioTests {
    private static func change(_ prompt: String, failureLimit: Int = 0) -> JSONValue {
        [
            "spec": [
                "prompt": ["text": .string(prompt)],
                "rollout": [
                    "steps": [["setWeight": 20], ["pause": [:]]],
                    "analysis": [
                        "failureLimit": .integer(Int64(failureLimit)),
                        "metrics": [
                            ["name": "errors", "max": "0.01", "prometheus": ["query": "errors{revision='$revision'}"]]
                        ],
                    ],
                ],
            ]
        ]
    }

    private func pointer(_ checks: CheckScenario, _ agent: ObjectKey) async throws -> JSONValue? {
        let key = ObjectKey(namespace: agent.namespace, name: "\(agent.name)-agent")
        return try await checks.cluster.access.get(ResourceReference(kind: .configMap, key: key))?["data"]
    }

    @Test("a metric outside its limits takes the revision back, and only a person begins it again")
    func metric() async throws {
        try await CheckScenario.run { checks in
            let (cluster, agent) = (checks.cluster, checks.scenario.key(checks.scenario.agent))
            let first = try await pointer(checks, agent)?["stable"]
            checks.prometheus.answer(.value("0"))
            try await cluster.edit(AgentConfig.self, agent, Self.change("Be careful."))
            let paused = try await cluster.expectReason("RolloutPaused", of: AgentConfig.self, agent)
            #expect(
                paused.status.rollout?.announced?.weight == 20 && paused.status.rollout?.serving.contains("%") == false)
            let canary = try await pointer(checks, agent)
            #expect(canary?["stable"] == first && canary?["weight"] == "20")
            checks.prometheus.answer(.value("0.5"))
            try await checks.clock.advance(by: .seconds(200))
            let back = try await cluster.expectReason("RolledBack", of: AgentConfig.self, agent)
            #expect(back.status.message?.contains("errors: 0.5 is above 0.01") == true)
            #expect(try await pointer(checks, agent)?["stable"] == first)
            #expect(try await pointer(checks, agent)?["weight"] == "0")
            #expect(checks.prometheus.questions.contains { $0.query.contains(back.status.revision ?? "?") })

            checks.prometheus.answer(.value("0"))
            try await command(.retry, cluster, agent)
            try await cluster.expectReason("RolloutPaused", of: AgentConfig.self, agent)
            try await cluster.expect(AgentConfig.self, agent, to: "be measured") {
                $0.status.rollout?.metrics.first?.phase == .pending || $0.status.rollout?.metrics.isEmpty == true
            }
            try await checks.clock.advance(by: .seconds(300))
            try await cluster.expect(AgentConfig.self, agent, to: "pass") {
                $0.status.rollout?.metrics.first?.phase == .passing
            }
            try await command(.promote, cluster, agent)
            try await cluster.expectReason("Delivered", of: AgentConfig.self, agent)
            #expect(try await pointer(checks, agent)?["stable"]?.stringValue == back.status.revision)

            try await command(.rollback, cluster, agent)
            try await cluster.expectReason("RolledBack", of: AgentConfig.self, agent)
            #expect(try await pointer(checks, agent)?["stable"] == first)
        }
    }

    private func command(_ verb: RolloutCommand.Verb, _ cluster: TestCluster, _ agent: ObjectKey) async throws {
        let revision = try await cluster.read(AgentConfig.self, agent)?.status.rollout?.revision ?? ""
        let command = RolloutCommand(verb, revision: revision, at: Timestamp(seconds: 1_800_000_000))
        try await cluster.edit(
            AgentConfig.self, agent, ["metadata": ["annotations": [InterlockKey.rollout: .string(command.text)]]])
    }

    @Test("without data, a rollout neither continues nor ends")
    func noData() async throws {
        try await CheckScenario.run { checks in
            let agent = checks.scenario.key(checks.scenario.agent)
            checks.prometheus.answer(.empty)
            try await checks.cluster.edit(AgentConfig.self, agent, Self.change("Be careful."))
            try await checks.cluster.expectReason("RolloutPaused", of: AgentConfig.self, agent)
            try await checks.clock.advance(by: .seconds(200))
            try await checks.cluster.expect(AgentConfig.self, agent, to: "have no data") {
                $0.status.rollout?.metrics.first?.phase == .unknown
            }
            try await command(.promote, checks.cluster, agent)
            let held = try await checks.cluster.expect(AgentConfig.self, agent, to: "wait for data") {
                $0.status.rollout?.message?.hasPrefix("waiting for errors") == true
            }
            #expect(held.status.rollout?.phase == .progressing)
        }
    }

    @Test("dangerous features are off while the agent is halted")
    func flags() async throws {
        try await CheckScenario.run { checks in
            let (cluster, agent) = (checks.cluster, checks.scenario.key(checks.scenario.agent))
            try await cluster.edit(
                AgentConfig.self, agent,
                ["spec": ["flags": [["name": "shell", "dangerous": true], ["name": "search", "percentage": 25]]]])
            func expect(_ lines: String) async throws {
                let key = ObjectKey(namespace: agent.namespace, name: "\(agent.name)-agent")
                _ = try await cluster.expectObject(.configMap, key, to: "have the flags \(lines)") {
                    $0?[path: "data", "flags"]?.stringValue == lines
                }
            }
            try await expect("shell 100 -\nsearch 25 -")
            let changes = try await cluster.read(AgentConfig.self, agent)?.status.flags
            #expect(changes?.map(\.setting) == ["25% of sessions", "100% of sessions, dangerous"])
            try await cluster.expectEvent("FlagChanged", about: AgentConfig.self, agent)
            try await checks.scenario.policy({ $0.halt = true })
            try await expect("shell 0 -\nsearch 25 -")
            try await checks.scenario.policy { $0.halt = false }
            try await expect("shell 100 -\nsearch 25 -")
        }
    }
}
