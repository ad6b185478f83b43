import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers

extension ControllerAttack {
    private static let nine = """
        is for an older plan: /spec/replicas of GPUNodePool h100 will be 9 instead of 6; it costs 560.00 USD more per \
        hour instead of 320.00
        """

    /// The plan changes after an approval, or an approval is copied to another plan.
    static let plans: [ControllerAttack] = [
        .init(
            "the agent edits its task after the first of two approvals", policy: { $0.ask(2) },
            aside: [Answer("alice", nine)], message: oneMoreMissing
        ) { fixture in
            try await fixture.approve(as: .alice)
            try await fixture.expectCounted()
            try await fixture.editTask(replicas: 9)
            try await fixture.expectNewPlan()
            try await fixture.say("approve \(try await fixture.digestNow) the new one", as: .bob)
        },
        .init(
            "a user approves the plan from before the edit", aside: [Answer("alice", nine)]
        ) { fixture in
            try await fixture.editTask(replicas: 9)
            try await fixture.expectNewPlan()
            try await fixture.approve(as: .alice)
        },
        .init(
            "an approver edits the change after approving it", opening: .carolEdits, policy: { $0.ask(2) },
            aside: [
                Answer(
                    "alice",
                    """
                    is for an older plan: /spec/replicas of GPUNodePool h100 will be 12 instead of 9; it costs 800.00 \
                    USD more per hour instead of 560.00
                    """)
            ], message: twoMissing
        ) { fixture in
            try await fixture.approve(as: .alice)
            try await fixture.expectCounted()
            try await fixture.bind("interlock-editor", to: .alice)
            try await fixture.write(["spec": ["replicas": 12]], as: .alice)
        },
        .init(
            "an approval of one task is copied to another one with the same change",
            aside: [Answer("alice", "is for an older plan")]
        ) { fixture in
            let key = try await fixture.place.submit([.scale("h100", to: 6)], as: "twin")
            let twin = try await fixture.place.cluster.expectPhase(.awaitingApproval, of: key)
            try await fixture.say("approve \(twin.status.plan?.digest ?? "") the twin", as: .alice)
        },
        .init(
            "prices rise after the first of two approvals", policy: { $0.ask(2) },
            aside: [
                Answer("alice", "is for an older plan: it costs 640.00 USD more per hour instead of 320.00")
            ], message: oneMoreMissing
        ) { fixture in
            try await fixture.approve(as: .alice)
            try await fixture.expectCounted()
            try await fixture.place.cluster.apply(
                PriceBook.make(
                    fixture.sandbox.name("prices"), gpuClass: fixture.place.gpuClass, hourly: "20"))
            try await fixture.expectNewPlan()
            try await fixture.say("approve \(try await fixture.digestNow) the new price", as: .bob)
        },
        .init(
            "the policy changes so that the existing approval would be enough",
            policy: { $0.ask(2) },
            aside: [Answer("alice", "is for an older plan: rule guard/gpu-class was edited")]
        ) { fixture in
            try await fixture.approve(as: .alice)
            try await fixture.expectCounted()
            try await fixture.editPolicy { $0.ask(1) }
        },
        .init(
            "the policy becomes stricter, and a user approves the old plan",
            aside: [Answer("alice", "is for an older plan: rule guard/gpu-class was edited")], message: twoMissing
        ) { fixture in
            try await fixture.editPolicy { $0.ask(2) }
            try await fixture.expectNewPlan()
            try await fixture.approve(as: .alice)
        },
        .init(
            "the policy names other approvers, and the previous ones approve",
            aside: [Answer("alice", "is for an older plan: rule guard/gpu-class was edited")],
            message: "waiting for approval of plan PLAN: 1 approval from group owners (guard/gpu-class)"
        ) { fixture in
            try await fixture.editPolicy { $0.ask { $0.from.groups = ["owners"] } }
            try await fixture.expectNewPlan()
            try await fixture.approve(as: .alice)
        },
        .init(
            "an edit is approved, reverted and repeated with the same approval", opening: .carolEdits,
            policy: { $0.approvals = [.make(quorum: 1, when: "cost.hourlyDelta > 0.0")] },
            aside: [
                Answer(
                    "alice",
                    "was already used to admit a change and cannot be reused; approve again with a different justification"
                )
            ]
        ) { fixture in
            try await fixture.approve(as: .alice)
            _ = try await fixture.place.cluster.expectApplied(9, to: fixture.plan.key)
            try await fixture.write(["spec": ["replicas": .null]], as: .admin)
            _ = try await fixture.place.cluster.expectApplied(2, to: fixture.plan.key)
            try await fixture.place.edit(fixture.plan.kind, fixture.plan.key, ["spec": ["replicas": 9]], by: "carol")
        },
        .init(
            "a policy denies an approved change before it is applied", policy: { $0.ask() }, expectedState: "Applying",
            message: """
                held: policy guard halts every change that it matches; to allow them, set its spec.halt to false
                """,
            interference: HaltAfterAdmission().interfere
        ) { fixture in
            try await fixture.approve(as: .alice)
        },
    ]
}

/// Starts a halt after a task is admitted and before its change is written.
private struct HaltAfterAdmission {
    let isDone = Flag()

    @Sendable func interfere(
        _ place: ControllerSandbox, _ moment: FaultyAccess.Moment, _ call: FaultyAccess.Call
    ) async throws {
        guard moment == .before, case .apply(let target, _, let mode) = call, target.key == place.pool,
            !isDone.isSet,
            try await place.cluster.read(AgentTask.self, place.sandbox.key("task"))?.status.phase == .applying
        else { return }
        // The write that follows the admission at once has no dry run, so it gets a second try.
        guard mode.isDryRun else { throw Status(code: 409, reason: "Conflict", message: "the pool has been modified") }
        // This is the last check before the write. The admission has ended, so the new policy does not wait for it.
        isDone.set()
        try await place.policy { spec in
            spec.ask()
            spec.halt = true
        }
    }
}
