import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Fields of Terraform plans that are not known yet, and cloud resources")
struct UnprovenTests {
    struct Case: CustomTestStringConvertible, Sendable {
        let testDescription: String
        let field: String
        let rule: String
        let policy: CompiledPolicy

        init(_ field: String, _ rule: String, _ edit: (inout PolicyBounds) -> Void) {
            testDescription = "\(rule) needs \(field)"
            self.field = field
            self.rule = rule
            policy = Fixture.bounds(edit)
        }
    }

    static let cases = [
        Case("gpuClass", "gpuClasses") { $0.gpuClasses = NameBounds(deny: ["nvidia-a100-*"]) },
        Case("region", "regions") { $0.regions = NameBounds(deny: ["us-*"]) },
        Case("instanceType", "instanceTypes") { $0.instanceTypes = NameBounds(deny: ["p4d*"]) },
        Case("replicas", "maxNodesPerPool") { $0.maxNodesPerPool = 100 },
        Case("replicas", "maxScaleStep") { $0.maxScaleStep = 100 },
        Case("replicas", "maxGPUs") { $0.maxGPUs = 10_000 },
        Case("gpusPerNode", "maxGPUs") { $0.maxGPUs = 10_000 },
    ]

    private func request(unproven field: String, _ edit: (inout ChangeRequest) -> Void = { _ in }) -> ChangeRequest {
        var change = Fixture.change(to: Fixture.pool(replicas: 3))
        change.unproven = [UnprovenField(field: field, reason: "\(field) is known only after apply")]
        return Fixture.request([change], edit)
    }

    @Test(
        "the rule that needs the field denies with the reason; where the request allows it, the rule warns",
        arguments: cases)
    func needed(_ test: Case) throws {
        let denied = Gate.assess(request(unproven: test.field), in: Fixture.context([test.policy]))
        let verdict = try #require(denied.verdict.rules.first { $0.rule == test.rule })
        #expect(verdict.decision == .deny)
        #expect(verdict.message.contains("\(test.field) is known only after apply"))
        let lenient = Gate.assess(
            request(unproven: test.field) { $0.allowsUnproven = true }, in: Fixture.context([test.policy]))
        #expect(lenient.verdict.rules.first { $0.rule == test.rule }?.decision == .warn)
        #expect(lenient.verdict.decision < .deny, "\(lenient.verdict.rules)")
    }

    @Test("a rule that does not need the field is not affected")
    func notNeeded() {
        let policy = Fixture.bounds { $0.regions = NameBounds(allow: ["eu-west-1"]) }
        let assessment = Gate.assess(request(unproven: "encryption.atRest"), in: Fixture.context([policy]))
        #expect(assessment.verdict.rules == [])
    }

    @Test("an unknown cost denies, and an unknown size has High impact")
    func cost() {
        let assessment = Gate.assess(request(unproven: "replicas"), in: Fixture.context())
        #expect(assessment.verdict.rules.map(\.rule) == ["price"])
        #expect(assessment.plan.impact == .high)
        #expect(assessment.plan.cost == nil)
    }

    @Test(
        "a selector with unknown labels may match, unless the known labels decide",
        arguments: [
            (UnprovenLabels(keys: ["env": "tags is known only after apply"]), ["team": "search"], true),
            (UnprovenLabels(keys: ["env": "tags is known only after apply"]), ["team": "web"], false),
            (UnprovenLabels(others: "tags is known only after apply"), ["team": "search"], true),
            (UnprovenLabels(others: "tags is known only after apply"), [:], true),
            (UnprovenLabels(others: "tags is known only after apply"), ["env": "prod"], false),
            (UnprovenLabels(keys: ["owner": "tags is known only after apply"]), ["team": "search"], false),
            (UnprovenLabels(), ["team": "search", "env": "nonprod"], true),
        ])
    func labels(unproven: UnprovenLabels, known: [String: String], isMatching: Bool) {
        let policy = Fixture.policy {
            $0.match.objectSelector = LabelSelector(
                matchLabels: ["env": "nonprod"],
                matchExpressions: [.init(key: "team", operator: .isIn, values: ["search"])])
            var bounds = PolicyBounds()
            bounds.gpuClasses = NameBounds(deny: ["nvidia-h100-*"])
            bounds.maxGPUs = 1
            $0.bounds = bounds
        }
        var change = Fixture.change(labels: known, to: Fixture.pool(replicas: 3))
        change.unprovenLabels = unproven
        let assessment = Gate.assess(Fixture.request([change]), in: Fixture.context([policy]))
        #expect(assessment.ruleNames == (isMatching ? ["guard/gpuClasses", "guard/maxGPUs"] : []))
    }

