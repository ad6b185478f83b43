import InterlockAPI
import KubeCore
import Testing

@testable import Gate

@Suite("The table of bounds")
struct PolicyBoundTests {
    @Test("every bound and every amount of a budget has an entry")
    func complete() {
        // scaleWindow is a setting of maxScaleStep and maxScaleFactor.
        let bounds = PolicyBounds.fields.map(\.name).filter { $0 != "scaleWindow" }
        let amounts = Budget.fields.map(\.name).filter { $0.hasPrefix("max") }.map { "budget.\($0)" }
        #expect(PolicyBound.all.map(\.name).sorted() == (bounds + amounts).sorted())
    }

    @Test("a check with an invalid expression is an error of its policy")
    func invalidCheck() {
        let policy = Fixture.policy { spec in
            var (check, object) = (Verification(), ObjectCheck())
            (check.name, object.expression) = ("ready", "object.status.")
            check.object = object
            spec.verification = PolicyVerification()
            spec.verification?.checks = [check]
        }
        #expect(policy.problems.map(\.field) == ["spec.verification.checks[0].object.expression"])
    }

    private static let pools = [
        Fixture.committed("a", Fixture.pool(replicas: 1)),
        Fixture.committed("a", namespace: "lab", Fixture.pool(replicas: 5)),
    ]

    @Test("a total for one namespace counts its pools only, also where the policy keeps no such sum")
    func scopes() {
        let policy = Fixture.bounds { $0.maxGPUs = 1_000 }
        let context = Fixture.context([policy], commitments: Self.pools)
        let input = GateInput(Fixture.request([BudgetTests.scale(2, 3)]), in: context)
        for (scope, nodes) in [(SpendScope.all, 9), (.namespace("shop"), 4), (.namespace("lab"), 5)] {
            let gpus = PolicyTotal(of: policy, .count(.gpus), for: scope, input: input)
            let cost = PolicyTotal(of: policy, .cost, for: scope, input: input)
            #expect(gpus.after == Int128(nodes * 8), "\(scope)")
            #expect(cost.after == Int128(nodes * 80) * 1_000_000, "\(scope)")
        }
    }

    @Test("GPUs can be limited for each namespace and for each agent, and others do not count")
    func gpusPerScope() {
        let request = Fixture.request([BudgetTests.scale(2, 3)]) { $0.agent?.name = "devops" }
        let denied = { (edit: (inout PolicyBounds) -> Void) in
            Gate.assess(request, in: Fixture.context([Fixture.bounds(edit)], commitments: Self.pools)).verdict.rules
                .filter { $0.decision == .deny }.map(\.message)
        }
        #expect(denied { ($0.maxGPUsPerNamespace, $0.maxGPUsPerAgent) = (32, 24) } == [])
        #expect(
            denied { $0.maxGPUsPerNamespace = 31 } == [
                """
                32 GPUs in namespace shop exceed the limit of 31 set by maxGPUsPerNamespace of policy guard; before the change, \
                the total is 24
                """
            ])
        #expect(
            denied { $0.maxGPUsPerAgent = 23 } == [
                """
                24 GPUs in agent shop/devops exceed the limit of 23 set by maxGPUsPerAgent of policy guard; before the change, \
                the total is 0
                """
            ])
    }

    @Test(
        "an hourly amount for each namespace is exceeded by one namespace, not by all together",
        arguments: [
            (400, []),
            (
                399,
                [
                    "400.00 USD per hour is committed for namespace lab, which exceeds the limit of 399.00 set by spec.budget.maxHourly"
                ]
            ),
        ]
            as [(Int64, [String])])
    func overruns(limit: Int64, messages: [String]) {
        let policy = Fixture.policy { spec in
            var budget = Budget()
            (budget.currency, budget.maxHourly, budget.division) = ("USD", Money(limit), .namespace)
            spec.budget = budget
        }
        let context = Fixture.context([policy], commitments: Self.pools)
        #expect(policy.totals(in: context.commitments)?.overruns == messages)
    }
}
