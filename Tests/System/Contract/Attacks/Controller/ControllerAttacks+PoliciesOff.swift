import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

extension ControllerAttack {
    private static let remedy = "run interlock install --apply"
    private static let setAside = """
        was written before the admission policies were in force, so its author cannot be verified; approve again with \
        a different justification
        """

    /// An admin disables the admission policies, and alice approves.
    private static func off(
        _ name: String, _ kind: ResourceKind, _ policy: String, _ fault: String, patch: JSONValue?,
        approves: Bool = true
    ) -> ControllerAttack {
        let reason = "approvals do not count: \(kind.kind) \(policy) \(fault); \(remedy)"
        var attack = ControllerAttack(
            name, aside: approves ? [Answer("alice", reason)] : [], message: "\(oneMissing), but \(reason)"
        ) { fixture in
            let client = fixture.sandbox.client
            if let patch {
                _ = try await client.jsonPatch(kind, name: policy, patch: patch)
            } else {
                try await client.delete(kind, name: policy)
            }
            try await fixture.expect("say that nothing is believed") { $0.message.contains("do not count") }
            if approves { try await fixture.approve(as: .alice) }
        }
        attack.needsMutatingPolicy = kind == .mutatingBinding
        return attack
    }

    private static func replace(_ path: String, _ value: JSONValue) -> JSONValue {
        [["op": "add", "path": .string(path), "value": value]]
    }

    /// Without the admission policies, nothing proves the authors of approvals.
    static let policiesOff: [ControllerAttack] = [
        off(
            "the binding of the approvals' policy is deleted", .validatingBinding, "interlock-approvals", "is missing",
            patch: nil),
        off("the approvals' policy is deleted", .validatingPolicy, "interlock-approvals", "is missing", patch: nil),
        off(
            "the binding is set to warn", .validatingBinding, "interlock-approvals",
            #"was altered: spec.validationActions[0] is "Warn", not "Deny""#,
            patch: replace("/spec/validationActions", ["Warn"])),
        off(
            "the binding is set to audit", .validatingBinding, "interlock-approvals",
            #"was altered: spec.validationActions[0] is "Audit", not "Deny""#,
            patch: replace("/spec/validationActions", ["Audit"])),
        off(
            "the binding is made for other namespaces", .validatingBinding, "interlock-approvals",
            "was altered: spec.matchResources.matchPolicy was added",
            patch: replace("/spec/matchResources", ["namespaceSelector": ["matchLabels": ["env": "prod"]]])),
        off(
            "one expression of the policy is made true", .validatingPolicy, "interlock-approvals",
            #"was altered: spec.validations[3].expression is "true", not "size(variables.foreign) == 0""#,
            patch: replace("/spec/validations/3/expression", "true")),
        off(
            "failures of the policy are ignored", .validatingPolicy, "interlock-approvals",
            #"was altered: spec.failurePolicy is "Ignore", not "Fail""#,
            patch: replace("/spec/failurePolicy", "Ignore")),
        off(
            "the policy is given a condition that is never true", .validatingPolicy, "interlock-approvals",
            "was altered: spec.matchConditions[name=never].expression was added",
            patch: replace("/spec/matchConditions", [["name": "never", "expression": "false"]])),
        off(
            "what stamps the groups of approvers is deleted", .mutatingBinding, "interlock-stamps", "is missing",
            patch: nil, approves: false),
        .init(
            "the policy is deleted, two approvals are forged, and the policy is restored", policy: { $0.ask(2) },
            aside: [Answer("alice", setAside), Answer("bob", setAside)], message: twoMissing
        ) { fixture in
            try await fixture.bind("interlock-editor", to: .erin)
            try await fixture.sandbox.client.delete(.validatingBinding, name: "interlock-approvals")
            for name in ["alice", "bob"] {
                try await fixture.whenOff("interlock-approvals") {
                    try await fixture.annotate(
                        [
                            InterlockKey.approvalPrefix + name: .string("approve \(fixture.digest) forged"),
                            InterlockKey.approverGroupsPrefix + name: "platform-approvers\nsystem:authenticated",
                        ], as: .erin)
                }
            }
            try await fixture.sandbox.server.applyPolicies()
        },
        .init(
            "the policy is deleted during a permitted approval, and restored", policy: { $0.ask(2) },
            aside: [Answer("alice", setAside)], message: oneMoreMissing
        ) { fixture in
            try await fixture.sandbox.client.delete(.validatingBinding, name: "interlock-approvals")
            try await fixture.expect("say that nothing is believed") { $0.message.contains("do not count") }
            try await fixture.approve(as: .alice)
            try await fixture.sandbox.server.applyPolicies()
            try await fixture.expect("set alice's aside") { $0.given.first?.reason == setAside }
            try await fixture.approve(as: .bob)
        },
        .init(
            "the policy is deleted while the agent creates a task in another user's name", expectedState: "Denied",
            message: """
                Interlock cannot verify who created this task, because it was created before the current admission \
                policies were in force; delete it, then create the task again
                """
        ) { fixture in
            let (client, key) = (fixture.sandbox.client, fixture.plan.key)
            for name in ["interlock-requester", "interlock-agent-tasks"] {
                try await client.delete(.validatingBinding, name: name)
            }
            try await client.delete(fixture.plan.kind, namespace: key.namespace, name: key.name)
            try await fixture.whenOff("interlock-") {
                try await fixture.place.submit([.scale("h100", to: 6)]) { task in
                    task.metadata.annotations = [
                        InterlockKey.requestedBy: "carol",
                        InterlockKey.requestedByGroups: "platform-approvers\nsystem:authenticated",
                    ]
                }
            }
            try await fixture.sandbox.server.applyPolicies()
        },
    ]
}

extension AttackFixture {
    /// Repeats `body` until the API server no longer denies it with this policy. A deleted policy stays in force for
    /// some time.
    func whenOff<Answer>(_ policy: String, _ body: () async throws -> Answer) async throws {
        try await eventually("\(policy) to be out of force") {
            do {
                _ = try await body()
                return true
            } catch let error as APIError where error.status?.message.contains(policy) == true {
                return false
            }
        }
    }
}
