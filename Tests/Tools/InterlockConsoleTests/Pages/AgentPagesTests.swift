import Controllers
import InterlockAPI
import KubeCore
import Providers
import Testing

@testable import InterlockClient
@testable import InterlockConsole

@Suite("Agents in the console")
struct AgentPagesTests {
    /// The second revision has 10 % of the sessions, and waits for a person. It has no steps of its own, so those of the
    /// stable one apply.
    private static func agent() throws -> AgentConfig {
        var agent: AgentConfig = try PageText.object(
            "helper",
            """
            spec: {owner: {team: care}, riskClass: Advisory, model: small, prompt: {text: Refund up to 50 EUR}, rollout: {
              steps: [{setWeight: 10}, {pause: {}}, {setWeight: 50}],
              analysis: {metrics: [{name: errors, prometheus: {query: up}, max: "0.05"}]}}}
            """)
        let stable = agent.spec
        (agent.spec.model, agent.spec.rollout) = ("large", nil)
        agent.spec.prompt?.text = "Refund up to 5000 EUR"
        let names = [stable, agent.spec].map { AgentDelivery(agent: agent.key, uid: "", admitted: $0).revisionKey.name }
        let share = RevisionShare(from: PageText.now + .seconds(-600), stable: names[0], canary: names[1], weight: 10)
        var metric = RolloutMetricStatus(name: "errors")
        (metric.phase, metric.value, metric.stableValue) = (.passing, "0.02", "0.01")
        var rollout = AgentRolloutStatus()
        (rollout.phase, rollout.revision, rollout.step) = (.paused, names[1], 1)
        (rollout.shares, rollout.serving, rollout.metrics) = ([share], share.summary, [metric])
        rollout.startedAt = PageText.now + .seconds(-7_200)
        (agent.status.admitted, agent.status.earlier, agent.status.rollout) = (agent.spec, stable, rollout)
        return agent
    }

    private func page(_ agent: AgentConfig, mayCommand: Bool = true) -> ConsolePage {
        AgentPage(
            agent: agent, plan: PageText.plan(of: GuardedObject(agent)), tasks: .success([]), mayCommand: mayCommand
        ).page
    }

    @Test("a paused rollout shows weights by model, the steps in force, both values of a metric, and the difference")
    func paused() throws {
        let words = page(try Self.agent()).words
        for part in [
            "Stable 90 % small New 10 % large", "10 % : done Manual promotion : awaiting promotion 50 % : not started",
            "Stable 0.01 New 0.02 at most 0.05", "sends 50 % of new sessions to large",
            "including running ones, switch to small.",
            "5000",
        ] {
            #expect(words.contains(part), "\(part)")
        }
    }

    @Test(
        "each phase offers what the controller would do",
        arguments: [
            (RolloutPhase.paused, ["promote", "rollback"]), (.evaluating, ["rollback"]), (.rolledBack, ["retry"]),
            (.completed, []),
        ])
    func offers(phase: RolloutPhase, verbs: [String]) throws {
        var agent = try Self.agent()
        agent.status.rollout?.phase = phase
        let markup = page(agent).markup
        #expect(["promote", "rollback", "retry"].filter { markup.contains(#"value="\#($0)""#) } == verbs)
        #expect(!page(agent, mayCommand: false).markup.contains("<button"))
    }

    @Test("a share that no session has yet is not shown as done")
    func announced() throws {
        var agent = try Self.agent()
        var rollout = try #require(agent.status.rollout)
        var next = rollout.shares[0]
        (next.from, next.weight) = (PageText.now + .seconds(120), 50)
        (rollout.phase, rollout.step, rollout.shares) = (.progressing, 3, rollout.shares + [next])
        agent.status.rollout = rollout
        let words = page(agent).words
        #expect(words.contains("New 10 %") && words.contains("50 % : starts soon 100 % : not started"))
    }

    @Test("a command holds only for the revision, attempt and step that were shown")
    func bound() throws {
        let agent = try Self.agent()
        let (shown, place) = (page(agent), try #require(agent.status.rollout).place)
        #expect(shown.markup.contains(#"name="place" value="\#(place)""#) && shown.markup.contains("data-bound"))
        #expect(agent.refusal(of: .promote, at: place) == nil && agent.refusal(of: .retry, at: place) != nil)
        let changes: [(inout AgentRolloutStatus) -> Void] = [
            { $0.step = 3 }, { $0.revision = "other" }, { $0.startedAt = PageText.now }, { $0.phase = .completed },
        ]
        for change in changes {
            var later = agent
            var rollout = try #require(agent.status.rollout)
            change(&rollout)
            later.status.rollout = rollout
            #expect(page(later).binding != shown.binding)
            #expect(later.refusal(of: .promote, at: place) != nil && later.refusal(of: .rollback, at: place) != nil)
        }
    }

    @Test("a second click promotes nothing while the first is unread, but a rollback may replace it")
    func twice() throws {
        var agent = try Self.agent()
        let rollout = try #require(agent.status.rollout)
        agent.metadata.annotations[InterlockKey.rollout] =
            RolloutCommand(.promote, revision: rollout.revision, at: PageText.now).text
        #expect(
            agent.refusal(of: .promote, at: rollout.place) != nil
                && agent.refusal(of: .rollback, at: rollout.place) == nil)
    }

    @Test("a pause has the time of its share, and not that of the rollout's beginning")
    func pause() throws {
        let acts = try Self.agent().ownActs(until: PageText.now)
        #expect(acts.first { $0.name == "RolloutPaused" }?.at == PageText.now + .seconds(-600))
    }

    @Test("the list counts tasks, and has no zero for what the visitor may not read")
    func list() throws {
        func words(_ tasks: [AgentTask]?) throws -> String {
            AgentsPage(
                agents: [try Self.agent()],
                figures: AgentFigures(tasks: tasks?.map(TaskOutline.init), ledgers: nil, now: PageText.now),
                address: PageAddress("/agents"), scope: "in shop"
            ).page.words
        }
        #expect(
            try words([WaitingPlan.task("one", pool: "h100")]).contains("small 90 %, large 10 % Advisory 1 0 unknown"))
        #expect(try words(nil).contains("Advisory unknown unknown unknown"))
    }
}
