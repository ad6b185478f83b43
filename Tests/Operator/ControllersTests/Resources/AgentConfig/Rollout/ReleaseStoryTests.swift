import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Seeds
import Testing

/// A rollout from 5 to 100 %, with a real Prometheus, sessions that ask all the time, and a crash at each step.
@Suite("A release of an agent")
struct ReleaseStoryTests {
    private struct Session {
        let id: String
        let started: String
        let revision: String
    }

    private static let agent = ObjectKey(namespace: Scenario.namespace, name: "shop-assistant")
    private static let weights = [5, 25, 50, 80]

    private static func config(_ prompt: String) -> AgentConfig {
        AgentConfig.make(agent.name, in: agent.namespace) { agent in
            agent.spec.riskClass = .advisory
            agent.spec.prompt = AgentPrompt()
            agent.spec.prompt?.text = prompt
            var (rollout, analysis, metric) = (AgentRollout(), RolloutAnalysis(), RolloutMetric())
            rollout.steps = weights.flatMap { [.weight($0), .pause(.minutes(10))] }
            (metric.name, metric.max) = ("errors", FixedDecimal(millionths: 50_000))
            metric.prometheus.query = "max_over_time(agent_errors{revision='$revision'}[1m])"
            analysis.metrics = [metric]
            rollout.analysis = analysis
            agent.spec.rollout = rollout
        }
    }

    private static func revision(_ config: AgentConfig) -> String {
        AgentDelivery(agent: agent, uid: "", admitted: config.spec).revisionKey.name
    }

    @Test("every session keeps its revision, the shares are as wanted, and a bad metric takes the next revision back")
    func story() async throws {
        var random = SeededGenerator()
        print("ReleaseStoryTests seed \(random.seed)")
        let crashes = Self.weights.map { _ in Int.random(in: 1...3, using: &random) }
        let clock = LeapingClock()
        let begin = clock.time.microseconds / 1_000_000
        let (good, bad) = (Self.config("Be kind."), Self.config("Be quick."))
        let goodRevision = Self.revision(good)
        // The third revision gets worse after its first 20 minutes.
        let history = [(goodRevision, 300), (Self.revision(bad), 90)].map { name, minutes in
            (0..<300).map { minute in
                "agent_errors{revision=\"\(name)\"} \(minute < minutes ? 0.01 : 0.9) \(begin + Int64(minute) * 60)"
            }.joined(separator: "\n")
        }
        try await PrometheusServer.with(history: "# TYPE agent_errors gauge\n" + history.joined(separator: "\n")) {
            server in
            try await Scenario.withCluster { scenario in
                let release = Release(scenario: scenario, clock: clock, url: server.url)
                try await release.run { try await release.setUp(Self.config("First.")) }
                try await scenario.cluster.apply(good)
                var sessions: [Session] = []
                for (weight, write) in zip(Self.weights, crashes) {
                    try await release.survive(write, until: weight)
                    try await clock.advance(by: .seconds(121))
                    let pointer = try await release.pointer()
                    Self.check(sessions, pointer)
                    let started = clock.time.description
                    let added = (0..<10_000).map { number in
                        let id = "s\(weight)-\(number)"
                        return Session(
                            id: id, started: started, revision: pointer.revision(ofSession: id, started: started))
                    }
                    let share = added.count { $0.revision == goodRevision }
                    #expect(abs(share - weight * 100) <= 100, "\(share) of 10000 sessions at \(weight)%")
                    sessions += added
                    try await clock.advance(by: .seconds(700))
                }
                try await release.run {
                    try await scenario.cluster.expectReason("Delivered", of: AgentConfig.self, Self.agent)
                }
                Self.check(sessions, try await release.pointer())

                try await scenario.cluster.apply(bad)
                try await release.survive(1, until: 5)
                try await clock.advance(by: .seconds(begin + 5_460 - clock.time.microseconds / 1_000_000))
                try await release.run {
                    let back = try await scenario.cluster.expectReason("RolledBack", of: AgentConfig.self, Self.agent)
                    let rollout = try #require(back.status.rollout)
                    #expect(rollout.metrics.first?.measuredAt == rollout.shares.last?.from, "in the same reconcile")
                }
                let pointer = try await release.pointer()
                Self.check(sessions, pointer)
                let now = clock.time.description
                #expect(
                    (0..<10_000).allSatisfy {
                        pointer.revision(ofSession: "\($0)", started: now) == goodRevision
                    })
            }
        }
    }

    private static func check(_ sessions: [Session], _ pointer: AgentPointer) {
        let moved = sessions.count { pointer.revision(ofSession: $0.id, started: $0.started) != $0.revision }
        #expect(moved == 0, "\(moved) of \(sessions.count) sessions changed their revision")
    }

    private struct Release: Sendable {
        let scenario: Scenario
        let clock: LeapingClock
        let url: String

        func run(_ access: (any ClusterClient)? = nil, _ body: @Sendable () async throws -> Void) async throws {
            var configuration = InterlockController.Configuration(
                trustsUnverifiedApprovals: true, staleAfter: .seconds(100_000_000))
            configuration.prometheus = PrometheusAccess(url: url)
            try await scenario.cluster.withController(
                access: access, configuration: configuration, clock: clock, now: { [clock] in clock.time }, body)
        }

        func setUp(_ config: AgentConfig) async throws {
            try await scenario.cluster.createNamespace(Scenario.namespace)
            try await scenario.cluster.apply(config)
            try await scenario.cluster.expectReason("Delivered", of: AgentConfig.self, config.key)
        }

        /// Lets one controller crash at a write, and the next one continue until new sessions have this share.
        func survive(_ write: Int, until weight: Int) async throws {
            @Sendable func step() async throws {
                try await scenario.cluster.expect(AgentConfig.self, ReleaseStoryTests.agent, to: "be at \(weight)%") {
                    $0.status.rollout?.shares.last?.weight == weight
                }
                let key = ObjectKey(namespace: ReleaseStoryTests.agent.namespace, name: "shop-assistant-agent")
                _ = try await scenario.cluster.expectObject(.configMap, key, to: "be at \(weight)%") {
                    $0?[path: "data", "weight"]?.stringValue == "\(weight)"
                }
            }
            let crash = CrashPoint(at: write, .before, of: scenario.cluster.controller.access)
            try await run(crash.access) { await crash.orEnd { try? await step() } }
            try await run(nil, step)
        }

        func pointer() async throws -> AgentPointer {
            let key = ObjectKey(namespace: ReleaseStoryTests.agent.namespace, name: "shop-assistant-agent")
            let map = try await scenario.cluster.access.get(ResourceReference(kind: .configMap, key: key))
            return AgentPointer(
                (map?["data"]?.objectValue ?? [:]).reduce(into: [:]) { $0[$1.key] = $1.value.stringValue })
        }
    }
}
