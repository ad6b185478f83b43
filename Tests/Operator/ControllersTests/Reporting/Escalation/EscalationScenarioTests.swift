import DevCluster
import FoundationEssentials
import HTTPServer
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Synchronization
import Testing

@testable import Controllers

@Suite("Escalations from objects to receivers", .timeLimit(.minutes(10)))
struct EscalationScenarioTests {
    private struct Stage {
        var scenario: Scenario
        var receiver: WebhookReceiver
        var folder: MountedFolder

        var cluster: TestCluster { scenario.cluster }

        func configuration(memory: Bool = true) -> InterlockController.Configuration {
            var configuration = InterlockController.Configuration(trustsUnverifiedApprovals: true)
            configuration.escalations = EscalationConfiguration(
                secretFile: "\(folder.path)/secret", folder: folder.path,
                memory: memory ? ObjectKey(namespace: Scenario.namespace, name: "interlock-escalations") : nil)
            return configuration
        }

        /// Every change needs approval, and its message is sent at once.
        func policy(after: DurationString = .seconds(0), _ change: (inout GuardPolicySpec) -> Void = { _ in })
            async throws
        {
            try await scenario.policy { spec in
                spec.approvals = [.make(quorum: 1, when: "true")]
                var target = InterlockAPI.Escalation()
                target.webhook.urlFrom = FileReference(file: "url")
                target.after = after
                spec.escalateTo = target
                change(&spec)
            }
        }
    }

    private func run(
        hangs: Bool = false, _ body: @Sendable (Stage) async throws -> Void
    ) async throws {
        try await WebhookReceiver.run(hangs: hangs) { receiver, url in
            let folder = try MountedFolder()
            try folder.write(receiver.secretLine + "\n", to: "secret")
            try folder.write("\(url)/services/T0/token?x=1\n", to: "url")
            try await Scenario.withCluster { scenario in
                try await body(Stage(scenario: scenario, receiver: receiver, folder: folder))
            }
        }
    }

