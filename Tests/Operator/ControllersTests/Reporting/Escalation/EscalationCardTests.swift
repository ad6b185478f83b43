import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers
@testable import Summaries

@Suite("Escalations: the summary in chats and webhooks")
struct EscalationCardTests {
    private static let now = Timestamp(seconds: 1_795_000_000)
    private static let link = "https://console.example/agenttask/prod/task?plan=sha256:5e"

    /// Every text that an agent can choose is `text`.
    private func message(_ text: String, changes: Int = 2) -> EscalationMessage {
        let object = ObjectReference(
            apiVersion: "interlock.dev/v1alpha1", kind: "AgentTask", namespace: "prod", name: "task", uid: "u1")
        var summary = PlanSummary(PlanSummary.Source(namespace: "prod", plan: PlanStatus(), verdict: nil))
        summary.sentence = "Delete pool \(text)"
        summary.impact = .destructive
        summary.impactCause = text
        summary.changes = (0..<changes).map {
            let isLast = $0 == changes - 1
            return PlanSummary.Change(
                name: "c\($0)", kind: .gpuNodePool, target: "p", operation: .apply,
                impact: isLast ? .destructive : .low,
                headline: isLast ? "the worst" : text)
        }
        summary.rules = (0..<changes).map {
            PlanSummary.Rule(
                name: "guard/r\($0)", policy: "guard", decision: .requireApproval, isEnforced: true, text: text,
                facts: [text])
        }
        var message = EscalationMessage(.waitingForApproval, of: object, at: Self.now, message: text)
        (message.summary, message.objective, message.justification, message.agent) = (summary, text, text, text)
        message.plan = "sha256:5e"
        message.link = ConsoleAddress("https://console.example")?.link(to: object, plan: message.plan)
        return message
    }

    /// The objects that have a text of their own.
    private func texts(of value: JSONValue?) -> [(type: String, text: String)] {
        if let text = value?["text"]?.stringValue { return [(value?["type"]?.stringValue ?? "", text)] }
        return (value?.arrayValue ?? value?.objectValue?.map(\.value) ?? []).flatMap { texts(of: $0) }
    }

    @Test(
        "an agent's text is in no part that has markup, and the only link is the console's",
        arguments: [
            "<!channel> <https://evil.example|docs>", "[a](https://evil.example) <at>all</at>", "{{{DATE(2026-01-01)}}",
        ])
    func injection(text: String) {
        let slack = texts(of: message(text).slack["blocks"])
        #expect(slack.filter { $0.type != "plain_text" }.map(\.text) == ["*<\(Self.link)|Open in the console>*"])
        #expect(slack.contains { $0.text == "The agent's objective: \(text)" })
        let card = message(text).teams["attachments"]?[0]?["content"]
        #expect(texts(of: card).allSatisfy { $0.type == "TextRun" && !$0.text.contains("{{") })
        #expect(card?["actions"]?.arrayValue?.map { $0["url"]?.stringValue } == [Self.link])
    }

    @Test(
        "each format stays within its limits, keeps the worst change and the link, and says what is missing",
        arguments: ["short", String(repeating: "\"<ü", count: 700)])
    func limits(text: String) {
        let message = message(text, changes: 150)
        let (slack, teams, json) = (message.slack, message.teams, message.json)
        #expect(slack.bytes().count <= 12_000 && teams.bytes().count <= 14_000 && json.bytes().count <= 20_000)
        #expect((slack["blocks"]?.arrayValue?.count ?? 0) <= 50)
        #expect((slack["blocks"]?[0]?["text"]?["text"]?.stringValue?.utf16.count ?? .max) <= 150)
        #expect(texts(of: slack["blocks"]).allSatisfy { (1...3_000).contains($0.text.utf16.count) })
        for body in [slack.text(), teams.text()] {
            #expect(body.contains("the worst (Destructive)") && body.contains(" more") && body.contains(Self.link))
        }
        #expect(json["summaryIsCut"] == true && json["link"]?.stringValue == Self.link)
    }

    @Test("the JSON has the whole summary of a usual plan")
    func json() {
        let message = message("l40s")
        #expect(message.json["summary"] == message.summary?.json)
        #expect(message.json["summaryIsCut"] == nil)
    }

    @Test(
        "an address that could carry markup or a password is no console",
        arguments: ["console.example", "https://", "https://a/|b>", "https://a:b@c", "https://a/?b", "javascript://a"])
    func badConsole(text: String) { #expect(ConsoleAddress(text) == nil) }

    @Test("a chat is told at once, a program after 15 minutes, and a stated delay holds for both")
    func delays() {
        func route(_ format: MessageFormat, after: DurationString? = nil) -> [Duration?] {
            var spec = GuardPolicySpec()
            spec.escalateTo = InterlockAPI.Escalation()
            spec.escalateTo?.webhook.url = "https://chat.example"
            spec.escalateTo?.webhook.messageFormat = format
            spec.escalateTo?.statedDelay = after
            let route = spec.escalationRoute(of: "chat")
            return [route?.after, route?.afterBlockedDrain]
        }
        #expect(route(.slack) == [.zero, .seconds(120)] && route(.teams) == route(.slack))
        #expect(route(.interlock) == [.seconds(900), .seconds(120)])
        #expect(route(.slack, after: .minutes(15)) == route(.interlock))
        #expect(route(.teams, after: .seconds(5)) == [.seconds(5), .seconds(5)])
    }

    @Test("each pause of a rollout that needs a person is one message, and other phases are none")
    func pause() throws {
        let destination = EscalationDestination(source: .file("chat"), format: .teams)
        let routes = [EscalationRoute(policy: "chat", destination: destination, after: .zero)]
        var rollout = AgentRolloutStatus()
        (rollout.phase, rollout.revision, rollout.stepAt) = (.paused, "new", Self.now + .seconds(120))
        rollout.shares = [RevisionShare(from: Self.now, stable: "old", canary: "new", weight: 25)]
        func occasions() -> [EscalationOccasion] {
            var agent = AgentConfig(metadata: ObjectMeta(name: "ops", namespace: "ml"), spec: AgentConfigSpec())
            agent.status.rollout = rollout
            return agent.pauseEscalations(to: routes, now: Self.now)
        }
        let first = try #require(occasions().first)
        #expect(first.receivers[destination]?.due == Self.now)
        #expect(first.escalation.message.hasPrefix("25% of new sessions get revision new, until"))
        #expect(first.escalation.command == "kubectl interlock agent promote ops -n ml")
        rollout.step += 2
        #expect(occasions().first?.topic != first.topic)
        rollout.phase = .progressing
        #expect(occasions().isEmpty)
    }
}
