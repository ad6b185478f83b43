import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

/// From the request to the admission, with policies as they are written.
@Suite("Rulings")
struct ApprovalFlowTests {
    private static let one = Fixture.policy { $0.approvals = [Fixture.rule()] }

    /// Judged by other policies, or of another request, with the approval of what was judged first.
    private static func approved(
        _ first: Assessment, then second: Assessment
    ) -> (admission: Admission, reason: String) {
        var assessment = second
        assessment.plan = second.plan.following(first.plan, (first.verdict, second.verdict), at: Fixture.now)
        let note = ApprovalAnnotation(
            key: "alice", text: "approve \(first.plan.digest) fine", groups: ["approvers"], authorCheck: .allowed)
        let admission = Gate.admit(
            assessment, requester: "agent-user", notes: [note], earlier: [], trust: .apiServer, now: Fixture.now)
        return (admission, admission.approvals.given.first?.reason ?? "")
    }

    private static func assess(_ policies: [CompiledPolicy] = [one], _ edit: (inout ChangeRequest) -> Void = { _ in })
        -> Assessment
    {
        Gate.assess(
            Fixture.request([Fixture.change(to: Fixture.pool(replicas: 3))], edit), in: Fixture.context(policies))
    }

    struct Swap: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var reason: String
        var after: @Sendable () -> Assessment
    }

    static let swaps: [Swap] = [
        Swap(testDescription: "the rule asks for fewer people", reason: "rule guard/people was edited") {
            assess([Fixture.policy { $0.approvals = [Fixture.rule { $0.requireJustification = true }] }])
        },
        Swap(testDescription: "another policy asks, too", reason: "rule more/people now decides RequireApproval") {
            assess([one, Fixture.policy("more") { $0.approvals = [Fixture.rule()] }])
        },
        Swap(
            testDescription: "the target is to be another size",
            reason: "/spec/replicas of GPUNodePool h100 will be 5 instead of 3"
        ) {
            assess { $0.changes = [Fixture.change(to: Fixture.pool(replicas: 5))] }
        },
        Swap(
            testDescription: "the target was another size",
            reason: "/spec/replicas of GPUNodePool h100 is currently 1 instead of 2"
        ) {
            assess {
                $0.changes = [Fixture.change(from: Fixture.pool(replicas: 1), to: Fixture.pool(replicas: 3))]
            }
        },
        Swap(testDescription: "the target was made anew", reason: "GPUNodePool h100 was deleted and recreated") {
            assess { $0.changes[0].targetUID = "another" }
        },
        Swap(
            testDescription: "another target",
            reason: "change scale targets GPUNodePool big instead of GPUNodePool h100"
        ) {
            assess { $0.changes = [Fixture.change(target: "big", to: Fixture.pool(replicas: 3))] }
        },
        Swap(testDescription: "a deletion", reason: "GPUNodePool h100 will be deleted instead of changed") {
            assess { $0.changes = [Fixture.change(to: nil as GPUNodePoolSpec?)] }
        },
        Swap(testDescription: "one change more", reason: "change more is new") {
            assess {
                $0.changes.append(Fixture.change("more", target: "big", to: Fixture.pool(replicas: 3)))
            }
        },
        Swap(testDescription: "another price", reason: "it costs 88.00 USD more per hour instead of 80.00") {
            Gate.assess(
                Fixture.request(),
                in: Fixture.context(
                    [one], books: [Fixture.book("prices", [Fixture.price(gpuClass: "nvidia-h100-80gb", 11)])]))
        },
        Swap(testDescription: "another agent", reason: "a field that the status does not list was edited") {
            assess { $0.agent = RequestingAgent(name: "other", riskClass: .changeMaking, isEnabled: true) }
        },
    ]

    @Test("an approval counts only for its plan, and has the later changes in its reason", arguments: swaps)
    func swapped(swap: Swap) {
        let (admission, reason) = Self.approved(Self.assess(), then: swap.after())
        if case .admitted = admission { Issue.record("\(admission)") }
        #expect(reason.hasPrefix("is for an older plan: \(swap.reason)"), "\(reason)")
        #expect(admission.approvals.given.first?.outdated.map { reason.hasSuffix($0) } == true)
    }

    @Test("an approval counts for an unchanged plan")
    func unmoved() {
        let (admission, reason) = Self.approved(Self.assess(), then: Self.assess())
        if case .admitted = admission {} else { Issue.record("\(admission)") }
        #expect(reason.isEmpty)
    }

    @Test("a plan keeps its three previous digests, without its own")
    func past() {
        let plans = (3...8).map { nodes in
            Self.assess { $0.changes = [Fixture.change(to: Fixture.pool(replicas: nodes))] }
        }
        var plan = plans[0].plan
        for (before, next) in zip(plans, plans.dropFirst()) {
            plan = next.plan.following(plan, (before.verdict, next.verdict), at: Fixture.now)
        }
        #expect(plan.previous.map(\.digest) == [plans[4], plans[3], plans[2]].map(\.plan.digest))
        let back = plans[4].plan.following(plan, (plans[5].verdict, plans[4].verdict), at: Fixture.now)
        #expect(back.previous.map(\.digest) == [plans[5], plans[3], plans[2]].map(\.plan.digest))
        #expect(back.following(back, (nil, plans[4].verdict), at: Fixture.now + .seconds(9)) == back)
    }

    // MARK: Agents

    private static func users(_ users: [String]?, requester: String?) -> [String] {
        let assessment = assess {
            $0.requester = requester
            $0.agent?.users = users
        }
        return assessment.messages(of: "baseline/agent")
    }

    @Test("a task of an agent by a user who may not act as it is denied")
    func agentUsers() {
        #expect(Self.users(nil, requester: "eve").isEmpty)
        #expect(Self.users(["agent-user"], requester: "agent-user").isEmpty)
        #expect(
            Self.users(["agent-user"], requester: "eve") == [
                "eve requested the change as agent devops, but spec.users of its AgentConfig allows only agent-user"
            ])
        #expect(Self.users(["agent-user"], requester: "\u{430}gent-user").count == 1)
        #expect(Self.users([], requester: "agent-user").count == 1)
        #expect(
            Self.users(["agent-user"], requester: nil).first?.hasPrefix("the requester for agent devops is unknown")
                == true)
    }

    @Test("people on call, and users of the requesting and the changed agent, take part in a change")
    func involved() {
        let assessment = Self.assess {
            $0.agent?.owners = ["carol"]
            $0.agent?.users = ["agent-user"]
            $0.changes = [Fixture.change(from: Fixture.agent(), to: Fixture.agent { $0.users = ["helper-bot"] })]
        }
        #expect(
            assessment.involved == [
                InvolvedPerson(name: "carol", part: .owner(agent: "devops")),
                InvolvedPerson(name: "agent-user", part: .user(agent: "devops")),
                InvolvedPerson(name: "helper-bot", part: .user(agent: "helper")),
            ])
    }

    @Test("only policies that block the change offer a break-glass, with their own freezes")
    func offers() throws {
        func frozen(_ spec: inout GuardPolicySpec) {
            var window = FreezeWindow()
            window.name = "now"
            window.start = Fixture.now + .seconds(-60)
            window.end = Fixture.now + .seconds(60)
            spec.freeze = [window]
            spec.breakGlass = BreakGlass()
            spec.breakGlass?.from.users = ["bob"]
        }
        let policies = [
            Fixture.policy("silent") {
                $0.breakGlass = BreakGlass()
                $0.breakGlass?.from.users = ["bob"]
            },
            Fixture.policy("frozen", frozen),
            Fixture.policy("watching") {
                frozen(&$0)
                $0.enforcement = .audit
            },
        ]
        let offers = Self.assess(policies).breakGlass
        #expect(offers.map(\.policy) == ["frozen"] && offers.map(\.isForAgent) == [true])
        #expect(offers.first?.freezes.map(\.rule) == ["freeze"])
    }
}
