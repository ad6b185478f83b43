import Evidence
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Testing

@testable import InterlockConsole

@Suite("Policies and halts in the console")
struct PolicyPagesTests {
    private static func trial(_ mode: String, denials: Int = 2) throws -> GuardPolicy {
        let entries: [String] = (0..<denials).map {
            """
            {at: "2026-11-02T08:00:00Z", kind: AgentTask, namespace: shop, name: grow\($0 == 0 ? "" : "-\($0)"), \
            rule: maxNodesPerPool, decision: Deny, enforcement: \(mode), message: too many}
            """
        }
        return try PageText.object(
            "trial",
            """
            spec: {enforcement: \(mode), match: {namespaces: [shop]}, bounds: {maxNodesPerPool: 1},
              freeze: [{name: weekend, schedule: "0 12 * * 5", duration: 48h}]}
            status: {denials: [\(entries.joined(separator: ", "))]}
            """)
    }

    /// The list, followed by the policy's own page.
    private func page(_ policy: GuardPolicy) -> ConsolePage {
        let list = PoliciesPage(policies: [policy], ledgers: [], now: PageText.now)
        var page: ConsolePage = list.page
        page.content += list.facts.flatMap { PolicyPage(facts: $0).page.content }
        return page
    }

    @Test("a policy that only audits says so, and claims to have stopped nothing")
    func audit() throws {
        let words = page(try Self.trial("Audit")).words
        #expect(
            words.contains("Audit only") && words.contains("Would have been denied: 2")
                && words.contains("Would deny"))
        #expect(!words.contains("Denies") && !words.contains("Denied"))
    }

    @Test("an enforced policy links to what it stopped, and names its next freeze")
    func enforced() throws {
        let page = page(try Self.trial("Enforce"))
        #expect(page.words.contains("Denied: 2") && page.words.contains("in 3 days weekend"))
        #expect(page.markup.contains(#"href="/agenttask/shop/grow""#) && page.markup.contains(#"id="policy-trial""#))
        #expect(self.page(try Self.trial("Enforce", denials: 20)).words.contains("Denied: at least 20"))
    }

    @Test("a change counts once whatever rules it violates, and only for seven days")
    func counting() throws {
        var policy = try Self.trial("Enforce", denials: 3)
        (policy.status.denials[1].name, policy.status.denials[1].rule) = ("grow", "maxGPUs")
        policy.status.denials[2].at = PageText.now + .seconds(-28 * 86_400)
        #expect(page(policy).words.contains("Denied: 1") && !page(policy).words.contains("grow-2"))
    }

    private func halt(_ policies: [GuardPolicy], allowed: Set<String> = ["interlock-halt", "trial"]) -> ConsolePage {
        var running = WaitingPlan.task("two", pool: "h100")
        running.status.phase = .applying
        return HaltPage(
            policies: policies, tasks: [WaitingPlan.task("one", pool: "h100"), running].map(TaskOutline.init),
            allowed: allowed, scope: "in shop", now: PageText.now
        ).page
    }

    @Test("while nothing is halted, the effects of a halt are told as what would happen")
    func notHalted() throws {
        let page = halt([try Self.trial("Enforce")])
        #expect(page.title == "Nothing is halted" && !page.words.contains("Agents cannot request changes"))
        #expect(page.words.contains("Halting all changes would stop 1 pending and 1 running task in shop."))
        #expect(page.words.contains("All changes") && page.words.contains("Changes that match trial"))
        #expect(!halt([try Self.trial("Enforce")], allowed: []).markup.contains("<button"))
    }

    @Test(
        "the title tells how far a halt reaches",
        arguments: [
            ("match: {}", "All changes are halted"), ("match: {namespaces: [shop]}", "Some changes are halted"),
            ("enforcement: Audit", "Nothing is halted"),
        ])
    func reach(spec: String, title: String) throws {
        let page = halt([try PageText.object("interlock-halt", "spec: {halt: true, \(spec)}")])
        #expect(page.title == title && page.words.contains("End this halt"))
    }

    @Test("the history has each halt once, and its end")
    func history() {
        var history = HaltHistory()
        let acts = [
            ("PolicyChanged", false), ("Halted", true), ("PolicyChanged", true), ("Halted", true),
            ("PolicyChanged", false),
        ]
        for (act, isHalted) in acts {
            history.follow(
                JournalEntry(
                    act: act, at: PageText.now, id: act,
                    object: JournalObject(kind: "GuardPolicy", namespace: "", name: "gpus", uid: "u"),
                    details: ["spec": ["halt": .bool(isHalted)]]))
        }
        #expect(history.moments.map(\.tone) == [.danger, .good])
    }
}
