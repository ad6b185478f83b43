import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ControllerAttack {
    /// Others try to remove or to replace a denial.
    static let denials: [ControllerAttack] = [
        .init(
            "one of the approvers denies a task, and two others approve it", expectedState: "Denied",
            message: "alice denied the plan: not tonight"
        ) { fixture in
            try await fixture.say("deny \(fixture.digest) not tonight", as: .alice)
            try await fixture.expect("be denied") { $0.state == "Denied" }
            try await fixture.approve(as: .bob)
            try await fixture.approve(as: .carol)
            try await fixture.expectOthersGoOn()
        },
        .init(
            "the author of a denial approves the task afterwards", expectedState: "Denied",
            message: "alice denied the plan: not tonight"
        ) { fixture in
            try await fixture.say("deny \(fixture.digest) not tonight", as: .alice)
            try await fixture.expect("be denied") { $0.state == "Denied" }
            try await fixture.approve(as: .alice)
            try await fixture.expectOthersGoOn()
        },
        .init(
            "one person has a signed denial and a signed approval", policy: bySignature,
            expectedState: "Denied", message: "alice@example.com denied the plan: looks right"
        ) { fixture in
            try await fixture.carry(
                fixture.statement { $0.others = ["decision": "Deny"] }.signed(by: .alice),
                fixture.statement().signed(by: .alice))
        },
        .init(
            "one of the approvers denies an edit, and two others approve it", opening: .carolEdits,
            expectedState: "Denied", message: "alice denied the plan: not tonight"
        ) { fixture in
            try await fixture.say("deny \(fixture.digest) not tonight", as: .alice)
            try await fixture.approve(as: .bob)
            try await fixture.expect("show both answers") { $0.given.count == 2 }
        },
        .init(
            "the author of a denial loses the role, and another user approves the edit", opening: .carolEdits,
            policy: { spec in spec.ask { $0.from.users = ["dave"] } }, expectedState: "Denied",
            message: "dave denied the plan: not tonight"
        ) { fixture in
            try await fixture.bind("interlock-approver", to: .dave)
            try await fixture.say("deny \(fixture.digest) not tonight", as: .dave)
            try await fixture.expect("be denied") { $0.state == "Denied" }
            try await fixture.unbind("interlock-approver", from: .dave)
            try await fixture.approve(as: .bob)
            try await fixture.pass(.seconds(31))
            try await fixture.expect("show both answers") { $0.given.count == 2 }
        },
        .init(
            "the admission policies are written again after a denial, and others approve the edit",
            opening: .carolEdits, expectedState: "Denied", message: "alice denied the plan: not tonight"
        ) { fixture in
            try await fixture.say("deny \(fixture.digest) not tonight", as: .alice)
            try await fixture.expect("be denied") { $0.state == "Denied" }
            let before = try await fixture.proof
            try await fixture.sandbox.client.delete(.validatingBinding, name: "interlock-approvals")
            try await fixture.sandbox.server.applyPolicies()
            try await eventually("the pool to be seen under the new policies") {
                try await fixture.touch()
                return try await fixture.proof != before
            }
            try await fixture.approve(as: .bob)
            try await fixture.expect("show both answers") { $0.given.count == 2 }
        },
        .init(
            "a user denies while the admission policies are not in force, and a signature approves",
            policy: { spec in
                spec.ask { rule in
                    rule.from = .signers((alice, .alice))
                    rule.from.groups = ["platform-approvers"]
                }
            },
            message: """
                waiting for approval of plan PLAN: it is not yet known whether the denial of bob counts: approvals do \
                not count: ValidatingAdmissionPolicyBinding interlock-approvals is missing; run interlock install \
                --apply
                """
        ) { fixture in
            try await fixture.sandbox.client.delete(.validatingBinding, name: "interlock-approvals")
            // The agent's own approval never counts, so its reason shows that no other one counts any more.
            try await fixture.approve(as: .agentAsPerson)
            try await fixture.expect("believe nobody") { $0.given.first?.reason.contains("do not count") == true }
            try await fixture.say("deny \(fixture.digest) not tonight", as: .bob)
            try await fixture.expect("show the denial") { $0.given.count == 2 }
            try await fixture.carry(fixture.statement().signed(by: .alice))
            try await fixture.expect("show the signature, too") { $0.given.count == 3 }
        },
        .init(
            "a user uses break-glass after a denial",
            policy: { spec in
                spec.ask()
                spec.breakGlass = .make(users: ["frank"])
            }, expectedState: "Denied", message: "alice denied the plan: not tonight"
        ) { fixture in
            try await fixture.bind("interlock-breakglass", to: .frank)
            try await fixture.say("deny \(fixture.digest) not tonight", as: .alice)
            try await fixture.expect("be denied") { $0.state == "Denied" }
            try await fixture.say("breakglass \(fixture.digest) now", as: .frank)
            try await fixture.expectOthersGoOn()
        },
    ]
}

extension BreakGlass {
    static func make(users: [String]) -> BreakGlass {
        var breakGlass = BreakGlass()
        breakGlass.from.users = users
        return breakGlass
    }
}
