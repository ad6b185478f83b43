import InterlockAPI
import KubeCore
import Testing

@testable import Gate

@Suite("Limits on asking")
struct RequestLimitsTests {
    private static let now: Timestamp = Timestamp(seconds: 1_795_000_000)

    private static func policy(
        _ name: String, open: Int? = nil, rate: Int? = nil, _ edit: (inout GuardPolicySpec) -> Void = { _ in }
    ) -> CompiledPolicy {
        var spec = GuardPolicySpec()
        spec.autonomy = Autonomy()
        spec.autonomy?.maxOpenTasks = open
        spec.autonomy?.maxRequestsPerMinute = rate
        edit(&spec)
        return PolicySet.compile(GuardPolicy(metadata: ObjectMeta(name: name), spec: spec))
    }

    private static func accounts(_ user: String? = "bot", _ agent: String? = "ops") -> [RequestAccount] {
        RequestAccount.all(in: "shop", requester: user, agent: agent)
    }

    private static func tally(open: Int) -> RequestTally {
        var tally = RequestTally()
        for _ in 0..<open { tally.move(from: [], to: accounts()) }
        return tally
    }

    private static func excesses(
        _ policies: [CompiledPolicy], _ tally: RequestTally, by user: String? = "bot", as agent: String? = "ops",
        alreadyOpenFor openAccounts: [RequestAccount] = [], after seconds: Int64 = 0
    ) -> [RequestExcess] {
        let request = ChangeRequest(
            uid: "u", namespace: "shop", namespaceLabels: [:], requester: user,
            agent: agent.map { RequestingAgent(name: $0, riskClass: .changeMaking, isEnabled: true) }, changes: [])
        return RequestLimits(for: request, under: PolicySet(policies))
            .excesses(in: tally, alreadyOpenFor: openAccounts, at: now + .seconds(seconds))
    }

    @Test("without a policy, 500 tasks may be open, and the next one learns why not")
    func builtIn() {
        #expect(Self.excesses([], Self.tally(open: 499)).isEmpty)
        let verdict = Self.excesses([], Self.tally(open: 500)).first?.verdict
        #expect(verdict?.name.description == "baseline/autonomy.maxOpenTasks")
        #expect(
            verdict?.message == """
                agent ops has 500 open tasks in namespace shop, and the built-in limit is 500 (autonomy.maxOpenTasks); \
                retry after some of them have finished or been deleted
                """)
    }

    @Test("the lowest number of the enforced policies counts, also above the built-in one")
    func lowest() {
        let policies = [Self.policy("high", open: 900), Self.policy("low", open: 700), Self.policy("silent")]
        #expect(Self.excesses(policies, Self.tally(open: 699)).isEmpty)
        #expect(Self.excesses(policies, Self.tally(open: 700)).first?.verdict.policy == "low")
    }

    @Test("a higher number for an agent or for a user is not undone by the built-in number of the other")
    func raised() {
        let ofAgent = Self.policy("agent", open: 900) { $0.match.agents = AgentMatch() }
        let ofUser = Self.policy("user", open: 900) { $0.match.users = ["bot"] }
        for policy in [ofAgent, ofUser] {
            #expect(Self.excesses([policy], Self.tally(open: 899)).isEmpty)
            #expect(!Self.excesses([policy], Self.tally(open: 900)).isEmpty)
        }
        #expect(!Self.excesses([ofAgent], Self.tally(open: 500), as: nil).isEmpty)
    }

    @Test("a policy that may match an unproven requester can lower the number, and cannot raise it")
    func unproven() {
        var tally = RequestTally()
        for _ in 0..<500 { tally.move(from: [], to: Self.accounts(nil, nil)) }
        for (most, source) in [(900, "baseline"), (3, "some")] {
            let policy = Self.policy("some", open: most) { $0.match.users = ["bot"] }
            #expect(Self.excesses([policy], tally, by: nil, as: nil).first?.verdict.policy == source)
        }
    }

    @Test("a policy in Audit or Warn neither refuses nor raises", arguments: [Enforcement.audit, .warn])
    func unenforced(mode: Enforcement) {
        let low = Self.policy("low", open: 2) { $0.enforcement = mode }
        #expect(Set(Self.excesses([low], Self.tally(open: 2)).map(\.enforcement)) == [mode])
        let high = Self.policy("high", open: 900) { $0.enforcement = mode }
        #expect(Set(Self.excesses([high], Self.tally(open: 500)).map(\.enforcement)) == [.enforce])
    }

    @Test("a policy for some agents or users does not count the tasks of others")
    func scope() {
        let tally = Self.tally(open: 2)
        let ofAgents = Self.policy("agents", open: 2) { $0.match.agents = AgentMatch() }
        #expect(Self.excesses([ofAgents], tally, as: "other").isEmpty)
        #expect(!Self.excesses([ofAgents], tally, by: "alice").isEmpty)
        let ofUsers = Self.policy("users", open: 2) { $0.match.users = ["*"] }
        #expect(Self.excesses([ofUsers], tally, by: "alice").isEmpty)
        #expect(!Self.excesses([ofUsers], tally, as: "other").isEmpty)
        #expect(Self.excesses([Self.policy("away", open: 2) { $0.match.namespaces = ["lab"] }], tally).isEmpty)
    }

    @Test("an open task keeps its place when the number is lowered, but gets none with another agent")
    func alreadyOpen() {
        let (policies, tally) = ([Self.policy("low", open: 1)], Self.tally(open: 5))
        #expect(Self.excesses(policies, tally, alreadyOpenFor: Self.accounts()).isEmpty)
        #expect(!Self.excesses(policies, tally, alreadyOpenFor: Self.accounts("bot", "other")).isEmpty)
    }

    @Test("a request counts once and for 60 seconds, and a refusal says when the next one passes")
    func rate() {
        var tally = RequestTally()
        for (id, second) in [("a", 0), ("a", 0), ("b", 10), ("c", 20)] {
            tally.add(request: id, of: Self.accounts(), at: Self.now + .seconds(second))
        }
        let policies = [Self.policy("rate", rate: 3)]
        #expect(Self.excesses(policies, tally, after: 19).isEmpty)
        #expect(Self.excesses(policies, tally, after: 59).first?.retryAt == Self.now + .seconds(60))
        #expect(Self.excesses(policies, tally, after: 60).isEmpty)
        #expect(
            Self.excesses([Self.policy("rate", rate: 1)], tally, after: 30).first?.retryAt == Self.now + .seconds(80))
    }

    @Test("a number below 1 is an error of the policy, and ends no task")
    func invalid() {
        let policy = Self.policy("wrong", open: 0, rate: -1)
        #expect(policy.problems.map(\.field) == ["spec.autonomy.maxOpenTasks", "spec.autonomy.maxRequestsPerMinute"])
        #expect(Self.excesses([policy], Self.tally(open: 1)).isEmpty)
    }
}
