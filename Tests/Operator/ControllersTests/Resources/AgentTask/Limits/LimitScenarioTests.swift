import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

@Suite("Agents that ask for too much")
struct LimitScenarioTests {
    @Test("a task past the limit costs one write and no read, and a place is free again when a task ends")
    func refusal() async throws {
        try await Scenario.withCluster { scenario in
            let calls = Mutex<[FaultyAccess.Call]>([])
            let access = FaultyAccess(scenario.cluster.controller.access) { moment, call in
                if moment == .before { calls.withLock { $0.append(call) } }
            }
            try await scenario.cluster.withController(access: access) {
                try await scenario.setUp()
                try await scenario.addPool("spare")
                try await scenario.limit(open: 1)
                let first = try await scenario.ask("first", expecting: .awaitingApproval)
                calls.withLock { $0 = [] }
                let key = try await scenario.submit([.scale("spare", to: 3)], as: "second")
                let second = try await scenario.cluster.expectPhase(.denied, of: key)
                #expect(calls.withLock { $0.count { $0.key == key } } == 1)
                #expect(calls.withLock { $0.allSatisfy { $0.key.name != "spare" } })
                #expect(second.status.refusal?.limit == .openTasks && second.status.plan == nil)
                #expect(second.status.message?.contains("has 1 open task in namespace checkout-prod") == true)
                try await scenario.cluster.expectEvent(EventReason.tooManyTasks, about: AgentTask.self, key)
                #expect(try await scenario.ask("third", expecting: .denied).status.refusal?.reportedAt == nil)

                try await scenario.approve(first.key, by: "alice", digest: first.status.plan?.digest ?? "", "deny")
                try await scenario.cluster.expectPhase(.denied, of: first.key)
                try await scenario.edit("second", ["justification": "again"])
                #expect(try await scenario.cluster.expectPhase(.awaitingApproval, of: key).status.refusal == nil)
            }
        }
    }

    @Test("of tasks that arrive while no controller runs, the oldest get the places, and keep them after a restart")
    func order() async throws {
        try await Scenario.withCluster { scenario in
            try await scenario.cluster.withController {
                try await scenario.setUp()
                try await scenario.limit(open: 3)
            }
            let names = ["m", "z", "a", "k", "b", "y", "c", "x"]
            for name in names { try await scenario.submit([.scale("h100", to: 3)], as: name) }
            try await scenario.cluster.withController {
                for (index, name) in names.enumerated() {
                    try await scenario.cluster.expectPhase(
                        index < 3 ? .awaitingApproval : .denied, of: scenario.key(name))
                }
            }
            try await scenario.cluster.withController {
                let late = try await scenario.ask("late", expecting: .denied)
                #expect(late.status.refusal?.limit == .openTasks && late.status.refusal?.reportedAt == nil)
                try await scenario.remove("z")
                try await scenario.ask("next", expecting: .awaitingApproval)
            }
        }
    }

    @Test("a requester gains nothing by naming other agents, and takes nothing from an agent that does not list it")
    func names() async throws {
        try await Scenario.run { scenario in
            for (name, user) in [("own", "agent-bot"), ("second", "agent-bot"), ("foreign", "other-bot")] {
                try await scenario.cluster.apply(
                    AgentConfig.make(name, in: Scenario.namespace) { $0.spec.users = [user] })
                try await scenario.cluster.expectReason("Delivered", of: AgentConfig.self, scenario.key(name))
            }
            try await scenario.limit(open: 1)
            // Without changes, it stays open.
            let key = try await scenario.submit([], as: "squatter") { $0.spec.agent = "foreign" }
            let squatter = try await scenario.cluster.expectPhase(.planning, of: key)
            #expect(squatter.status.counted?.requester == "agent-bot" && squatter.status.counted?.agent == nil)
            try await scenario.ask("victim", as: "foreign", by: "other-bot", expecting: .awaitingApproval)
            for agent in ["own", "second", "made-up"] {
                let task = try await scenario.ask("as-\(agent)", as: agent, expecting: .denied)
                #expect(task.status.message?.hasPrefix("user agent-bot has 1 open task") == true)
            }
        }
    }

    @Test("edits and deleted tasks count for the rate, and a suspension is never refused")
    func rate() async throws {
        try await Scenario.run { scenario in
            try await scenario.limit(rate: 3)
            let kept = try await scenario.ask("kept", expecting: .awaitingApproval).key
            try await scenario.ask("deleted", expecting: .awaitingApproval)
            try await scenario.remove("deleted")
            try await scenario.edit("kept", ["justification": "edited"])
            try await scenario.cluster.expectPhase(.awaitingApproval, of: kept)
            let refused = try await scenario.ask("fourth", expecting: .denied)
            #expect(refused.status.refusal?.limit == .requestRate && refused.status.refusal?.retryAt != nil)
            try await scenario.edit("kept", ["suspend": true])
            try await scenario.cluster.expectPhase(.suspended, of: kept)
            try await scenario.edit("kept", ["suspend": false])
            try await scenario.cluster.expectPhase(.awaitingApproval, of: kept)
        }
    }

