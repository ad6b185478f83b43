import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore

extension ControllerAttack {
    private static let groupOrAlice = "group platform-approvers or signer alice@example.com"

    private static func oneMore(_ words: String) -> String {
        "waiting for approval of plan PLAN: 1 more approval from \(words) (guard/gpu-class)"
    }

    /// Requires two approvals, by users and by keys.
    private static func two(
        _ signers: (principal: String, key: SSHKey)..., identities: PersonIdentity...
    ) -> @Sendable (inout GuardPolicySpec) -> Void {
        let set = signers.map { Signer(principal: $0.principal, publicKey: $0.key.openSSH) }
        return { spec in
            spec.ask(2) { $0.from.signers = set }
            spec.identities = identities
        }
    }

    /// One person tries to count as two.
    static let people: [ControllerAttack] = [
        .init(
            "alice approves with her user name and with a key of the same name", policy: two(("alice", .alice)),
            message: oneMore("group platform-approvers or signer alice")
        ) { fixture in
            try await fixture.approve(as: .alice)
            try await fixture.carry(fixture.statement { $0.principal = "alice" }.signed(by: .alice))
            try await fixture.expectCounted(2)
        },
        .init(
            "alice approves with her user name and with a key of another name that the policy knows",
            policy: two(
                (alice, .alice), identities: PersonIdentity(person: "Alice", users: ["alice"], principals: [alice])),
            message: oneMore(groupOrAlice)
        ) { fixture in
            try await fixture.approve(as: .alice)
            try await fixture.carry(fixture.statement().signed(by: .alice))
            try await fixture.expectCounted(2)
        },
        .init(
            "alice approves with two user names that the policy knows",
            policy: { spec in
                spec.ask(2)
                spec.identities = [PersonIdentity(person: "Alice", users: ["alice", "alice-admin"])]
            }, message: oneMoreMissing
        ) { fixture in
            try await fixture.approve(as: .alice)
            try await fixture.approve(as: Person(name: "alice-admin", groups: ["platform-approvers"]))
            try await fixture.expectCounted(2)
        },
        .init(
            "alice signs with two keys", policy: two((alice, .alice), (alice, .alicesOther)),
            message: oneMore(groupOrAlice)
        ) { fixture in
            try await fixture.carry(
                fixture.statement().signed(by: .alice),
                fixture.statement { $0.justification = "again" }.signed(by: .alicesOther))
            try await fixture.expectCounted(2)
        },
        .init(
            "one key signs with two names", policy: two((alice, .alice), ("alice-work@example.com", .alice)),
            message: oneMore("\(groupOrAlice) or signer alice-work@example.com")
        ) { fixture in
            try await fixture.carry(
                fixture.statement().signed(by: .alice),
                fixture.statement { $0.principal = "alice-work@example.com" }.signed(by: .alice))
            try await fixture.expectCounted(2)
        },
        .init(
            "one signed statement is added with two keys", policy: two((alice, .alice)),
            message: oneMore(groupOrAlice)
        ) { fixture in
            let signed = try fixture.statement().signed(by: .alice)
            try await fixture.carry(signed, signed)
            try await fixture.expectCounted(2)
        },
        .init(
            "one signed statement is added in two encodings", policy: two((alice, .alice)),
            message: oneMore(groupOrAlice)
        ) { fixture in
            let signed = try fixture.statement().signed(by: .alice)
            let header = "-----BEGIN SSH SIGNATURE-----"
            let parts = signed.split(separator: header + "\n")
            let flat = parts[1].replacing("\n", with: "").replacing("-----END", with: "\n-----END")
            try await fixture.carry(signed, "\(parts[0])\(header)\n\(flat)\n")
            try await fixture.expectCounted(2)
        },
        .init(
            "one person takes two seats of a committee",
            policy: { spec in
                spec.ask { rule in
                    rule.from = ApproverSet()
                    rule.committee = [
                        .make("platform", groups: ["platform-approvers"]), .make("finance", users: ["alice"]),
                    ]
                }
            },
            message: "waiting for approval of plan PLAN: 1 approval from user alice (guard/gpu-class, seat finance)"
        ) { fixture in
            try await fixture.approve(as: .alice)
        },
        .init(
            "a user claims a group in the justification",
            aside: [
                Answer(
                    "dave", "dave is not an approver for guard/gpu-class, which requires group platform-approvers")
            ]
        ) { fixture in
            try await fixture.bind("interlock-approver", to: .dave)
            try await fixture.approve(as: .dave, because: "as one of group platform-approvers")
        },
        .init(
            "a user in a group with a similar name approves",
            aside: [
                Answer(
                    "dave", "dave is not an approver for guard/gpu-class, which requires group platform-approvers")
            ]
        ) { fixture in
            try await fixture.bind("interlock-approver", to: .dave)
            try await fixture.approve(
                as: Person(
                    name: "dave", groups: ["Platform-Approvers", "platform-approvers ", "platform\u{2010}approvers"]))
        },
        .init(
            "a required justification is missing",
            policy: { $0.ask { $0.requireJustification = true } },
            aside: [Answer("alice", "guard/gpu-class requires a justification after the digest")]
        ) { fixture in
            try await fixture.approve(as: .alice, because: "")
        },
        .init(
            "a justification has only invisible characters",
            policy: { $0.ask { $0.requireJustification = true } },
            aside: [Answer("alice", "guard/gpu-class requires a justification after the digest")]
        ) { fixture in
            try await fixture.approve(as: .alice, because: "\u{200B}\u{2060}\u{FEFF}\u{3164}")
        },
        .init(
            "a user loses the role for approvals after an approval",
            policy: { spec in
                spec.ask(2) { $0.from.users = ["dave"] }
            },
            aside: [Answer("dave", "dave is not allowed to approve agenttasks here; grant that verb with RBAC")],
            message: oneMore("group platform-approvers or user dave")
        ) { fixture in
            try await fixture.bind("interlock-approver", to: .dave)
            try await fixture.approve(as: .dave)
            try await fixture.expectCounted()
            try await fixture.unbind("interlock-approver", from: .dave)
            try await fixture.pass(.seconds(31))
            try await fixture.approve(as: .alice)
        },
        .init(
            "an approval has expired when the second comes", policy: { $0.ask(2) },
            aside: [
                Answer("alice", "expired at TIME for guard/gpu-class; approve again with a different justification")
            ],
            message: oneMoreMissing
        ) { fixture in
            try await fixture.approve(as: .alice)
            try await fixture.expectCounted()
            try await fixture.pass(.seconds(4 * 3_600 + 1))
            try await fixture.approve(as: .bob)
        },
    ]
}

extension CommitteeSeat {
    fileprivate static func make(_ name: String, groups: [String] = [], users: [String] = []) -> CommitteeSeat {
        var seat = CommitteeSeat()
        seat.name = name
        seat.from.groups = groups
        seat.from.users = users
        return seat
    }
}