    @Test("a change that waits for approval sends one signed message with the command to approve it")
    func waiting() async throws {
        try await run { stage in
            try await stage.cluster.withController(configuration: stage.configuration()) {
                try await stage.scenario.setUp()
                try await stage.policy()
                let task = try await stage.scenario.submit([.scale("h100", to: 3)])
                await stage.receiver.wait(for: 1)
                let message = try #require(stage.receiver.messages.first)
                #expect(message.isSigned)
                #expect(message.id == message.body["id"]?.stringValue)
                #expect(message.body["kind"] == "Escalation")
                #expect(message.body["reason"] == "WaitingForApproval")
                #expect(message.body[path: "object", "name"]?.stringValue == task.name)
                #expect(message.body["requester"] == "agent-bot")
                #expect(message.body["agent"]?.stringValue == stage.scenario.agent)
                #expect(
                    message.body["command"]?.stringValue
                        == #"kubectl interlock approve agenttask/task -n checkout-prod -m "why""#)
                #expect(message.path == "/services/T0/token")
                let waiting = try await stage.cluster.read(AgentTask.self, task)
                #expect(message.body["plan"]?.stringValue == waiting?.status.plan?.digest)
                // Other writes to the same object send no new message.
                try await stage.cluster.edit(AgentTask.self, task, ["metadata": ["labels": ["seen": "yes"]]])
                try await stage.scenario.submit([.scale("h100", to: 4)], as: "other")
                await stage.receiver.wait(for: 2)
                #expect(
                    stage.receiver.messages.map { $0.body[path: "object", "name"]?.stringValue } == ["task", "other"])
                let note = try await stage.cluster.expectEvent("Escalated", about: AgentTask.self, task)
                #expect(!note.contains("services"))
                #expect(!note.contains("token"))
            }
        }
    }

    @Test("a lease that cannot end, because the API server answers 429, sends a message and ends when it can")
    func stuck() async throws {
        try await run { stage in
            var configuration = stage.configuration()
            configuration.healthPeriod = .milliseconds(50)
            let fault = Mutex((isThrottling: false, skipped: Duration.zero))
            let access = FaultyAccess(stage.cluster.controller.access) { moment, call in
                guard moment == .before, call.isWrite, fault.withLock({ $0.isThrottling }) else { return }
                throw Status(code: 429, reason: "TooManyRequests", message: "try again later")
            }
            let now = { @Sendable in Timestamp.systemNow() + fault.withLock { $0.skipped } }
            try await stage.cluster.withController(access: access, configuration: configuration, now: now) {
                try await stage.scenario.setUp()
                try await stage.policy { $0.approvals = [.make(quorum: 1, when: "false")] }
                let task = try await stage.scenario.submit([.scale("h100", to: 3)]) { $0.spec.lease = .seconds(3_600) }
                try await stage.cluster.expectPhase(.succeeded, of: task)
                fault.withLock { $0 = (true, .seconds(4_000)) }
                let pool = stage.scenario.key("h100")
                try await stage.cluster.edit(GPUNodePool.self, pool, ["metadata": ["annotations": ["seen": "yes"]]])
                await stage.receiver.wait(for: 1)
                let message = try #require(stage.receiver.messages.first).body
                #expect(message["reason"] == "Stuck" && message[path: "object", "name"] == "h100")
                #expect(message["message"]?.stringValue?.hasPrefix("LimitNotLowered: a lease has expired") == true)
                fault.withLock { $0.isThrottling = false }
                _ = try await stage.cluster.expectObject(GPUNodePool.kind, pool, to: "end its lease") {
                    $0 != nil && $0?[path: "status", "overlays"]?.arrayValue?.isEmpty != false
                }
            }
        }
    }

    @Test("a regression is sent although its AgentConfig was deleted")
    func orphanedRegression() async throws {
        try await run { stage in
            try await stage.cluster.withController(
                configuration: stage.configuration(), clock: ContinuousClock(), now: { .systemNow() },
                using: { controller in
                    try await stage.scenario.setUp()
                    try await stage.policy()
                    var regression = Regression()
                    (regression.namespace, regression.name, regression.at) = (Scenario.namespace, "web", .systemNow())
                    (regression.writes, regression.policies) = (["1"], ["guard"])
                    let autonomy = controller.writes.judge(through: nil).pipeline.autonomy
                    _ = try await autonomy.count(regression, of: stage.scenario.key("deleted"))
                    await stage.receiver.wait(for: 1)
                    #expect(
                        stage.receiver.messages.map { [$0.body["reason"], $0.body["agent"]] } == [
                            ["Regressed", "deleted"]
                        ])
                })
        }
    }

    @Test("the write of what was sent outlasts a shutdown, but not for ever")
    func grace() async {
        await Task {
            withUnsafeCurrentTask { $0?.cancel() }
            #expect(await Waiting.withGrace(.seconds(600)) { !Task.isCancelled })
            #expect(
                await Waiting.withGrace(.zero) { (try? await poll("nothing") { false }) == nil && Task.isCancelled })
        }.value
    }

    @Test("many refused tasks of one requester send one message")
    func refusals() async throws {
        try await run { stage in
            try await stage.cluster.withController(configuration: stage.configuration()) {
                try await stage.scenario.setUp()
                try await stage.policy { spec in
                    spec.autonomy = Autonomy()
                    spec.autonomy?.maxOpenTasks = 1
                }
                try await stage.cluster.expectPhase(.planning, of: stage.scenario.submit([], as: "open"))
                for name in ["one", "two", "three"] {
                    try await stage.cluster.expectPhase(.denied, of: stage.scenario.submit([], as: name))
                }
                // Messages are sent in the order of their reasons, so this one is the last.
                try await stage.policy()
                try await stage.scenario.submit([.scale("h100", to: 3)], as: "last")
                await stage.receiver.wait(for: 2)
                #expect(
                    stage.receiver.messages.map { $0.body[path: "object", "name"]?.stringValue } == ["one", "last"])
            }
        }
    }

    @Test("after a restart, no message is sent again, and new ones are sent")
    func restart() async throws {
        try await run { stage in
            let task = try await stage.cluster.withController(configuration: stage.configuration()) {
                try await stage.scenario.setUp()
                try await stage.policy()
                let task = try await stage.scenario.submit([.scale("h100", to: 3)])
                await stage.receiver.wait(for: 1)
                let memory = stage.scenario.key("interlock-escalations")
                _ = try await stage.cluster.expectObject(.configMap, memory, to: "list the sent messages") {
                    $0?[path: "data", "told"]?.stringValue?.isEmpty == false
                }
                return task
            }
            try await stage.cluster.withController(configuration: stage.configuration()) {
                try await stage.scenario.submit([.scale("h100", to: 4)], as: "other")
                await stage.receiver.wait(for: 2)
                #expect(
                    stage.receiver.messages.map { $0.body[path: "object", "name"]?.stringValue } == [
                        task.name, "other",
                    ])
            }
        }
    }

    @Test("a denial is sent, and a receiver that fails gets it again with the same id")
    func denied() async throws {
        try await run { stage in
            stage.receiver.answerNext([
                HTTPServer.Response(status: 500, body: .bytes(Array("secret words".utf8))),
                HTTPServer.Response(status: 429, headers: ["Retry-After": "1"]),
            ])
            let clock = LeapingClock(factor: 100)
            try await stage.cluster.withController(
                configuration: stage.configuration(), clock: clock, now: { clock.time }
            ) {
                try await stage.scenario.setUp()
                try await stage.policy { spec in
                    var bounds = PolicyBounds()
                    bounds.maxNodesPerPool = 2
                    spec.bounds = bounds
                }
                try await stage.scenario.submit([.scale("h100", to: 3)])
                await stage.receiver.wait(for: 3)
                #expect(Set(stage.receiver.messages.map(\.id)).count == 1)
                #expect(stage.receiver.messages.allSatisfy { $0.isSigned && $0.body["reason"] == "Denied" })
            }
        }
    }

    @Test("a new secret is used for the next message, without a restart")
    func rotation() async throws {
        try await run { stage in
            try await stage.cluster.withController(configuration: stage.configuration()) {
                try await stage.scenario.setUp()
                try await stage.policy()
                try await stage.scenario.submit([.scale("h100", to: 3)])
                await stage.receiver.wait(for: 1)
                stage.receiver.useSecret(9)
                try stage.folder.write(stage.receiver.secretLine, to: "secret")
                try await stage.scenario.submit([.scale("h100", to: 4)], as: "other")
                await stage.receiver.wait(for: 2)
                #expect(stage.receiver.messages.map(\.isSigned) == [true, true])
            }
        }
    }

    @Test("a receiver that never answers delays nothing")
    func deadReceiver() async throws {
        try await run(hangs: true) { stage in
            try await stage.cluster.withController(configuration: stage.configuration()) {
                try await stage.scenario.setUp()
                try await stage.policy()
                let task = try await stage.scenario.submit([.scale("h100", to: 3)])
                await stage.receiver.wait(for: 1)
                let digest = try await stage.cluster.expectPhase(.awaitingApproval, of: task).status.plan?.digest ?? ""
                try await stage.scenario.approve(task, by: "alice", digest: digest)
                try await stage.cluster.expectPhase(.succeeded, of: task)
            }
        }
    }

    @Test("a policy that halts changes sends one message")
    func halted() async throws {
        try await run { stage in
            try await stage.cluster.withController(configuration: stage.configuration()) {
                try await stage.scenario.setUp()
                try await stage.policy { $0.halt = true }
                await stage.receiver.wait(for: 1)
                let message = try #require(stage.receiver.messages.first)
                #expect(message.body["reason"] == "Halted")
                #expect(message.body["command"] == "kubectl interlock resume guard")
            }
        }
    }

    @Test("Slack gets the summary and a link at once, and the receiver of a policy for another namespace gets nothing")
    func slack() async throws {
        try await run { stage in
            var configuration = stage.configuration()
            configuration.escalations.console = ConsoleAddress("https://console.example/")
            try await stage.cluster.withController(configuration: configuration) {
                try await stage.scenario.setUp()
                try await stage.policy { spec in
                    spec.escalateTo?.webhook.messageFormat = .slack
                    spec.escalateTo?.statedDelay = nil
                }
                let elsewhere = GuardPolicy.make("elsewhere") { spec in
                    spec.match.namespaces = ["other-*"]
                    var target = InterlockAPI.Escalation()
                    target.webhook.urlFrom = FileReference(file: "nothing")
                    spec.escalateTo = target
                }
                try await stage.cluster.apply(elsewhere)
                try await stage.scenario.submit([.scale("h100", to: 3)]) { $0.spec.justification = "<!channel>" }
                await stage.receiver.wait(for: 1)
                let message = try #require(stage.receiver.messages.first)
                #expect(
                    message.body["text"]?.stringValue?.hasPrefix("Pending approval: AgentTask checkout-prod/task")
                        == true)
                let title = message.body["blocks"]?[0]?["text"]?["text"]?.stringValue ?? ""
                #expect(title.contains("pool h100 in checkout-prod") && title.contains("3 nodes"), "\(title)")
                #expect(
                    message.body.text().contains("<https://console.example/agenttask/checkout-prod/task?plan=sha256:"))
                #expect(stage.receiver.messages.count == 1)
            }
        }
    }
}
