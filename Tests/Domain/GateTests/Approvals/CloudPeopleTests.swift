import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("People as clouds name them")
struct CloudPeopleTests {
    static func session(_ name: String, of role: String = "platform", in account: String = "111122223333") -> String {
        "arn:aws:sts::\(account):assumed-role/\(role)/\(name)"
    }

    static func signOn(_ user: String, as set: String = "Admin", in account: String = "111122223333") -> String {
        session(user, of: "AWSReservedSSO_\(set)_0123456789abcdef", in: account)
    }

    static let onePerson: [(String, String)] = [
        (session("botocore-session-1798223001"), session("botocore-session-1798226602")),
        (session("alice"), session("bob")),
        (session("EKSGetTokenAuth"), session("bob", of: "Platform")),
        (session("alice"), "arn:aws:iam::111122223333:role/teams/platform"),
        (session("alice", of: "dev"), session("alice", of: "admin")),
        (session("alice", of: "AWSReservedSSO_forged"), session("bob", of: "AWSReservedSSO_forged")),
        ("arn:aws-cn:sts::1:assumed-role/r/a1", "arn:aws-cn:sts::1:assumed-role/r/b1"),
        ("arn:aws-us-gov:sts::1:federated-user/alice", "arn:aws-us-gov:sts::1:federated-user/bob"),
        (signOn("alice-example.com"), signOn("alice-example.com", as: "Read_Only")),
        (signOn("alice-example.com"), signOn("Alice@example.com", as: "Dev", in: "444455556666")),
        (signOn("alice-example.com"), session("alice@example.com")),
        (signOn("alice"), "arn:aws:iam::111122223333:user/staff/alice"),
        ("admin:alice-example.com", "dev:alice-example.com"),
        ("AWSReservedSSO_A_0123456789abcdef:alice", "AWSReservedSSO_B_fedcba9876543210:alice"),
        ("admin:botocore-session-1", "admin:aws-go-sdk-1798223001000000000"),
        ("kadmin::EKSGetTokenAuth", "kadmin::bob"),
        ("dev-1798223001000000000", "dev-1798226602000000000"),
        ("botocore-session-1", "botocore-session-2"),
        ("Alice@Example.com", "alice@example.com"),
        ("live.com#alice@example.com", "alice@example.com"),
        ("masterclient", "clusterAdmin"),
    ]

    static let twoPeople: [(String, String)] = [
        (signOn("alice-example.com"), signOn("bob-example.com")),
        (signOn("alice"), session("botocore-session-1")),
        (session("EKSGetTokenAuth", of: "alice"), session("EKSGetTokenAuth", of: "bob")),
        (session("botocore-session-1"), session("botocore-session-1", in: "444455556666")),
        ("arn:aws:iam::1:user/alice", "arn:aws:iam::1:user/bob"),
        ("admin:alice-example.com", "admin:bob-example.com"),
        ("botocore-session-1", "bob"),
        ("alice@example.com", "alice@example.org"),
        ("user-1", "user-2"),
        ("https://id.example.com#1798223001000000000", "https://id.example.com#1798226602000000000"),
        ("108912345678901234567", "108912345678901234568"),
        ("system:node:ip-1.ec2.internal", "ip-1.ec2.internal"),
        ("masterclient", "alice@example.com"),
        ("", "arn::::::/"),
    ]

    private func admits(requester: String = "agent-user", _ approvers: String...) -> Bool {
        var scene = Scene()
        scene.requester = requester
        scene.rule.quorum = approvers.count
        for approver in approvers { scene.annotate(approver) }
        return scene.isAdmitted
    }

    @Test("one person neither approves their own change nor fills a quorum of two", arguments: onePerson)
    func one(_ left: String, _ right: String) {
        #expect(!admits(requester: left, right) && !admits(requester: right, left))
        #expect(!admits(left, right) && admits(left) && admits(right))
        #expect(admits(left, right, "zoe") == false && admits(left, "zoe"))
    }