    @Test("a rule that reads an unknown label has the reason in its message")
    func labelRules() {
        let policy = ValidationTests.policy(ValidationTests.rule("object.metadata.labels['env'] == 'prod'"))
        var change = Fixture.change(to: Fixture.pool(replicas: 3))
        change.unprovenLabels.keys["env"] = "tags.env is known only after apply"
        let messages = Gate.assess(Fixture.request([change]), in: Fixture.context([policy])).messages(of: "guard/sized")
        #expect(messages.first?.hasSuffix("of policy guard: tags.env is known only after apply") == true)
    }

    @Test(
        "a pool that violates a bound may become smaller, even if other fields are not known",
        arguments: [
            ("encryption.atRest", true), ("region", true), ("capacityType", true), ("replicas", false),
            ("gpuClass", false), ("gpusPerNode", false),
        ])
    func down(field: String, isAllowed: Bool) {
        var change = Fixture.change(from: Fixture.pool(replicas: 6), to: Fixture.pool(replicas: 3))
        change.unproven = [UnprovenField(field: field, reason: "\(field) is known only after apply")]
        let policy = Fixture.bounds { $0.gpuClasses = NameBounds(deny: ["nvidia-h100-*"]) }
        let assessment = Gate.assess(Fixture.request([change]), in: Fixture.context([policy]))
        #expect(assessment.ruleNames.contains("guard/gpuClasses") != isAllowed)
    }

    @Test("bounds on growth apply to the size and to the limit of a scaling group separately")
    func growth() {
        func ruleNames(_ edit: (inout PolicyBounds) -> Void) -> [String] {
            var change = Fixture.change(from: Fixture.pool(replicas: 4), to: Fixture.pool(replicas: 10))
            change.otherGrowth = NodeGrowth(before: 2, after: 6)
            return Gate.assess(Fixture.request([change]), in: Fixture.context([Fixture.bounds(edit)])).ruleNames
        }
        #expect(ruleNames { $0.maxScaleFactor = FixedDecimal(3) } == [])
        #expect(ruleNames { $0.maxScaleFactor = FixedDecimal(millionths: 2_600_000) } == ["guard/maxScaleFactor"])
        #expect(ruleNames { $0.maxScaleStep = 5 } == ["guard/maxScaleStep"])
        #expect(ruleNames { $0.maxScaleStep = 6 } == [])
    }

    private func resource(_ encrypted: Bool?, region: String = "eu-west-1") -> CloudResourceSpec {
        var spec = CloudResourceSpec()
        spec.type = "aws_db_instance"
        spec.regions = [region]
        spec.stores = [DataStore(kind: "Database", part: nil, isEncryptedAtRest: encrypted)]
        return spec
    }

    private func assess(
        from before: CloudResourceSpec?, to after: CloudResourceSpec?, _ bounds: (inout PolicyBounds) -> Void = { _ in }
    ) -> Assessment {
        let change = TargetChange(
            name: "db", kind: .cloudResource, target: "aws_db_instance.db", targetUID: before == nil ? nil : "db",
            operation: after == nil ? .delete : .apply, before: before?.json, after: after?.json)
        return Gate.assess(Fixture.request([change]), in: Fixture.context([Fixture.bounds(bounds)]))
    }

    @Test("bounds on encryption and regions apply to cloud resources")
    func bounds() {
        let open = assess(from: nil, to: resource(false)) { $0.requireEncryptionAtRest = true }
        #expect(
            open.verdict.rules.map(\.message) == [
                "Database aws_db_instance.db is not encrypted at rest, as requireEncryptionAtRest of policy guard requires"
            ])
        #expect(assess(from: nil, to: resource(true)) { $0.requireEncryptionAtRest = true }.verdict.decision == .allow)
        let far = assess(from: nil, to: resource(true, region: "us-east-1")) {
            $0.regions = NameBounds(allow: ["eu-west-1"])
        }
        #expect(far.verdict.rules.map(\.rule) == ["regions"])
    }

    @Test("the impact of a cloud resource depends on its change")
    func impact() {
        var replaced = resource(true)
        replaced.isReplaced = true
        #expect(assess(from: nil, to: resource(true)).plan.impact == .low)
        #expect(assess(from: resource(true), to: resource(false)).plan.impact == .high)
        #expect(assess(from: resource(true), to: nil).plan.impact == .destructive)
        #expect(assess(from: resource(true), to: replaced).plan.impact == .destructive)
    }
}
