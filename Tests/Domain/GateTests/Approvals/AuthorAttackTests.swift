import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Attacks with false authors")
struct AuthorAttackTests {
    @Test("does not count as an approval, and the reason is reported", arguments: attacks)
    func refused(attack: Attack) throws { try attack.expectNotAdmitted() }

    static let attacks: [Attack] = [
        Attack("a forged author while nothing proves authors", "the admission policies are not there") {
            $0.trust = .none(reason: "the admission policies are not there")
            $0.annotate("alice")
        },
        Attack("a key that is nobody's", "its key is not a username in Interlock's format; use interlock approve") {
            $0.notes = [
                ApprovalAnnotation(key: "a_4", text: ApprovalTests.yes, groups: ["approvers"], authorCheck: .allowed)
            ]
        },
        Attack("a slot for a name without the name", "its key is not a username") {
            $0.notes = [
                ApprovalAnnotation(
                    key: "other__1", text: ApprovalTests.yes, groups: ["approvers"], authorCheck: .allowed)
            ]
        },
        Attack("a right to approve that was taken away", "alice may not approve any more") {
            $0.annotate("alice", authorCheck: .refused("alice may not approve any more"))
        },
        Attack("a right to approve that could not be looked up", "the API server did not answer") {
            $0.annotate("alice", authorCheck: .unknown("the API server did not answer"))
        },
        Attack("groups that nobody stamped", "alice is not an approver for guard/people") {
            $0.annotate("alice", groups: nil)
        },
        Attack("a group in other letters", "alice is not an approver for guard/people") {
            $0.annotate("alice", groups: ["Approvers", "approvers ", " approvers"])
        },
        Attack("a group that looks the same", "alice is not an approver for guard/people") {
            $0.annotate("alice", groups: ["\u{430}pprovers", "approvers\u{200B}"])
        },
        Attack("a group's name with a line break in it", "alice is not an approver") {
            $0.annotate("alice", groups: StampedGroups.groups(in: "mine\u{2028}approvers\nmine\r\u{0B}approvers"))
        },
        Attack("a user who looks like another", "(spelled \\u{430}lice) is not an approver") {
            $0.rule.from = ApprovalTests.users("alice")
            $0.annotate("\u{430}lice")
        },
        Attack("a user with a character that is drawn as nothing", "(spelled alice\\u{200b}) is not an approver") {
            $0.rule.from = ApprovalTests.users("alice")
            $0.annotate("alice\u{200B}")
        },
        Attack("a user with the same letters otherwise composed", "(spelled e\\u{301}) is not an approver") {
            $0.rule.from = ApprovalTests.users("\u{E9}")
            $0.annotate("e\u{301}")
        },
        Attack("the requester", "agent-user requested the change, and guard/people requires a different approver") {
            $0.annotate("agent-user")
        },
        Attack("the requester while nobody can be named", "the requester is unknown") {
            $0.requester = nil
            $0.annotate("alice")
        },
        Attack("the requester under a second name", "alice-admin is alice, who requested the change") {
            $0.requester = "alice"
            $0.assessment.identities = [PersonIdentity(person: "Alice A.", users: ["alice", "alice-admin"])]
            $0.annotate("alice-admin")
        },
        Attack("the requester by way of two policies", "alice-root is alice, who requested the change") {
            $0.requester = "alice"
            $0.assessment.identities = [
                PersonIdentity(person: "Alice A.", users: ["alice"], principals: ["alice@example.com"]),
                PersonIdentity(person: "A. Alice", users: ["alice-root"], principals: ["alice@example.com"]),
            ]
            $0.annotate("alice-root")
        },
        Attack("the requester by signature", "alice@example.com is alice, who requested the change") {
            let key = StatementSigner()
            $0.requester = "alice"
            $0.assessment.identities = [
                PersonIdentity(person: "Alice A.", users: ["alice"], principals: ["alice@example.com"])
            ]
            $0.signers(key.signer("alice@example.com"))
            try $0.addSignature(key, as: "alice@example.com")
        },
        Attack("the requester's key under somebody else's name", "bob@example.com is alice@example.com, who requested")
        {
            let key = StatementSigner()
            $0.requester = "alice@example.com"
            $0.signers(key.signer("alice@example.com"), key.signer("bob@example.com"))
            try $0.addSignature(key, as: "bob@example.com")
        },
        Attack("the requester's key under a pattern of names", "bob@example.com is alice@example.com, who requested") {
            let key = StatementSigner()
            $0.requester = "alice@example.com"
            $0.allowedSigners("*@example.com \(key.publicKey)")
            try $0.addSignature(key, as: "bob@example.com")
        },
        Attack("a user with the name of the requester's principal", "alice@example.com requested the change") {
            let key = StatementSigner()
            $0.requester = "alice@example.com"
            $0.signers(key.signer("alice@example.com"))
            try $0.addSignature(key, as: "alice@example.com")
        },
        Attack(
            "who is on call for the agent",
            "carol is on call for agent devops, and guard/people requires a different approver"
        ) {
            $0.assessment.involved = [InvolvedPerson(name: "carol", part: .owner(agent: "devops"))]
            $0.annotate("carol")
        },
        Attack("who is on call, under another name", "carol-admin is carol, who is on call for agent devops") {
            $0.assessment.involved = [InvolvedPerson(name: "carol", part: .owner(agent: "devops"))]
            $0.assessment.identities = [PersonIdentity(person: "Carol", users: ["carol", "carol-admin"])]
            $0.annotate("carol-admin")
        },
        Attack("the agent's own user", "bot acts as agent devops, and guard/people requires a different approver") {
            $0.assessment.involved = [InvolvedPerson(name: "bot", part: .user(agent: "devops"))]
            $0.annotate("bot")
        },
    ]
}
