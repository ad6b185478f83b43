import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("The baseline approval")
struct BaselineTests {
    static let high = Fixture.request([Fixture.change(to: Fixture.pool(replicas: 9))])

    /// A policy without approval rules.
    static func bare(_ name: String = "guard", _ edit: (inout GuardPolicySpec) -> Void = { _ in }) -> CompiledPolicy {
        Fixture.policy(name) { spec in
            spec.approvals = []
            edit(&spec)
        }
    }

    /// A policy with one approval rule.
    static func asking(_ when: String) -> CompiledPolicy {
        bare { $0.approvals = [Fixture.rule { $0.when = when }] }
    }

    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var policies: [CompiledPolicy]
        var isRequired: Bool
    }

    static let cases: [Case] = [
        Case(testDescription: "no policy at all", policies: [], isRequired: true),
        Case(testDescription: "a policy that says nothing", policies: [bare()], isRequired: true),
        Case(
            testDescription: "a policy with bounds only",
            policies: [
                bare {
                    $0.bounds = PolicyBounds()
                    $0.bounds?.maxGPUs = 1000
                }
            ], isRequired: true),
        Case(
            testDescription: "a policy with a budget only",
            policies: [
                bare {
                    $0.budget = Budget()
                    $0.budget?.currency = "USD"
                    $0.budget?.maxHourly = Money(10_000)
                }
            ], isRequired: true),
        Case(
            testDescription: "a policy that says that nobody is asked", policies: [Fixture.policy()], isRequired: false),
        Case(
            testDescription: "a rule for deletions", policies: [asking("plan.impact == 'Destructive'")],
            isRequired: true),
        Case(
            testDescription: "a rule that is never true, without saying so", policies: [asking("1 > 2")],
            isRequired: true),
        Case(
            testDescription: "a rule for deletions beside a policy that says that nobody is asked",
            policies: [asking("plan.impact == 'Destructive'"), Fixture.policy("b")], isRequired: false),
        Case(
            testDescription: "approvals of a policy in Audit",
            policies: [Fixture.policy { $0.enforcement = .audit }], isRequired: true),
        Case(
            testDescription: "approvals of a policy in Warn", policies: [Fixture.policy { $0.enforcement = .warn }],
            isRequired: true),
        Case(
            testDescription: "approvals of a policy for other kinds",
            policies: [Fixture.policy { $0.match.kinds = [.agentConfig] }], isRequired: true),
        Case(
            testDescription: "approvals of a policy that matches only because groups are not known",
            policies: [Fixture.policy { $0.match.groups = ["interns"] }], isRequired: true),
        Case(
            testDescription: "bounds of one policy, and another that says that nobody is asked",
            policies: [bare("a"), Fixture.policy("b")], isRequired: false),
    ]

    @Test(
        "the baseline applies unless an approval rule of an enforced, certainly matching policy covers the change",
        arguments: cases)
    func table(_ test: Case) {
        let assessment = Gate.assess(Self.high, in: Fixture.context(test.policies))
        #expect(assessment.ruleNames == (test.isRequired ? ["baseline/high-impact"] : []))
        #expect(
            assessment.requirements == (test.isRequired ? [ApprovalRequirement(rule: "baseline/high-impact")] : []))
    }

    @Test("the baseline considers the impact of each change that no approval rule covers")
    func perChange() {
        let policy = Fixture.policy { $0.match.kinds = [.agentConfig] }
        let agent = Fixture.change(to: nil as AgentConfigSpec?)
        let small = Fixture.change(to: Fixture.pool(replicas: 3))
        let large = Fixture.change(to: Fixture.pool(replicas: 9))
        let context = Fixture.context([policy])
        // Destructive as a whole, but that change is the policy's.
        #expect(Gate.assess(Fixture.request([agent, small]), in: context).ruleNames == [])
        let both = Gate.assess(Fixture.request([agent, large]), in: context)
        #expect(
            both.messages(of: "baseline/high-impact") == [
                """
                no matching policy lists approvers, so a change with High impact requires approval from someone other than the requester
                """
            ])
    }

    @Test("a rule for one change leaves the others to the baseline")
    func partly() {
        let policy = Self.asking("object.metadata.name == 'dear'")
        func requirements(_ changes: TargetChange...) -> [String] {
            Gate.assess(Fixture.request(changes), in: Fixture.context([policy])).requirements.map(\.rule)
        }
        let dear = Fixture.change("dear", target: "dear", to: Fixture.pool(replicas: 9))
        #expect(requirements(dear) == ["guard/people"])
        #expect(
            requirements(dear, Fixture.change(to: Fixture.pool(replicas: 9))) == [
                "guard/people", "baseline/high-impact",
            ])
    }

    @Test(
        "one more approval rule never requires fewer approvals",
        arguments: [
            "plan.impact == 'Destructive'", "cost.hourlyDelta > 100000.0", "object.spec.region == 'mars'", "true",
        ])
    func monotonous(when: String) {
        let requests = [Self.high, Fixture.request([Fixture.change(to: nil as GPUNodePoolSpec?)]), Fixture.request()]
        for request in requests {
            let without = Gate.assess(request, in: Fixture.context([Self.bare()])).requirements.count
            let with = Gate.assess(request, in: Fixture.context([Self.asking(when)])).requirements.count
            #expect(with >= without)
        }
    }

    @Test("only a rule that is always false may name no approver")
    func nobody() {
        func problems(_ when: String) -> [String] {
            Self.bare {
                var rule = ApprovalRule()
                (rule.name, rule.when) = ("rest", when)
                $0.approvals = [rule]
            }.problems.map(\.description)
        }
        #expect(problems(" false\n") == [])
        #expect(problems("!true") == ["spec.approvals[0].from: must list at least one approver"])
    }
}
