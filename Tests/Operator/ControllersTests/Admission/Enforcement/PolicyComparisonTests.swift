import JSON
import KubeCore
import Testing

@testable import Controllers

@Suite("Comparing the admission policies of a cluster with the expected ones")
struct PolicyComparisonTests {
    struct Alteration: CustomTestStringConvertible, Sendable {
        let testDescription: String
        let message: String
        let objects: [JSONValue]

        init(
            _ testDescription: String, _ message: String,
            _ edit: (_ policy: inout JSONValue, _ binding: inout JSONValue) -> Void
        ) {
            self.testDescription = testDescription
            self.message = message
            var policy = PolicyFixture.served(PolicyFixture.policy)
            var binding = PolicyFixture.served(PolicyFixture.binding)
            edit(&policy, &binding)
            objects = [policy, binding].filter { !$0.isNull }
        }
    }

    static let alterations: [Alteration] = [
        Alteration("the policy is gone", "ValidatingAdmissionPolicy test-approvals is missing") { policy, _ in
            policy = .null
        },
        Alteration("the binding is gone", "ValidatingAdmissionPolicyBinding test-approvals is missing") { _, binding in
            binding = .null
        },
        Alteration("the policy is being deleted", "ValidatingAdmissionPolicy test-approvals is being deleted") {
            policy, _ in policy["metadata"]?["deletionTimestamp"] = "2026-11-21T10:00:00Z"
        },
        Alteration("one character of an expression", "was altered at spec.validations[0].expression") { policy, _ in
            policy["spec"]?["validations"] = [
                ["expression": "object.metadata.name != request.userInfo.username", "message": "not yours"],
                ["expression": "true"],
            ]
        },
        Alteration("a missing validation", "spec.validations[1].expression was removed") { policy, _ in
            policy["spec"]?["validations"] = [
                ["expression": "object.metadata.name == request.userInfo.username", "message": "not yours"]
            ]
        },
        Alteration("a failure admits the write", "spec.failurePolicy is \"Ignore\", not \"Fail\"") { policy, _ in
            policy["spec"]?["failurePolicy"] = "Ignore"
        },
        Alteration("a condition that excludes a user", "was altered: spec.matchConditions") { policy, _ in
            policy["spec"]?["matchConditions"] = [
                ["name": "not-me", "expression": "request.userInfo.username != 'me'"]
            ]
        },
        Alteration("a missing operation", "spec.matchConstraints.resourceRules[0].operations[1] was removed") {
            policy, _ in
            policy["spec"]?["matchConstraints"]?["resourceRules"] = [PolicyFixture.rule(["CREATE"], scope: "*")]
        },
        Alteration("a rule that excludes", "spec.matchConstraints.excludeResourceRules[0]") { policy, _ in
            policy["spec"]?["matchConstraints"]?["excludeResourceRules"] = [PolicyFixture.rule(["*"], scope: "*")]
        },
        Alteration("it only warns", "spec.validationActions[0] is \"Warn\", not \"Deny\"") { _, binding in
            binding["spec"]?["validationActions"] = ["Warn"]
        },
        Alteration("it is bound to some namespaces", "was altered: spec.matchResources") { _, binding in
            binding["spec"]?["matchResources"] = [
                "matchPolicy": "Equivalent", "namespaceSelector": ["matchLabels": ["env": "prod"]],
                "objectSelector": [:],
            ]
        },
        Alteration("it has other parameters", "spec.paramRef.name is \"other\", not \"settings\"") { _, binding in
            binding["spec"]?["paramRef"]?["name"] = "other"
        },
        Alteration("missing parameters admit the write", "spec.paramRef.parameterNotFoundAction") { _, binding in
            binding["spec"]?["paramRef"]?["parameterNotFoundAction"] = "Allow"
        },
        Alteration("it binds another policy", "spec.policyName is \"other\"") { _, binding in
            binding["spec"]?["policyName"] = "other"
        },
    ]

    @Test(
        "an altered policy is not in force, and the message names the object and the difference", arguments: alterations
    )
    func altered(_ alteration: Alteration) {
        guard case .notInForce(let mismatch) = PolicyFixture.state(alteration.objects) else {
            Issue.record("in force")
            return
        }
        #expect(mismatch.message.contains(alteration.message), "\(mismatch.message)")
        #expect(mismatch.message.hasSuffix("; run interlock install --apply"), "\(mismatch.message)")
        #expect(mismatch.name == "test-approvals" && mismatch.kind != nil)
    }