    @Test("two people do both", arguments: twoPeople)
    func two(_ left: String, _ right: String) {
        #expect(admits(requester: left, right))
        #expect(!Gate.mayBeOnePerson(right, left))
        if !left.isEmpty { #expect(admits(left, right)) }
    }

    static let attacks: [Attack] = [
        Attack(
            "a later session of the requester's role",
            """
            \(session("b1")) may be \(session("a1")), who requested the change, and guard/people requires a different approver: \
            all sessions of the IAM role platform count as one person, because the caller chooses the session name; \
            sign in with IAM Identity Center, or give each person their own role
            """
        ) {
            $0.requester = session("a1")
            $0.annotate(session("b1"))
        },
        Attack("two sessions for a quorum", "count as one approver: all sessions of the IAM role platform") {
            $0.rule.quorum = 2
            $0.annotate(session("alice"))
            $0.annotate(session("bob"))
        },
        Attack("two permission sets for a quorum", "count as one approver: they are the same person") {
            $0.rule.quorum = 2
            $0.annotate(signOn("alice"))
            $0.annotate(signOn("alice", as: "Dev"))
        },
        Attack("identities that call two sessions two people", "may be") {
            $0.assessment.identities = ["alice", "bob"].map { PersonIdentity(person: $0, users: [session($0)]) }
            $0.requester = session("alice")
            $0.annotate(session("bob"))
        },
        Attack("a session of an earlier editor's role", "who also edited the change") {
            $0.assessment.involved = [InvolvedPerson(name: session("a1"), part: .editor)]
            $0.annotate(session("b1"))
        },
        Attack("a break-glass by a session of the agent's role", "and an agent cannot use break-glass: all sessions") {
            $0.breakGlass()
            $0.assessment.involved = [InvolvedPerson(name: session("bot"), part: .user(agent: "devops"))]
            $0.annotate(session("bob"), Scene.emergency, groups: ["on-call"])
        },
        Attack("a break-glass for an agent's change that one asked for", "cannot use break-glass for it") {
            $0.breakGlass(isForAgent: true)
            $0.requester = signOn("alice")
            $0.annotate(signOn("alice", as: "OnCall"), Scene.emergency, groups: ["on-call"])
        },
        Attack("the signature of the single-sign-on user who asked", "who requested the change") {
            let key = StatementSigner()
            $0.signers(key.signer("alice@example.com"))
            $0.requester = signOn("alice-example.com")
            try $0.addSignature(key, as: "alice@example.com")
        },
        Attack("the signature of somebody who has the requester's role", "bob-key may be") {
            let key = StatementSigner()
            $0.signers(key.signer("bob-key"))
            $0.assessment.identities = [PersonIdentity(person: "Bob", users: [session("bob")], principals: ["bob-key"])]
            $0.requester = session("botocore-session-1")
            try $0.addSignature(key, as: "bob-key")
        },
    ]

    @Test("does not admit the change, and the reason is reported", arguments: attacks)
    func refused(attack: Attack) throws { try attack.expectNotAdmitted() }

    @Test("people who share a role count by their keys, and the role adds nobody")
    func keys() throws {
        let (alice, bob) = (StatementSigner(), StatementSigner())
        var scene = Scene()
        scene.rule.quorum = 2
        scene.rule.from.signers = [alice.signer("a-key"), bob.signer("b-key")]
        scene.assessment.identities = [
            PersonIdentity(person: "Alice", users: [Self.session("alice")], principals: ["a-key"]),
            PersonIdentity(person: "Bob", users: [Self.session("bob")], principals: ["b-key"]),
        ]
        scene.annotate(Self.session("bob"))
        try scene.addSignature(alice, as: "a-key")
        #expect(!scene.isAdmitted)
        try scene.addSignature(bob, as: "b-key")
        #expect(scene.isAdmitted)
        let given = scene.decide().admission.approvals.given
        #expect(given.first { $0.by == "b-key" }?.person == "Bob")
        #expect(given.first { $0.by == Self.session("bob") }?.person == nil)
    }

    @Test("a forged name does not make an approver a user of the requester's role")
    func forged() throws {
        var scene = Scene()
        scene.requester = Self.session("alice")
        scene.annotate("carol")
        try scene.addSignature(StatementSigner(), as: Self.session("carol"))
        #expect(scene.isAdmitted)
    }

    @Test("another session does not review a break-glass", arguments: [(session("b1"), false), (signOn("bob"), true)])
    func review(_ reviewer: String, _ isReview: Bool) {
        var record = BreakGlassRecord()
        record.by = Self.session("a1")
        record.digest = ApprovalTests.digest
        record.policy = "guard"
        var scene = Scene()
        scene.annotate(reviewer)
        let found = Gate.review(
            record, uid: Scene.uid, notes: scene.notes, earlier: [], used: [], trust: .apiServer, involved: [],
            in: Fixture.context([Fixture.policy { $0.approvals = [Fixture.rule()] }]))
        #expect((found != nil) == isReview)
    }

    @Test("warnings name each shared login once, and no name of a single person")
    func warnings() {
        let users = [
            Self.session("alice"), "carol@example.com", Self.signOn("dana"), Self.session("bob"), "masterclient",
            "Erin@example.com", "erin@example.com", "ci@shop.iam.gserviceaccount.com",
        ]
        #expect(
            SeparationWarning.about(users: users).map(\.users) == [
                [Self.session("alice"), Self.session("bob")], ["masterclient"],
                ["Erin@example.com", "erin@example.com"], ["ci@shop.iam.gserviceaccount.com"],
            ])
    }

    @Test("on EKS, a name that an administrator chose may be a role's")
    func platform() {
        let eks = SeparationWarning.Platform(gitVersion: "v1.33.5-eks-113cf36")
        #expect(eks == .eks && SeparationWarning.Platform(gitVersion: "v1.34.3") == nil)
        #expect(SeparationWarning.about(user: "admin:alice", on: eks) != nil)
        #expect(SeparationWarning.about(user: "admin:alice") == nil)
        #expect(SeparationWarning.about(user: Self.signOn("alice"), on: eks) == nil)
    }
}
