import Gate
import InterlockAPI
import Summaries
import Testing

@Suite("Rules and approvals in the summary of a plan")
struct ApproverTests {
    private static let two = "{name: big, when: cost.hourlyDelta > 50, quorum: 2, from: {groups: [platform]}}"

    private func planned(_ rules: String = two, more: String = "", requester: String? = "carol") throws -> Planned {
        try Planned(
            [Planned.pool(to: "{replicas: 6}")], policy: "{\(more) approvals: [\(rules)]}", requester: requester)
    }

    private func answered(_ answers: (String, ApprovalAnswer)...) throws -> Planned {
        var planned = try planned()
        planned.source.approvals?.given = answers.map { name, answer in
            var given = GivenApproval()
            (given.by, given.answer, given.counts) = (name, answer, true)
            return given
        }
        planned.source.approvals?.needed[0].have = answers.count { $0.1 == .approve }
        return planned
    }

    @Test("a rule speaks with its message, or else with the values that made it true")
    func words() throws {
        let fact = "the cumulative added cost per hour is 320.00 USD, more than 50"
        #expect(try planned().summary.rules.map(\.text) == [fact])
        let told = try planned(Self.two.replacing("name: big", with: "name: big, message: It is dear.")).summary
        #expect(told.rules.map(\.text) == ["It is dear."] && told.rules.map(\.facts) == [[fact]])
        #expect(told.digest == (try planned().summary.digest))
    }

    @Test("who has approved and who is missing")
    func progress() throws {
        #expect(try answered().summary.approvals.text == "0 of 2 from platform")
        #expect(
            try answered(("alice", .approve)).summary.approvals.text
                == "1 of 2: alice approved; 1 more from platform is still required")
        var done = try answered(("alice", .approve), ("bob", .approve))
        done.source.wasAdmitted = true
        #expect(done.summary.approvals.text == "approved by alice and bob")
    }

    @Test("one person counts for two rules with the same approvers, and other approvers are more people")
    func severalRules() throws {
        let rules = """
            \(Self.two), {name: all, when: 'true', from: {groups: [platform]}},
            {name: money, when: 'true', from: {groups: [finance]}}
            """
        #expect(
            try planned(rules).summary.approvals.text == "0 of 3: 2 from platform and 1 from finance are still required"
        )
    }

    @Test("a plan that is denied, or whose task has ended, misses no approvals")
    func closed() throws {
        let denied = try planned(more: "bounds: {maxNodesPerPool: 4},").summary
        #expect(denied.rules.map(\.decision) == [.deny, .requireApproval])
        #expect(denied.approvals.text.isEmpty && denied.approvals.needs.isEmpty)
        #expect(try answered(("bob", .deny)).summary.approvals.text == "denied by bob")
        var ended = try answered()
        ended.source.hasEnded = true
        #expect(ended.summary.approvals.needs.isEmpty)
    }

    @Test("an emergency is not called an approval")
    func emergency() throws {
        var planned = try answered(("dave", .breakGlass))
        planned.source.wasAdmitted = true
        #expect(planned.summary.approvals.text == "admitted in an emergency by dave")
    }

    @Test("nobody is asked to approve what an unknown user requested")
    func unknownRequester() throws {
        let approvals = try planned(requester: nil).summary.approvals
        #expect(approvals.obstacle?.hasPrefix("the requester is unknown") == true)
        #expect(approvals.text.hasPrefix("0 of 2: approval is blocked: the requester is unknown"))
    }

    @Test("a policy that only warns is not shown as enforced")
    func warning() throws {
        let rules = try planned(more: "enforcement: Warn,").summary.rules
        #expect(rules.map(\.name) == ["baseline/high-impact", "guard/big"])
        #expect(rules.map(\.isEnforced) == [true, false])
    }
}