    @Test("defaults that a server adds make no difference, nor do labels, statuses and other objects")
    func served() {
        var other = PolicyFixture.served(PolicyFixture.binding, uid: "u9")
        other["metadata"]?["name"] = "another-binding"
        other["spec"]?["validationActions"] = ["Warn"]
        var written = PolicyFixture.policy
        written["spec"]?["matchConditions"] = []
        written["spec"]?["variables"] = .null
        written["spec"]?["failurePolicy"] = nil
        for policy in [PolicyFixture.policy, PolicyFixture.served(PolicyFixture.policy), written] {
            let found = [policy, PolicyFixture.served(PolicyFixture.binding), other]
            guard case .inForce = PolicyFixture.state(found) else {
                Issue.record("\(PolicyFixture.state(found))")
                continue
            }
        }
    }

    @Test("an object that was deleted and created again, or altered and restored, has another version")
    func versions() {
        func digest(_ policy: JSONValue, _ binding: JSONValue) -> String? {
            guard case .inForce(let versions) = PolicyFixture.state([policy, binding]) else { return nil }
            return versions.digest
        }
        let (policy, binding) = (PolicyFixture.policy, PolicyFixture.binding)
        let digests = [
            digest(PolicyFixture.served(policy), PolicyFixture.served(binding)),
            digest(PolicyFixture.served(policy, uid: "u2"), PolicyFixture.served(binding)),
            digest(PolicyFixture.served(policy, generation: 3), PolicyFixture.served(binding)),
            digest(PolicyFixture.served(policy), PolicyFixture.served(binding, uid: "u2")),
            digest(PolicyFixture.served(policy), PolicyFixture.served(binding, generation: 3)),
        ]
        #expect(digests.allSatisfy { $0 != nil })
        #expect(Set(digests).count == digests.count)
        var labelled = PolicyFixture.served(policy)
        labelled["metadata"]?["labels"] = ["app": "y"]
        labelled["metadata"]?["resourceVersion"] = "8"
        #expect(digest(labelled, PolicyFixture.served(binding)) == digests[0])
    }

    @Test("approvals count without the policy that keeps limits")
    func withoutLimits() {
        var limits = PolicyFixture.mutation
        limits["metadata"]?["name"] = "interlock-limits"
        let expected = ExpectedAdmission(variants: [[limits, PolicyFixture.policy, PolicyFixture.binding]])
        let found = [PolicyFixture.served(PolicyFixture.policy), PolicyFixture.served(PolicyFixture.binding)]
        guard case .notInForce(let mismatch) = PolicyFixture.state(found, against: expected, mutates: true) else {
            return
        }
        Issue.record("\(mismatch.message)")
    }

    @Test("a server without mutating policies needs the variant without them; other servers accept both")
    func withoutMutation() {
        let expected = ExpectedAdmission(variants: [
            [PolicyFixture.mutation, PolicyFixture.policy, PolicyFixture.binding],
            [PolicyFixture.policy, PolicyFixture.binding],
        ])
        func count(_ found: [JSONValue], mutates: Bool) -> Int? {
            guard case .inForce(let versions) = PolicyFixture.state(found, against: expected, mutates: mutates)
            else { return nil }
            return versions.all.count
        }
        let plain = [PolicyFixture.served(PolicyFixture.policy), PolicyFixture.served(PolicyFixture.binding)]
        let mutation = PolicyFixture.served(PolicyFixture.mutation)
        #expect(count(plain, mutates: false) == 2)
        #expect(count(plain, mutates: true) == 2)
        #expect(count(plain + [mutation], mutates: true) == 3)
        #expect(count(plain + [mutation], mutates: false) == 2)
        guard case .notInForce(let mismatch) = PolicyFixture.state([], against: expected) else {
            Issue.record("in force")
            return
        }
        #expect(mismatch.message == "MutatingAdmissionPolicy test-stamps is missing; run interlock install --apply")
    }

    @Test("without expected policies, nothing is in force")
    func nothingExpected() {
        for expected in [ExpectedAdmission(variants: []), ExpectedAdmission(variants: [[]])] {
            guard case .notInForce = PolicyFixture.state([], against: expected) else {
                Issue.record("in force")
                continue
            }
        }
    }
}