    @Test("a suspended task keeps its place, and a task that is refused again and again never waits for a person")
    func suspended() async throws {
        try await Scenario.run { scenario in
            try await scenario.limit(open: 1)
            let key = try await scenario.submit([.scale("h100", to: 3)], as: "paused") { $0.spec.suspend = true }
            try await scenario.cluster.expectPhase(.suspended, of: key)
            let refused = try await scenario.ask("refused", expecting: .denied).key
            for attempt in 0...RepeatedProblem.limit {
                try await scenario.edit("refused", ["justification": .string("attempt \(attempt)")])
                try await scenario.cluster.expectPhase(.denied, of: refused)
            }
        }
    }

    @Test("tasks that an earlier release has planned keep waiting past the limit, and count")
    func upgrade() async throws {
        try await Scenario.withCluster { scenario in
            try await scenario.cluster.withController {
                try await scenario.setUp()
                try await scenario.limit(open: 2)
                for name in ["one", "two"] { try await scenario.ask(name, expecting: .awaitingApproval) }
                try await scenario.limit(open: 1)
            }
            for name in ["one", "two"] {
                _ = try await scenario.cluster.controller.access.mergeStatus(
                    ResourceReference(kind: AgentTask.kind, key: scenario.key(name)), ["status": ["counted": .null]])
            }
            try await scenario.cluster.withController {
                let new = try await scenario.ask("new", expecting: .denied)
                #expect(new.status.message?.hasPrefix("agent devops-assistant has 2 open tasks") == true)
                let two = try #require(try await scenario.cluster.read(AgentTask.self, scenario.key("two")))
                try await scenario.approve(two.key, by: "alice", digest: two.status.plan?.digest ?? "")
                try await scenario.cluster.expectPhase(.succeeded, of: two.key)
            }
        }
    }

    @Test("a running lease is renewed past the limits")
    func renewal() async throws {
        try await Scenario.run { scenario in
            let key = try await scenario.submit([.scale("h100", to: 3)], as: "leased") { $0.spec.lease = .hours(1) }
            try await scenario.cluster.expectPhase(.succeeded, of: key)
            try await scenario.limit(rate: 1) { $0.approvals = [.make("nobody", quorum: 1, when: "false")] }
            try await scenario.ask("other", expecting: .denied)
            try await scenario.edit("leased", ["lease": "2h"])
            try await scenario.cluster.expectPhase(.succeeded, of: key)
        }
    }

    @Test("a policy in Audit refuses nothing, and lists what it would refuse")
    func audit() async throws {
        try await Scenario.run { scenario in
            try await scenario.limit()
            try await scenario.cluster.apply(
                GuardPolicy.make("trial") { spec in
                    (spec.enforcement, spec.autonomy) = (.audit, Autonomy())
                    spec.autonomy?.maxOpenTasks = 1
                })
            let trial = ObjectKey(name: "trial")
            try await scenario.cluster.expectReason("Valid", of: GuardPolicy.self, trial)
            for name in ["one", "two"] { try await scenario.ask(name, expecting: .awaitingApproval) }
            try await scenario.cluster.expect(GuardPolicy.self, trial, to: "list the second task") { policy in
                policy.status.denials.map { "\($0.name) \($0.rule)" } == ["two autonomy.maxOpenTasks"]
            }
        }
    }
}

extension Scenario {
    /// Every task needs one approval, and so stays open.
    fileprivate func limit(
        open: Int? = nil, rate: Int? = nil, _ edit: (inout GuardPolicySpec) -> Void = { _ in }
    ) async throws {
        try await policy { spec in
            (spec.approvals, spec.autonomy) = ([.make(quorum: 1, when: "task != null")], Autonomy())
            spec.autonomy?.maxOpenTasks = open
            spec.autonomy?.maxRequestsPerMinute = rate
            edit(&spec)
        }
    }

    @discardableResult
    fileprivate func ask(
        _ name: String, as agent: String? = nil, by user: String = "agent-bot", expecting phase: TaskPhase
    ) async throws -> AgentTask {
        let key = try await submit([.scale("h100", to: 3)], as: name) { task in
            task.spec.agent = agent ?? self.agent
            task.metadata.annotations[InterlockKey.requestedBy] = user
        }
        return try await cluster.expectPhase(phase, of: key)
    }

    fileprivate func edit(_ name: String, _ spec: JSONValue) async throws {
        try await cluster.edit(AgentTask.self, key(name), ["spec": spec])
    }

    fileprivate func remove(_ name: String) async throws {
        let task = try #require(try await cluster.read(AgentTask.self, key(name)))
        try await cluster.access.delete(
            ResourceReference(kind: AgentTask.kind, key: task.key), uid: task.metadata.uid, resourceVersion: nil)
    }
}
