import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

private typealias Mixed = MixedFixture

@Suite("Plans of pools with several machines, and of references")
struct MixedPlanTests {
    @Test(
        "a step in GPUs has the impact of the most nodes that it can be",
        arguments: [
            ("l4.1", 16, 19, Impact.medium), ("l4.1", 16, 20, .high), ("l4.8", 64, 88, .medium),
            ("l4.8", 64, 96, .high),
            ("l4.8", 15, 16, .high), ("l4.8", 8, 9, .medium), ("l4.8", 16, 8, .medium), ("l4.8", 16, 7, .high),
            ("l4.4", 0, 4, .high),
        ])
    func steps(smallest: String, from: Int, to: Int, impact: Impact) {
        let plan = Mixed.assess(
            from: Mixed.pool(from, [smallest, "h100.8"]), to: Mixed.pool(to, [smallest, "h100.8"])
        ).plan
        #expect(plan.impact == impact)
        #expect(plan.changes.first?.effect == "\(from) → \(to) GPUs")
    }

    @Test("small steps in GPUs add up")
    func sum() {
        var change = Mixed.change(from: Mixed.pool(19, ["l4.1"]), to: Mixed.pool(20, ["l4.1"]))
        change.unapproved = [UnapprovedStep(at: Fixture.now, replicas: 16, floor: 0)]
        let plan = Gate.assess(Fixture.request([change]), in: Fixture.context([Mixed.grant()], books: [Mixed.book]))
            .plan
        #expect(plan.impact == .high)
        #expect(plan.changes.first?.sum == "16 → 20 GPUs within 1h without approval, +4.00 USD per hour")
    }

    @Test("other lists are other hardware and replace no node; another order is nothing")
    func lists() {
        let before = Mixed.pool(8, ["l4.1", "l4.4"])
        let others = [
            Mixed.pool(8, ["l4.1", "l4.4", "l4.8"]),
            Mixed.pool(8, ["l4.1", "l4.4"]) { $0.capacityTypes = [.onDemand, .spot] },
            Mixed.pool(8, ["l4.1", "l4.4"]) { $0.provider.nodePool?.notSold = ["b200.8"] },
        ]
        for after in others {
            let plan = Mixed.assess(from: before, to: after).plan
            #expect(plan.impact == .high && plan.changes.first?.effect == nil && plan.cost?.hourlyOverlap == nil)
        }
        #expect(Mixed.assess(from: before, to: Mixed.pool(8, ["l4.4", "l4.1"])).plan.impact == .low)
    }

    @Test("the plan names the NodePool, and the mix behind its cost")
    func mix() {
        let plan = Mixed.assess(from: nil, to: Mixed.pool(18, ["l4.1", "h100.8"])).plan
        #expect(plan.changes.first?.effect == "governs NodePool gpu with up to 18 GPUs")
        #expect(plan.cost?.hourlyAfter == Money(162))
        #expect(plan.cost?.note == "GPUNodePool gpu costs most as 2 × h100.8 OnDemand and 2 × l4.1 OnDemand")
    }

    @Test("the deletion of a reference saves nothing, and needs an approval")
    func deletion() {
        let assessment = Mixed.assess(from: Mixed.pool(14, ["l4.1"]), to: nil)
        #expect(
            assessment.plan.changes.first?.effect
                == "releases NodePool gpu, whose nodes keep running and no longer count toward any budget")
        #expect(assessment.plan.cost?.hourlyDelta == .zero)
        #expect(assessment.plan.impact == .destructive && assessment.verdict.decision == .requireApproval)
    }

    @Test("a reference to another object adds its cost to that of the first")
    func elsewhere() {
        let after = Mixed.pool(2, ["l4.1"]) { $0.provider.nodePool?.name = "other" }
        let plan = Mixed.assess(from: Mixed.pool(14, ["l4.1"]), to: after).plan
        #expect(
            plan.changes.first?.effect?.hasPrefix("governs NodePool other with up to 2 GPUs; releases NodePool gpu")
                == true)
        #expect(plan.cost?.hourlyDelta == Money(2) && plan.impact == .high)
    }

    @Test("letting go needs no approval only where the pool never had a size")
    func empty() {
        var none = Mixed.pool(0, ["l4.1"])
        none.provider = Fixture.pool().provider
        for after in [nil, none] {
            var change = Mixed.change(from: Mixed.pool(0, ["l4.1"]), to: after)
            let context = Fixture.context([], books: [Mixed.book])
            #expect(Gate.assess(Fixture.request([change]), in: context).verdict.decision == .allow)
            change.scaling.record(from: 8, to: 0, at: Fixture.now)
            #expect(Gate.assess(Fixture.request([change]), in: context).verdict.decision == .requireApproval)
        }
    }

    @Test("letting go pays for no other change of the task")
    func noCredit() {
        let policy = Fixture.policy { spec in
            spec.budget = Budget()
            spec.budget?.currency = "USD"
            spec.budget?.maxPerTask = Money(10)
        }
        let changes = [
            Mixed.change(from: Mixed.pool(16, ["h100.8"]), to: nil),
            Fixture.change("more", to: Fixture.pool(replicas: 3)),
        ]
        let context = Fixture.context([policy], books: [Mixed.book, Fixture.book("classes")])
        let assessment = Gate.assess(Fixture.request(changes), in: context)
        #expect(assessment.ruleNames == ["guard/budget.maxPerTask"])
        #expect(assessment.plan.cost?.hourlyDelta == Money(80))
    }
}
