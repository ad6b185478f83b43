import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("What an agent uses")
struct AgentUseTests {
    /// New sessions get `new` instead of `old` from second 1000 on.
    private func released() -> AgentConfig {
        var agent = AgentConfig.make("clerk", in: "depot") { $0.spec.model = "new" }
        var old = agent.spec
        old.model = "old"
        let names: [String] = [old, agent.spec].map {
            AgentDelivery(agent: agent.key, uid: "", admitted: $0).revisionKey.name
        }
        var rollout = AgentRolloutStatus()
        rollout.revision = names[1]
        rollout.shares = [
            RevisionShare(from: Timestamp(seconds: 0), stable: names[0]),
            RevisionShare(from: Timestamp(seconds: 1_000), stable: names[1]),
        ]
        rollout.previous = PreviousRevision(name: "clerk-0123456789", digest: "")
        agent.status.admitted = agent.spec
        agent.status.earlier = old
        agent.status.rollout = rollout
        return agent
    }

    private func models(_ agent: AgentConfig, grace: Duration = .zero, at second: Int64) -> Set<String> {
        Set(AgentUse(of: agent, grace: grace, at: Timestamp(seconds: second)).specs.map(\.model))
    }

    @Test("a replaced model is in use until its last new session, and for the policy's time after that")
    func replaced() {
        #expect(models(released(), at: 999) == ["old", "new"])
        #expect(models(released(), at: 1_000) == ["new"])
        #expect(models(released(), grace: .seconds(60), at: 1_059) == ["old", "new"])
        #expect(models(released(), grace: .seconds(60), at: 1_060) == ["new"])
    }

    @Test("an edit counts before its admission")
    func edited() {
        var agent = released()
        agent.spec.model = "next"
        #expect(models(agent, at: 2_000) == ["new", "next"])
    }

    @Test("a rollback counts before the controller has read it")
    func unreadRollback() {
        var agent = released()
        let now = Timestamp(seconds: 2_000)
        let command = RolloutCommand(.rollback, revision: agent.status.rollout?.revision ?? "", at: now)
        agent.metadata.annotations[InterlockKey.rollout] = command.text
        #expect(AgentUse(of: agent, grace: .zero, at: now).revisions == ["clerk-0123456789"])
        agent.status.rollout?.command = command.text
        #expect(AgentUse(of: agent, grace: .zero, at: now).revisions.isEmpty)
    }

    @Test("names match the labels of their servers, for models and indexes")
    func labels() {
        let spec: JSONValue = ["model": "acme/b:1", "retrieval": [["index": "wiki (eu)"]]]
        let labels: [String: String] = ["interlock.dev/model": "acme-b-1", "interlock.dev/index": "wiki--eu"]
        #expect(ServedPart.needed(bySpec: spec).map(\.title) == ["model acme-b-1", "index wiki--eu"])
        #expect(ServedPart.needed(bySpec: spec) == ServedPart.served(byLabels: labels))
    }

    @Test("a rollback between hosted models has no warning, but one away from the only server has")
    func warning() throws {
        let agent = released()
        let old = try #require(agent.status.earlier)
        func server(_ model: String) -> JSONValue {
            ["metadata": ["name": .string(model), "labels": ["interlock.dev/model": .string(model)]]]
        }
        #expect(agent.retirementWarning(forRollbackTo: old, servers: []) == nil)
        #expect(agent.retirementWarning(forRollbackTo: old, servers: [server("new")]) != nil)
        #expect(agent.retirementWarning(forRollbackTo: old, servers: [server("new"), server("old")]) == nil)
    }
}
