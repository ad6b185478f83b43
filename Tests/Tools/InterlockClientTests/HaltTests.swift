import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Summaries
import Testing

@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

@Suite("Halts, as users see them")
struct HaltTests {
    struct Scope: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var match: @Sendable (inout PolicyMatch) -> Void = { _ in }
    }

    static let scopes: [Scope] = [
        Scope(testDescription: "everything"),
        Scope(testDescription: "namespaces shop, pay-*") { $0.namespaces = ["shop", "pay-*"] },
        Scope(testDescription: "kinds GPUNodePool; users agent-bot") {
            $0.kinds = [.gpuNodePool]
            $0.users = ["agent-bot"]
        },
        Scope(testDescription: "namespaces with env=prod,tier=1") {
            $0.namespaceSelector = LabelSelector(matchLabels: ["tier": "1", "env": "prod"])
        },
        Scope(testDescription: "agents") { $0.agents = AgentMatch() },
        Scope(testDescription: "agents that are Autonomous") {
            $0.agents = AgentMatch()
            $0.agents?.riskClasses = [.autonomous]
        },
    ]

    @Test("what a policy matches, in words", arguments: scopes)
    func scope(_ scope: Scope) {
        var policy = GuardPolicy.make("x") { _ in }
        scope.match(&policy.spec.match)
        #expect(HaltState(policy).scope == scope.testDescription)
    }

    @Test("a halt records who, when and why; resume removes all three, and fails if the policy has changed")
    func patches() {
        let now = ApprovingFixture.now
        let halt = HaltPatch.patch(halt: true, reason: "agents\nfight", by: ApprovingFixture.alice, at: now)
        #expect(halt[path: "spec", "halt"] == true)
        #expect(halt[path: "metadata", "resourceVersion"] == nil)
        #expect(
            halt[path: "metadata", "annotations"] == [
                "interlock.dev/halt-reason": "agents fight", "interlock.dev/halted-by": "alice",
                "interlock.dev/halted-at": "2026-01-01T12:00:00Z",
            ])
        let resume = HaltPatch.patch(halt: false, reason: nil, by: ApprovingFixture.alice, at: now, version: "7")
        #expect(resume[path: "spec", "halt"] == false)
        #expect(resume[path: "metadata", "resourceVersion"] == "7")
        #expect(
            resume[path: "metadata", "annotations"] == [
                "interlock.dev/halt-reason": .null, "interlock.dev/halted-by": .null, "interlock.dev/halted-at": .null,
            ])
    }

    @Test("before a halt, the report shows what it stops and what stays")
    func report() {
        var situation = HaltSituation(caller: ApprovingFixture.alice)
        situation.applying = 2
        situation.isEnforcedByServer = false
        let text = HaltReport(terminal: RecordedOutput().terminal).halting(situation, name: nil).joined(separator: "\n")
        for part in [
            "Halt GuardPolicy interlock-halt, which matches everything", "(2 tasks are in progress)",
            "running nodes", "because the admission policies are missing", "interlock install --apply",
            "pauses    the drains of busy nodes; those nodes continue to incur cost",
            "misses    possibly the direct writes of agents",
        ] { #expect(text.contains(part), "\(text)") }
        #expect(text.split(separator: "\n").allSatisfy { $0.count <= 110 }, "\(text)")
    }

    @Test("the report of a policy in Warn says that its halt stops nothing")
    func warn() {
        var situation = HaltSituation(caller: ApprovingFixture.alice)
        situation.policy = GuardPolicy.make("soft") { $0.enforcement = .warn }
        let text = HaltReport(terminal: RecordedOutput().terminal).halting(situation, name: "soft").joined()
        #expect(text.contains("the policy has enforcement Warn, so its halt stops no change"))
    }

    @Test("the status has the reason, the user and the time")
    func status() {
        var policy = GuardPolicy.make("gpu-guard") { $0.halt = true }
        policy.metadata.annotations = [
            "interlock.dev/halt-reason": "agents fight", "interlock.dev/halted-by": "alice",
            "interlock.dev/halted-at": "2026-01-01T12:00:00Z",
        ]
        let lines = HaltReport(terminal: RecordedOutput().terminal).status(
            [HaltState(policy), HaltState(GuardPolicy.make("other") { _ in })], isEnforcedByServer: true,
            writeGuard: .absent)
        #expect(
            lines == [
                "POLICY     SINCE                 BY     MATCHES     REASON",
                "gpu-guard  2026-01-01T12:00:00Z  alice  everything  agents fight", "Not halted: other",
                "While a policy is halted, the API server rejects tasks from agents.",
                "A halt misses the direct writes of agents, because no webhook checks them; remove their roles.",
            ])
    }
}
