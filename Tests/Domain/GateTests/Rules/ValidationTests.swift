import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Rules in CEL")
struct ValidationTests {
    static func rule(
        _ expression: String, name: String = "sized", _ edit: (inout RuleValidation) -> Void = { _ in }
    ) -> RuleValidation {
        var rule = RuleValidation()
        (rule.name, rule.expression) = (name, expression)
        edit(&rule)
        return rule
    }

    static func policy(
        _ rules: RuleValidation..., variables: [(String, String)] = [],
        _ edit: (inout GuardPolicySpec) -> Void = { _ in }
    ) -> CompiledPolicy {
        Fixture.policy { spec in
            var made = PolicyRules()
            made.validations = rules
            made.variables = variables.map { name, expression in
                var variable = RuleVariable()
                (variable.name, variable.expression) = (name, expression)
                return variable
            }
            spec.rules = made
            edit(&spec)
        }
    }

    static func assess(_ policy: CompiledPolicy, _ edit: (inout ChangeRequest) -> Void = { _ in }) -> Assessment {
        Gate.assess(
            Fixture.request([Fixture.change(to: Fixture.pool(replicas: 3))], edit), in: Fixture.context([policy]))
    }

    @Test("a rule that is false denies, with its messageExpression, its message, or its expression")
    func messages() {
        let expression = "object.spec.replicas < 3"
        #expect(Self.assess(Self.policy(Self.rule("object.spec.replicas == 3"))).verdict.decision == .allow)
        #expect(
            Self.assess(Self.policy(Self.rule(expression))).messages(of: "guard/sized") == [
                "GPUNodePool h100 violates rule sized of policy guard: object.spec.replicas < 3"
            ])
        #expect(
            Self.assess(Self.policy(Self.rule(expression) { $0.message = "too\nlarge" })).messages(of: "guard/sized")
                == ["too large"])
        let told = Self.rule(expression) {
            $0.message = "too large"
            $0.messageExpression = "object.metadata.name + ' has ' + string(object.spec.replicas) + ' nodes'"
        }
        #expect(Self.assess(Self.policy(told)).messages(of: "guard/sized") == ["h100 has 3 nodes"])
        let broken = Self.rule(expression) {
            $0.message = "too large"
            $0.messageExpression = "object.spec.nothing"
        }
        #expect(Self.assess(Self.policy(broken)).messages(of: "guard/sized") == ["too large"])
    }

    @Test("a rule can warn, or require the approval that it names, or else that of anybody but the requester")
    func decisions() {
        let warning = Self.assess(Self.policy(Self.rule("false") { $0.decision = .warn }))
        #expect(warning.verdict.decision == .warn)
        let asking = Self.assess(Self.policy(Self.rule("false") { $0.decision = .requireApproval }))
        #expect(asking.verdict.decision == .requireApproval)
        #expect(asking.requirements == [ApprovalRequirement(rule: "guard/sized")])
        let naming = Self.rule("false") {
            $0.decision = .requireApproval
            $0.approval = "people"
        }
        let named = Self.assess(
            Self.policy(naming) {
                $0.approvals = [
                    Fixture.rule {
                        $0.when = "false"
                        $0.quorum = 2
                    }
                ]
            })
        #expect(named.requirements.map(\.rule) == ["guard/sized"])
        #expect(named.requirements.first?.quorum == 2 && named.requirements.first?.from.groups == ["approvers"])
    }

    @Test("a rule is checked for each matching change that changes something")
    func changes() {
        let policy = Self.policy(
            Self.rule("object.spec.replicas < 3") { $0.messageExpression = "object.metadata.name" }
        ) { $0.match.objectSelector = MatchingTests.search }
        let changes = [
            Fixture.change("a", target: "a", labels: ["team": "search"], to: Fixture.pool(replicas: 3)),
            Fixture.change("b", target: "b", to: Fixture.pool(replicas: 3)),
            Fixture.change("c", target: "c", labels: ["team": "search"], to: Fixture.pool(replicas: 4)),
            Fixture.change(
                "d", target: "d", labels: ["team": "search"], from: Fixture.pool(replicas: 9),
                to: Fixture.pool(replicas: 9)),
        ]
        let assessment = Gate.assess(Fixture.request(changes), in: Fixture.context([policy]))
        #expect(assessment.messages(of: "guard/sized") == ["a", "c"])
    }

    @Test(
        "a rule sees the nodes that bounds count, whichever fields a pool leaves out",
        arguments: [(nil, 20, false), (nil, 21, true), (21, 2, true), (4, 2, false), (nil, 0, false)]
            as [(Int?, Int, Bool)])
    func nodes(replicas: Int?, floor: Int, isDenied: Bool) {
        let policy = Self.policy(Self.rule("object.spec.replicas <= 20"))
        let pool = Fixture.pool {
            $0.replicas = replicas
            $0.floor = floor
        }
        let created = Fixture.request([Fixture.change(from: nil, to: pool)])
        #expect(Gate.assess(created, in: Fixture.context([policy])).ruleNames == (isDenied ? ["guard/sized"] : []))
        let bound = Fixture.bounds { $0.maxNodesPerPool = 20 }
        #expect(Gate.assess(created, in: Fixture.context([bound])).verdict.decision == (isDenied ? .deny : .allow))
    }

    @Test("a rule sees the higher of two numbers that grow, and the nodes that there were before")
    func growth() {
        let policy = Self.policy(
            Self.rule("object.spec.replicas <= 20"), Self.rule("oldObject.spec.replicas == 7", name: "before"))
        let before = Fixture.pool {
            $0.replicas = nil
            $0.floor = 7
        }
        var change = Fixture.change(from: before, to: Fixture.pool(replicas: 18))
        #expect(Gate.assess(Fixture.request([change]), in: Fixture.context([policy])).ruleNames == [])
        change.otherGrowth = NodeGrowth(before: 40, after: 50)
        #expect(Gate.assess(Fixture.request([change]), in: Fixture.context([policy])).ruleNames == ["guard/sized"])
    }

    @Test("object is null for a deletion, and oldObject for a creation")
    func absent() {
        let policy = Self.policy(
            Self.rule("object != null", name: "kept"), Self.rule("oldObject != null", name: "known"))
        func ruleNames(_ change: TargetChange) -> [String] {
            Gate.assess(Fixture.request([change]), in: Fixture.context([policy])).ruleNames
        }
        #expect(ruleNames(Fixture.change(to: nil as GPUNodePoolSpec?)) == ["guard/kept"])
        #expect(ruleNames(Fixture.change(from: nil, to: Fixture.pool())) == ["guard/known"])
    }

    @Test("a variable can use earlier ones, and is evaluated only if an expression reads it")
    func variables() {
        let policy = Self.policy(
            Self.rule("variables.double == 6"), Self.rule("true || variables.broken", name: "lazy"),
            variables: [
                ("nodes", "object.spec.replicas"), ("double", "variables.nodes * 2"),
                ("broken", "object.spec.nothing == 1"),
            ])
        #expect(policy.problems.isEmpty)
        #expect(Self.assess(policy).verdict.decision == .allow)
        let early = Self.policy(Self.rule("true"), variables: [("a", "variables.b"), ("b", "1")])
        #expect(
            early.problems.map(\.description) == [
                "spec.rules.variables[0].expression:1:1: undeclared reference to 'variables'"
            ] || early.problems.map(\.field) == ["spec.rules.variables[0].expression"])
    }

    @Test(
        "a rule that cannot be evaluated denies where it is enforced, and warns in Warn and Audit",
        arguments: [
            ("object.spec.nothing == 1", "no such key: nothing"),
            ("1 / (object.spec.replicas - 3) > 0", "division by zero"),
        ])
    func broken(expression: String, reason: String) throws {
        let enforced = Self.assess(Self.policy(Self.rule(expression)))
        let message = try #require(enforced.messages(of: "guard/sized").first)
        #expect(enforced.verdict.decision == .deny)
        #expect(
            message.hasPrefix("rule sized of policy guard could not be evaluated for GPUNodePool h100: \(reason)"),
            "\(message)")
        for enforcement in [Enforcement.warn, .audit] {
            let advised = Self.assess(Self.policy(Self.rule(expression)) { $0.enforcement = enforcement })
            #expect(advised.advisories.filter { $0.rule == "sized" }.map(\.decision) == [.warn])
            #expect(advised.verdict.warnings.contains { $0.rule == "sized" } == (enforcement == .warn))
        }
    }

    /// One of each kind: a pool, an agent, a resource of a cloud, and a pool that goes.
    private static let kinds: [TargetChange] = {
        var network = CloudResourceSpec()
        network.type = "aws_vpc"
        return [
            Fixture.change("pool", target: "pool", to: Fixture.pool(replicas: 3)),
            Fixture.change("agent", target: "agent", to: Fixture.agent { $0.model = "acme-2" }),
            TargetChange(name: "vpc", kind: .cloudResource, target: "vpc", before: nil, after: network.json),
            TargetChange(
                name: "gone", kind: .cloudResource, target: "gone", targetUID: "gone", operation: .delete,
                before: network.json, after: nil),
        ]
    }()

    @Test(
        "without kinds in the policy, a rule applies to kinds that have the fields it reads",
        arguments: [
            ("object.spec.replicas <= 20", [TargetKind](), [String]()), ("object.spec.replicas <= 2", [], ["pool"]),
            ("variables.nodes <= 2", [], ["pool"]), ("object.spec.model == 'acme-1'", [], ["agent"]),
            // Named kinds, and fields that nothing has, are asked of all.
            ("object.spec.replicas <= 20", [.gpuNodePool, .cloudResource], ["vpc"]),
            ("object.spec.replica <= 20", [], ["pool", "agent", "vpc"]),
            // What decides without the field decides.
            (
                "object != null && object.kind == 'GPUNodePool' && object.spec.replicas <= 20", [],
                ["agent", "vpc", "gone"]
            ),
        ])
    func kinds(expression: String, kinds: [TargetKind], denied: [String]) {
        let policy = Self.policy(Self.rule(expression), variables: [("nodes", "object.spec.replicas")]) {
            $0.match.kinds = kinds
        }
        let messages = Gate.assess(Fixture.request(Self.kinds), in: Fixture.context([policy]))
            .messages(of: "guard/sized")
        #expect(messages.count == denied.count, "\(messages)")
        for name in denied {
            #expect(
                messages.contains { $0.contains(" \(name):") || $0.contains(" \(name) violates") },
                "\(name): \(messages)")
        }
    }

    @Test(
        "a rule about object does not apply to deletions, unless the policy matches deletions",
        arguments: [
            ("!object.spec.gpuClass.startsWith('nvidia-h100')", [InterlockAPI.Operation](), false),
            ("!object.spec.gpuClass.startsWith('nvidia-h100')", [.delete], true), ("object != null", [], true),
            ("oldObject.spec.replicas == 0", [], true),
        ])
    func deletions(expression: String, operations: [InterlockAPI.Operation], isDenied: Bool) {
        let policy = Self.policy(Self.rule(expression)) { $0.match.operations = operations }
        let request = Fixture.request([Fixture.change(to: nil as GPUNodePoolSpec?)])
        let assessment = Gate.assess(request, in: Fixture.context([policy]))
        #expect(!assessment.messages(of: "guard/sized").isEmpty == isDenied)
    }

    @Test("a condition about other kinds leaves the change to the baseline approval")
    func foreignApprovals() {
        let policy = Self.policy {
            $0.approvals = [Fixture.rule { $0.when = "object.spec.replicas > 8" }]
        }
        func requirements(_ changes: TargetChange...) -> [String] {
            Gate.assess(Fixture.request(changes), in: Fixture.context([policy])).requirements.map(\.rule)
        }
        #expect(requirements(Self.kinds[0], Self.kinds[2]) == [])
        #expect(requirements(Self.kinds[0], Self.kinds[3]) == ["baseline/high-impact"])
        #expect(requirements(Fixture.change(to: Fixture.pool(replicas: 9)), Self.kinds[2]) == ["guard/people"])
    }

    @Test(
        "rules have the CEL libraries of Kubernetes, and some more",
        arguments: [
            "math.greatest(1, object.spec.replicas) == 3", "cel.bind(n, object.spec.replicas, n * n == 9)",
            "base64.encode(b'a') == 'YQ=='", "regex.replace('a-1', '[0-9]', 'n') == 'a-n'", "'ab'.reverse() == 'ba'",
            "'a1'.find('[0-9]') == '1'", "quantity('1Gi').isGreaterThan(quantity('1Mi'))",
            "[1, 2].transformList(i, v, i + v) == [1, 3]",
        ])
    func libraries(expression: String) {
        let policy = Self.policy(Self.rule(expression))
        #expect(policy.problems.map(\.description) == [])
        #expect(Self.assess(policy).messages(of: "guard/sized") == [])
    }

    @Test("a rule that exceeds the cost limit denies")
    func cost() throws {
        let list = "[" + Array(repeating: "1", count: 100).joined(separator: ",") + "]"
        let costly = "\(list).all(a, \(list).all(b, \(list).all(c, a + b + c < 10)))"
        let message = try #require(
            Self.assess(Self.policy(Self.rule(costly))).messages(of: "guard/sized").first)
        #expect(message.contains("could not be evaluated") && message.contains("cost"), "\(message)")
    }

    @Test("an expression that does not compile blocks what the policy matches, with line and column")
    func invalid() {
        let policy = Self.policy(
            Self.rule("object.spec.replicas > > 3"), Self.rule("1 + 1", name: "number"),
            Self.rule("false", name: "asks") {
                $0.decision = .requireApproval
                $0.approval = "nobody-known"
            }, Self.rule("true", name: "asks"))
        let problems = policy.problems.map(\.description)
        #expect(problems.contains { $0.hasPrefix("spec.rules.validations[0].expression:1:24: ") }, "\(problems)")
        #expect(
            problems.contains { $0.hasPrefix("spec.rules.validations[1].expression:1:3: expected type 'bool'") },
            "\(problems)")
        #expect(problems.contains("spec.rules.validations[2].approval: spec.approvals has no rule nobody-known"))
        #expect(problems.contains("spec.rules.validations[3].name: asks is listed twice"))
        #expect(Self.assess(policy).verdict.decision == .deny)
    }

    static func matching(_ condition: String) -> CompiledPolicy {
        Fixture.policy { spec in
            var made = MatchCondition()
            (made.name, made.expression) = ("scope", condition)
            spec.matchConditions = [made]
            spec.halt = true
        }
    }

    @Test(
        "a policy matches where its match conditions are true or have no answer",
        arguments: [
            ("object.spec.replicas == 3", true), ("object.spec.replicas == 4", false),
            ("object.spec.nothing == 1", true), ("requester.groups.size() == 0", true),
            ("agent.riskClass == 'Autonomous'", false),
        ])
    func conditions(condition: String, isMatching: Bool) {
        #expect(Self.assess(Self.matching(condition)).ruleNames.contains("guard/halt") == isMatching)
    }

    @Test("a rule that reads an unknown field denies, unless the rest decides or the request allows it")
    func unproven() {
        let policy = Self.policy(Self.rule("object.spec.replicas <= 100"))
        func assess(_ isAllowed: Bool, _ policy: CompiledPolicy) -> Assessment {
            var change = Fixture.change(to: Fixture.pool(replicas: 3))
            change.unproven = [UnprovenField(field: "replicas", reason: "desired_size is known only after apply")]
            let request = Fixture.request([change]) { $0.allowsUnproven = isAllowed }
            return Gate.assess(request, in: Fixture.context([policy]))
        }
        let message = """
            GPUNodePool h100 cannot be checked against rule sized of policy guard: desired_size is known only after apply
            """
        #expect(assess(false, policy).messages(of: "guard/sized") == [message])
        #expect(assess(false, policy).verdict.rules.contains { $0.rule == "sized" && $0.decision == .deny })
        #expect(assess(true, policy).verdict.rules.contains { $0.rule == "sized" && $0.decision == .warn })
        let whole = Self.policy(Self.rule("object == null || has(object.spec) && object.spec.region == 'eu-west-1'"))
        #expect(assess(false, whole).messages(of: "guard/sized").isEmpty)
        let decided = Self.policy(Self.rule("object.spec.region == 'eu-west-1' || object.spec.replicas <= 100"))
        #expect(assess(false, decided).messages(of: "guard/sized").isEmpty)
    }

    @Test("rules can read the task, the agent's configuration and the budget")
    func documents() {
        let policy = Self.policy(
            Self.rule("task.spec.objective.contains('nightly')", name: "task"),
            Self.rule("agent.spec.model == 'acme-1'", name: "agent"),
            Self.rule("budget.hourlyAfter <= budget.maxHourly * 0.5", name: "budget")
        ) {
            $0.budget = Budget()
            $0.budget?.currency = "USD"
            $0.budget?.maxHourly = Money(479)
        }
        let assessment = Self.assess(policy) { request in
            request.task = ["spec": ["objective": "Finish the nightly job"]]
            request.agent?.spec = Fixture.agent().json
        }
        // Three nodes of 80 are 240, and half of the budget is 239.50.
        #expect(assessment.ruleNames == ["guard/budget"])
    }

    @Test("an admitted object is checked against the rules that deny, as if it did not change")
    func admitted() {
        let policy = Self.policy(
            Self.rule("object.spec.replicas < 8") { $0.message = "at most 7 nodes" },
            Self.rule("oldObject.spec.replicas == object.spec.replicas", name: "same"),
            Self.rule("task.spec.objective != ''", name: "tasks"),
            Self.rule("false", name: "warns") { $0.decision = .warn })
        #expect(AdmittedObjectTests.violations(policy) == ["at most 7 nodes"])
    }
}
