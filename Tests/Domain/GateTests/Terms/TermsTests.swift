import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("Terms")
struct TermsTests {
    private static func context(message: String, decision: RuleDecision = .requireApproval) -> GateContext {
        var rule = RuleValidation()
        (rule.name, rule.expression) = ("small", "object.spec.replicas < 2")
        (rule.message, rule.decision) = (message, decision)
        return Fixture.context([
            Fixture.policy {
                $0.rules = PolicyRules()
                $0.rules?.validations = [rule]
            }
        ])
    }

    /// A release that changes one of these invalidates approvals and signatures, unless it also accepts the old value.
    @Test("the digests are pinned")
    func pinned() throws {
        let (request, context) = (Fixture.request(), Self.context(message: "is too large"))
        let assessment = Gate.assess(request, in: context)
        #expect(assessment.plan.digest == "sha256:e81e61d17e8351b1b01e4d0658c3b9a582c2ae830e3dbb3863e7ab07d7109d06")
        // The second review digest, and the last digest below, are those of 0.3.0.
        #expect(
            assessment.reviewDigests == [
                "sha256:6e6445d11822a69fe0c7cce0af1dd3d275e8b031bf34517422f4fa19e7751d24",
                "sha256:fd64e8e454df9e58b389b9aee3c42018d3e04ba38808f309a3b38321bc0fbc51",
            ])
        let rules = assessment.verdict.rules.map { rule in
            var rule = rule
            rule.content = assessment.contents[rule.name.description]?.earlierDigest
            return rule
        }
        #expect(
            EarlierDigests.digest(of: request, cost: assessment.plan.cost, rules: rules)
                == "sha256:bac562077e841d696d7d3d6a321e9a98db0a37c737c787bdd13e2931a81ab269")
    }

    @Test("a message is no part of a digest")
    func message() {
        let plans = ["is too lrage", "is too large"].map {
            Gate.assess(Fixture.request(), in: Self.context(message: $0)).plan
        }
        #expect(plans[0].digest == plans[1].digest && plans[0].reviewDigest == plans[1].reviewDigest)
    }

    @Test("a lease across a price change keeps its digest while its worst case moves")
    func datedPrice() {
        var (before, after) = (
            Fixture.price(gpuClass: "nvidia-h100-80gb", 10), Fixture.price(gpuClass: "nvidia-h100-80gb", 12)
        )
        before.until = Fixture.now + .seconds(86_400)
        after.from = before.until
        let plans = [0, 1, 3_600].map { seconds in
            let context = Fixture.context(
                DigestTests.policies, books: [Fixture.book("dated", [before, after])],
                now: Fixture.now + .seconds(seconds))
            return Gate.assess(Fixture.request { $0.lease = .hours(72) }, in: context).plan
        }
        #expect(Set(plans.map(\.cost?.worstCase)).count == 3 && Set(plans.map(\.digest)).count == 1)
        #expect(plans[0].terms?.hourlyIncrease == Money(96))
    }

    @Test("a corrected message does not block a rollback to what violated the rule before")
    func rollback() {
        let (two, one) = (Fixture.pool(replicas: 2), Fixture.pool(replicas: 1))
        let tolerated = Gate.toleratedViolations(
            before: Fixture.request([Fixture.change(from: two, to: one)]),
            in: Self.context(message: "lrage", decision: .deny))
        let (back, corrected) = (
            Fixture.request([Fixture.change(from: one, to: two)]), Self.context(message: "large", decision: .deny)
        )
        #expect(Gate.objection(to: back, for: .rollback(tolerated: tolerated), in: corrected) == nil)
        #expect(Gate.objection(to: back, for: .rollback(tolerated: []), in: corrected) != nil)
    }
}
