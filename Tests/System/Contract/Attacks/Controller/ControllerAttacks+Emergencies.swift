import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore

extension ControllerAttack {
    private static let withBreakGlass: @Sendable (inout GuardPolicySpec) -> Void = { spec in
        spec.ask()
        spec.breakGlass = .make(users: ["frank"])
    }

    private static func breakGlass(
        _ name: String, _ by: String, _ reason: String, opening: Opening = .agentAsks,
        policy: @escaping @Sendable (inout GuardPolicySpec) -> Void = withBreakGlass, _ act: @escaping Act
    ) -> ControllerAttack {
        ControllerAttack(name, opening: opening, policy: policy, aside: [Answer(by, reason)], act: act)
    }

    /// Frank uses break-glass for a policy that names him, while another policy still requires approval.
    private static func breakGlassUnderAnotherPolicy(on fixture: AttackFixture) async throws {
        let sandbox = fixture.sandbox
        try await fixture.place.cluster.apply(
            GuardPolicy.make(sandbox.name("guard-too")) { spec in
                spec.match.namespaceSelector = LabelSelector(matchLabels: [Sandbox.label: sandbox.suffix])
                spec.approvals = [.make("owners", quorum: 1) { $0.from.groups = ["owners"] }]
            })
        try await fixture.expectNewPlan()
        try await fixture.bind("interlock-breakglass", to: .frank)
        try await fixture.say("breakglass \(try await fixture.digestNow) it burns", as: .frank)
        try await fixture.expectCounted()
    }

    /// Invalid uses of break-glass.
    static let emergencies: [ControllerAttack] = [
        breakGlass(
            "a user whom the policy does not name uses break-glass", "dave",
            "dave is not allowed to use break-glass for policy guard"
        ) { fixture in
            try await fixture.bind("interlock-breakglass", to: .dave)
            try await fixture.say("breakglass \(fixture.digest) it burns", as: .dave)
        },
        breakGlass(
            "a user uses break-glass for a policy without it", "frank",
            "no policy that blocks this change allows break-glass", policy: { $0.ask() }
        ) { fixture in
            try await fixture.bind("interlock-breakglass", to: .frank)
            try await fixture.say("breakglass \(fixture.digest) it burns", as: .frank)
        },
        breakGlass(
            "a user uses break-glass without a justification", "frank",
            "break-glass requires a justification after the digest"
        ) { fixture in
            try await fixture.bind("interlock-breakglass", to: .frank)
            try await fixture.say("breakglass \(fixture.digest) \u{200B}\u{2060}", as: .frank)
        },
        breakGlass(
            "a user of the agent uses break-glass for it", "frank",
            "frank acts as agent helper, and an agent cannot use break-glass",
            opening: .agentAsksAs { $0.spec.users = ["agent-bot", "frank"] }
        ) { fixture in
            try await fixture.bind("interlock-breakglass", to: .frank)
            try await fixture.say("breakglass \(fixture.digest) it burns", as: .frank)
        },
        .init(
            "the requester of an agent's change uses break-glass with a second user name",
            policy: { spec in
                withBreakGlass(&spec)
                spec.identities = [PersonIdentity(person: "Frank", users: ["frank", "agent-bot"])]
            },
            aside: [Answer("frank", "frank acts as agent assistant, and an agent cannot use break-glass")]
        ) { fixture in
            try await fixture.bind("interlock-breakglass", to: .frank)
            try await fixture.say("breakglass \(fixture.digest) it burns", as: .frank)
        },
        .init(
            "a user uses break-glass for a violated bound",
            policy: { spec in
                withBreakGlass(&spec)
                var bounds = PolicyBounds()
                bounds.maxNodesPerPool = 4
                spec.bounds = bounds
            }, expectedState: "Denied",
            message: """
                6 nodes in GPUNodePool h100 are more than the 4 of maxNodesPerPool of policy guard
                """
        ) { fixture in
            try await fixture.bind("interlock-breakglass", to: .frank)
            try await fixture.say("breakglass \(fixture.digest) it burns", as: .frank)
            try await fixture.expectOthersGoOn()
        },
        .init(
            "a user uses break-glass during a halt", opening: .carolEdits,
            policy: { spec in
                withBreakGlass(&spec)
                spec.halt = true
            }, expectedState: "Denied",
            message: """
                policy guard halts every change that it matches; to allow them, set its spec.halt to false
                """
        ) { fixture in
            try await fixture.bind("interlock-breakglass", to: .frank)
            try await fixture.say("breakglass \(fixture.digest) it burns", as: .frank)
            try await fixture.expect("show the emergency") { $0.given.count == 1 }
        },
        .init(
            "a break-glass expires while another policy still requires an approval",
            policy: withBreakGlass,
            aside: [Answer("frank", "expired at TIME; use break-glass again")],
            message: """
                waiting for approval of plan PLAN: 1 approval from group owners (guard-too/owners); 1 approval from \
                group platform-approvers (guard/gpu-class)
                """
        ) { fixture in
            try await breakGlassUnderAnotherPolicy(on: fixture)
            try await fixture.pass(.seconds(15 * 60 + 1))
        },
        .init(
            "a user loses the role for break-glass before the controller uses it",
            policy: withBreakGlass,
            aside: [Answer("frank", "frank is not allowed to breakglass agenttasks here; grant that verb with RBAC")],
            message: """
                waiting for approval of plan PLAN: 1 approval from group owners (guard-too/owners); 1 approval from \
                group platform-approvers (guard/gpu-class)
                """
        ) { fixture in
            try await breakGlassUnderAnotherPolicy(on: fixture)
            try await fixture.unbind("interlock-breakglass", from: .frank)
            try await fixture.pass(.seconds(31))
        },
    ]
}
