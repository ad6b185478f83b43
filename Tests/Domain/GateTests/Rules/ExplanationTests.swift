import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Why a rule asks")
struct ExplanationTests {
    private static func explain(_ policy: CompiledPolicy, _ request: ChangeRequest = Fixture.request())
        -> PlanExplanation
    {
        let context = Fixture.context([policy])
        return Gate.explain(Gate.assess(request, in: context), of: request, in: context)
    }

    private static func facts(_ when: String, _ request: ChangeRequest = Fixture.request()) -> [String] {
        let variables = [("nodes", "object.spec.replicas"), ("big", "variables.nodes >= 3 || plan.impact == 'High'")]
        let policy = ValidationTests.policy(variables: variables) { spec in
            spec.match.kinds = request.changes.map(\.kind)
            spec.approvals = [Fixture.rule { $0.when = when }]
        }
        return explain(policy, request).rules.flatMap(\.facts)
    }

    /// From 2 to 3 nodes, and from 160 to 240 USD per hour.
    static let answers: [(String, [String])] = [
        ("true", ["it requires approval for every change that it matches"]),
        (
            "plan.impact in ['High'] || cost.hourlyDelta > 50.0",
            ["the cumulative added cost per hour is 80.00 USD, more than 50"]
        ),
        ("plan.impact in ['Medium', 'High']", ["the impact is Medium"]),
        ("!(plan.impact in ['None', 'Low'])", ["the impact is Medium, not one of [None, Low]"]),
        (
            "!(cost.hourlyDelta <= 50 || agent.name == 'x')",
            ["the cumulative added cost per hour is 80.00 USD, more than 50", "the agent is devops, not x"]
        ),
        ("2 < object.spec.replicas", ["object.spec.replicas is 3, more than 2"]),
        (
            "object.spec.replicas > oldObject.spec.replicas",
            ["object.spec.replicas is 3, more than oldObject.spec.replicas (2)"]
        ),
        (
            "object != null && has(object.spec.region) && object.spec.region.startsWith('eu-')",
            ["object.spec.region (eu-west-1) starts with eu-"]
        ),
        ("!has(object.spec.instanceType)", ["object.spec.instanceType is not set"]),
        ("variables.big", ["variables.nodes is 3, at least 3"]),
        ("plan.changes.exists(c, c.operation == 'Apply')", ["plan.changes[0].operation is Apply"]),
        (
            "!['us', 'ap'].all(r, object.spec.region.startsWith(r))",
            ["object.spec.region (eu-west-1) does not start with us"]
        ),
        (
            "agent.enabled ? object.spec.replicas * 8 > 16 : false",
            ["agent.enabled is true", "object.spec.replicas * 8 is 24, more than 16"]
        ),
        ("namespaceObject.metadata.labels.env == 'prod'", ["namespaceObject.metadata.labels.env is prod"]),
        ("object.spec.nothing == 1 || plan.impact == 'Medium'", ["the impact is Medium"]),
        ("requester.groups.size() > 0", ["its condition cannot be evaluated yet: the requester's groups are unknown"]),
    ]

    @Test("the parts of a condition that are true are named, with their values", arguments: answers)
    func parts(when: String, facts: [String]) {
        #expect(Self.facts(when) == facts)
    }

    @Test("every condition that asks has facts", arguments: WhenTests.answers.filter(\.1).map(\.0))
    func everyCondition(when: String) {
        #expect(!Self.facts(when).isEmpty)
    }

    @Test(
        "no value of a ConfigMap is shown",
        arguments: [
            "object.data.pin != ''", "int(object.data.pin) > 5", "object.data['image'].startsWith('4')",
            "object.data.image + 'x' != 'y'", "object.data.exists(k, object.data[k] != '')", "object.data != {}",
            "[object.data.pin].exists(p, p != '')", "object.?data.?pin.orValue('') != ''",
        ])
    func secrets(when: String) {
        let data: JSONValue = ["pin": "471", "image": "471"]
        let change = TargetChange(name: "c", kind: .configMap, target: "app", before: [:], after: data)
        let facts = Self.facts(when, Fixture.request([change]))
        #expect(!facts.isEmpty && !facts.joined().contains("471"), "\(facts)")
    }

    @Test("a condition with hundreds of parts gives a few facts")
    func bounded() {
        let facts = Self.facts((1...250).map { "object.spec.replicas > -\($0)" }.joined(separator: " && "))
        #expect((1...7).contains(facts.count) && facts.allSatisfy { $0.utf8.count <= 450 }, "\(facts)")
    }

    @Test("a rule that denies says which part is false")
    func validation() {
        let policy = ValidationTests.policy(ValidationTests.rule("object.spec.replicas < 3 && agent.enabled"))
        #expect(Self.explain(policy).rules.map(\.facts) == [["object.spec.replicas is 3, at least 3"]])
    }

    @Test("spending moves a budget only when it is more than a twentieth of the limit")
    func drift() {
        func explanation(spent: Int64) -> PlanExplanation {
            var budget = BudgetEffect()
            (budget.limit, budget.before, budget.after) = (Money(1_000), Money(spent), Money(spent + 100))
            var explanation = PlanExplanation()
            explanation.budgets = [budget]
            explanation.budgetsAt = Fixture.now + .seconds(spent)
            return explanation
        }
        #expect(explanation(spent: 150).isClose(to: explanation(spent: 100)))
        #expect(!explanation(spent: 151).isClose(to: explanation(spent: 100)))
        #expect(!explanation(spent: 901).isClose(to: explanation(spent: 900)))
    }
}
