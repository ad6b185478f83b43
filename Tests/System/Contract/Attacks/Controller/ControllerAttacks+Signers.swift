import InterlockAPI
import JSON
import KubeCore

extension ControllerAttack {
    private static let carol = "carol@example.com"

    /// Requires the signature of a signer in an `allowed_signers` file.
    private static let byFile: @Sendable (inout GuardPolicySpec) -> Void = { spec in
        spec.ask { rule in
            rule.from = ApproverSet()
            rule.from.allowedSigners = [
                AllowedSignersReference(configMap: AttackFixture.signersName, key: "allowed_signers")
            ]
        }
    }
    private static let fromFile = "1 approval from signers in key allowed_signers of ConfigMap contract-approvers"
    private static let fileMissing = "waiting for approval of plan PLAN: \(fromFile) (guard/gpu-class)"

    private static func file(_ name: String, _ reason: String, _ options: String, principal: String = alice)
        -> ControllerAttack
    {
        ControllerAttack(name, policy: byFile, aside: [Answer(alice, reason)], message: fileMissing) { fixture in
            try await fixture.writeSigners("\(principal) \(options)\(SSHKey.alice.openSSH)\n")
            try await fixture.carry(fixture.statement().signed(by: .alice))
        }
    }

    /// The owner of a key, and whether that person may sign.
    static let signers: [ControllerAttack] = [
        .init(
            "a user signs in alice's name with another key", policy: bySignature,
            aside: [Answer(alice, "does not count: the key KEY is not an allowed signing key for alice@example.com")],
            message: signerMissing
        ) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .mallory))
        },
        .init(
            "a signer signs in the name of another signer",
            policy: { $0.ask(2) { $0.from = .signers((alice, .alice), (carol, .bob)) } },
            aside: [Answer(carol, "does not count: the key KEY is not an allowed signing key for carol@example.com")],
            message: """
                waiting for approval of plan PLAN: 1 more approval from signer alice@example.com or signer \
                carol@example.com (guard/gpu-class)
                """
        ) { fixture in
            try await fixture.carry(
                fixture.statement().signed(by: .alice), fixture.statement { $0.principal = carol }.signed(by: .alice))
        },
        .init(
            "a principal contains a letter that only looks the same", policy: bySignature,
            aside: [
                Answer(
                    "\u{430}lice@example.com",
                    "does not count: the key KEY is not an allowed signing key for \u{430}lice@example.com")
            ], message: signerMissing
        ) { fixture in
            try await fixture.carry(fixture.statement { $0.principal = "\u{430}lice@example.com" }.signed(by: .alice))
        },
        .init(
            "a signer is removed from the policy after signing",
            policy: { $0.ask(2) { $0.from = .signers((alice, .alice), ("bob@example.com", .bob)) } },
            aside: [Answer(alice, "does not count: the key KEY is not an allowed signing key for alice@example.com")],
            message: """
                waiting for approval of plan PLAN: 2 approvals from signer bob@example.com or signer carol@example.com \
                (guard/gpu-class)
                """
        ) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .alice))
            try await fixture.expectCounted()
            try await fixture.editPolicy {
                $0.ask(2) { $0.from = .signers(("bob@example.com", .bob), (carol, .mallory)) }
            }
        },
        file(
            "a key signs whose time is over",
            "does not count: the key KEY may not sign after TIME (line 1)", "valid-before=\"20250101Z\" "),
        file(
            "a key signs whose time has not come",
            "does not count: the key KEY may not sign before TIME (line 1)", "valid-after=\"21000101Z\" "),
        file(
            "a key signs that may sign files only",
            "does not count: the key KEY may not sign in the namespace plan@interlock.dev (line 1)",
            "namespaces=\"file\" "),
        file(
            "a key signs that is somebody else's in the file",
            "does not count: the key KEY is an allowed signer, but not as alice@example.com", "",
            principal: "bob@example.com"),
        .init(
            "a list of signers is written in the task's own namespace", policy: byFile,
            aside: [Answer(alice, "does not count: the key KEY is not an allowed signing key for alice@example.com")],
            message: """
                waiting for approval of plan PLAN: \(fromFile) (guard/gpu-class), but key allowed_signers of ConfigMap \
                contract-approvers does not exist; create the ConfigMap in namespace interlock-system, with the label \
                interlock.dev/allowed-signers
                """
        ) { fixture in
            try await fixture.writeSigners("* \(SSHKey.alice.openSSH)\n", in: fixture.sandbox.namespace)
            try await fixture.carry(fixture.statement().signed(by: .alice))
        },
    ]

    private static let touch =
        "guard/gpu-class requires a signature from a hardware key that verifies presence by touch; sign with such a key"

    private static func hardware(
        _ name: String, _ factor: SecondFactor, _ reason: String, key: SSHKey = .alicesSecurityKey,
        _ act: @escaping Act
    ) -> ControllerAttack {
        ControllerAttack(
            name,
            policy: { spec in
                spec.ask { rule in
                    rule.from = .signers((alice, key))
                    rule.secondFactor = factor
                }
            }, aside: [Answer(alice, reason)], message: signerMissing, act: act)
    }

    /// Hardware keys that do not prove a second factor.
    static let hardwareKeys: [ControllerAttack] = [
        hardware("a security key signs that nobody touched", .securityKey, touch) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .alicesSecurityKey, flags: 0))
        },
        hardware("a file's key signs where a security key is asked for", .securityKey, touch, key: .alice) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .alice))
        },
        hardware(
            "a security key signs that asked for no PIN", .securityKeyVerified,
            """
            guard/gpu-class requires a signature from a hardware key that verifies a PIN or fingerprint; sign with a \
            key created with -O verify-required
            """
        ) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .alicesSecurityKey, flags: 1))
        },
        hardware(
            "a file's key signs in the name of a security key", .securityKey,
            """
            has a signature that cannot be used: the signature is of kind "ssh-ed25519", and the key of kind \
            sk-ssh-ed25519@openssh.com
            """
        ) { fixture in
            try await fixture.carry(fixture.statement().signed(by: .alice, claimed: .alicesSecurityKey))
        },
        .init(
            "alice approves with her user name although a security key is required",
            policy: { spec in
                spec.ask { rule in
                    rule.from = .signers((alice, .alicesSecurityKey))
                    rule.from.groups = ["platform-approvers"]
                    rule.secondFactor = .securityKey
                }
            }, aside: [Answer("alice", touch)],
            message: """
                waiting for approval of plan PLAN: 1 approval from group platform-approvers or signer \
                alice@example.com (guard/gpu-class)
                """
        ) { fixture in
            try await fixture.approve(as: .alice)
        },
    ]
}
