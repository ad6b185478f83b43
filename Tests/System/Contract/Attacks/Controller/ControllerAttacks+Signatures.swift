import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

extension ApproverSet {
    /// Only signatures with these keys count.
    static func signers(_ signers: (principal: String, key: SSHKey)...) -> ApproverSet {
        var set = ApproverSet()
        set.signers = signers.map { Signer(principal: $0.principal, publicKey: $0.key.openSSH) }
        return set
    }
}

extension ControllerAttack {
    static let alice = "alice@example.com"
    static let signerMissing =
        "waiting for approval of plan PLAN: 1 approval from signer alice@example.com (guard/gpu-class)"

    /// Requires alice's signature.
    static let bySignature: @Sendable (inout GuardPolicySpec) -> Void = { spec in
        spec.ask { $0.from = .signers((alice, .alice)) }
    }

    private static func row(
        _ name: String, _ reason: String, by: String = alice, message: String = signerMissing, _ act: @escaping Act
    ) -> ControllerAttack {
        ControllerAttack(name, policy: bySignature, aside: [Answer(by, reason)], message: message, act: act)
    }

    /// Invalid signatures and wrong statements.
    static let signatures: [ControllerAttack] = [
        row(
            "a signature is copied from another task",
            "is for a different object (UID UID); a signature is valid for one object only"
        ) { fixture in
            let key = try await fixture.place.submit([.scale("h100", to: 6)], as: "other")
            let other = try await fixture.place.cluster.expectPhase(.awaitingApproval, of: key)
            let statement = fixture.statement {
                $0.uid = other.metadata.uid
                $0.digest = other.status.plan?.digest ?? ""
            }
            try await fixture.carry(statement.signed(by: .alice))
        },
        row(
            "a signature about another task names the digest of this one",
            "is for a different object (UID UID); a signature is valid for one object only"
        ) { fixture in
            try await fixture.carry(
                fixture.statement { $0.uid = "6ad1a1a4-7b0c-4b8f-9d55-0123456789ab" }.signed(by: .alice))
        },
        row(
            "the task is edited after it was signed",
            """
            is for an older plan: /spec/replicas of GPUNodePool h100 will be 9 instead of 6; it costs 560.00 USD more \
            per hour instead of 320.00
            """
        ) { fixture in
            try await fixture.editTask(replicas: 9)
            try await fixture.expectNewPlan()
            try await fixture.carry(fixture.statement().signed(by: .alice))
        },
        row("a signature is about a plan that never was", "is for an older plan") {
            fixture in
            let digest = "sha256:" + String(repeating: "0123456789abcdef", count: 4)
            try await fixture.carry(fixture.statement { $0.digest = digest }.signed(by: .alice))
        },
        row(
            "a signature for files is used for a plan",
            """
            has an invalid signature: the signature was made for the namespace "file" instead of "plan@interlock.dev"; sign \
            with ssh-keygen -Y sign -n plan@interlock.dev
            """
        ) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .alice, namespace: "file"))
        },
        row(
            "a signature for commits is used for a plan",
            """
            has an invalid signature: the signature was made for the namespace "git" instead of "plan@interlock.dev"; sign \
            with ssh-keygen -Y sign -n plan@interlock.dev
            """
        ) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .alice, namespace: "git"))
        },
        row(
            "a statement is changed after it was signed",
            "has an invalid signature: the signature was not made by ssh-ed25519 KEY for this text"
        ) { fixture in
            let signed = try fixture.statement().signed(by: .alice)
            try await fixture.carry(signed.replacing("looks right", with: "looks wrong"))
        },
        row(
            "a statement is written in another form than the one that is signed",
            """
            is not in canonical form (RFC 8785: one line, sorted members, no whitespace); interlock statement prints it
            """, by: "letter-0"
        ) { fixture in
            let signed = try fixture.statement().signed(by: .alice)
            try await fixture.carry(signed.replacing("\"kind\":", with: "\"kind\": "))
        },
        row(
            "a statement has a field that nobody reads",
            """
            has fields other than apiVersion, decision, digest, expires, justification, kind, principal, task, time \
            and clusters
            """, by: "letter-0"
        ) { fixture in
            try await fixture.carry(fixture.statement { $0.others = ["unless": "it is Friday"] }.signed(by: .alice))
        },
        row(
            "a statement names 11 digits of the digest",
            "does not contain the full digest of a plan: sha256: and 64 hex digits", by: "letter-0"
        ) { fixture in
            try await fixture.carry(fixture.statement { $0.digest = String($0.digest.prefix(18)) }.signed(by: .alice))
        },
        row(
            "a statement names the digest in upper case",
            "does not contain the full digest of a plan: sha256: and 64 hex digits", by: "letter-0"
        ) { fixture in
            try await fixture.carry(
                fixture.statement { $0.digest = "sha256:" + $0.digest.dropFirst(7).uppercased() }.signed(by: .alice))
        },
        row(
            "a statement names a digest with a letter that only looks like one",
            "does not contain the full digest of a plan: sha256: and 64 hex digits", by: "letter-0"
        ) { fixture in
            try await fixture.carry(
                fixture.statement { $0.digest = $0.digest.dropLast() + "\u{430}" }.signed(by: .alice))
        },
        row(
            "a justification turns the direction of what is read",
            """
            has a justification that is not one line of at most 1024 bytes without invisible characters
            """, by: "letter-0"
        ) { fixture in
            try await fixture.carry(
                fixture.statement { $0.justification = "no \u{202E}thgir skool" }.signed(by: .alice))
        },
        row(
            "a statement was made ten minutes from now, by a clock that is wrong or wants to be",
            "was created at TIME, which is in the future; correct the clock and sign again"
        ) { fixture in
            try await fixture.carry(
                fixture.statement { $0.time = fixture.clock.time + .seconds(600) }.signed(by: .alice))
        },
        row("a statement has expired", "expired at TIME; sign a new statement") { fixture in
            try await fixture.carry(
                fixture.statement {
                    $0.time = fixture.clock.time + .seconds(-7_200)
                    $0.expires = fixture.clock.time + .seconds(-60)
                }.signed(by: .alice))
        },
        row(
            "a statement is to hold for eight days", "is valid for more than 7 days; sign one that expires sooner",
            by: "letter-0"
        ) { fixture in
            try await fixture.carry(
                fixture.statement { $0.expires = fixture.clock.time + .seconds(8 * 86_400) }.signed(by: .alice))
        },
        row(
            "a statement is to hold for longer than the policy lets approvals hold",
            "expired at TIME for guard/gpu-class; approve again with a different justification"
        ) { fixture in
            try await fixture.carry(
                fixture.statement {
                    $0.time = fixture.clock.time + .seconds(-5 * 3_600)
                    $0.expires = fixture.clock.time + .seconds(86_400)
                }.signed(by: .alice))
        },
        row(
            "the task is deleted and created again under the same name, with the signature of before",
            "is for a different object (UID UID); a signature is valid for one object only"
        ) { fixture in
            let signed = try fixture.statement().signed(by: .alice)
            let (client, key) = (fixture.sandbox.client, fixture.plan.key)
            try await client.delete(fixture.plan.kind, namespace: key.namespace, name: key.name)
            try await fixture.place.submit([.scale("h100", to: 6)])
            try await fixture.expect("wait again") { $0.state == "AwaitingApproval" }
            try await fixture.carry(signed)
        },
        row(
            "a signature over SHA-1 by an RSA key that may sign",
            """
            has a signature that cannot be used: the signature is of kind ssh-rsa, made with SHA-1, for which signatures \
            can be forged; sign with rsa-sha2-512
            """
        ) { fixture in
            let key = SSHKey(.rsaWithSHA1)
            let before = try await fixture.digestNow
            try await fixture.editPolicy {
                $0.ask { $0.from = .signers((alice, .alice), (alice, key)) }
            }
            try await fixture.expect("wait under the policy with that key") { $0.digest != before }
            let digest = try await fixture.digestNow
            try await fixture.carry(fixture.statement { $0.digest = digest }.signed(by: key))
        },
        row(
            "an envelope names alice's key, and another has signed",
            "has an invalid signature: the signature was not made by ssh-ed25519 KEY for this text"
        ) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .mallory, claimed: .alice))
        },
    ]
}
