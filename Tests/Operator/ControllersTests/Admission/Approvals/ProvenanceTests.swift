import Gate
import InterlockAPI
import KubeCore
import Testing

@testable import Controllers

@Suite("Which approvals and requesters are proven")
struct ProvenanceTests {
    static let since = Timestamp(seconds: 1_795_000_000)

    /// These versions of the policies in force. Each generation begins an hour after the last one.
    static func inForce(_ generation: Int = 1) -> TrustBasis {
        let since = since + .seconds((generation - 1) * 3600)
        return .proven(by: PoliciesInForce(versions: PolicyFixture.versions(generation), since: since))
    }

    static let absent = TrustBasis.none(reason: "ValidatingAdmissionPolicy test-approvals is missing")

    static func metadata(
        _ annotations: [String: String], generation: Int = 1, created: Timestamp = since + .seconds(60)
    ) -> ObjectMeta {
        var metadata = ObjectMeta(name: "task", namespace: "n", annotations: annotations)
        metadata.generation = generation
        metadata.creationTimestamp = created.description
        return metadata
    }

    static let alice = ["approvals.interlock.dev/alice": "approve 0123456789ab ok"]
    static let bob = ["approvals.interlock.dev/bob": "approve 0123456789ab ok"]

    /// A controller that reads one object several times. It remembers only the status.
    struct Story {
        var status: ApprovalStatus?

        mutating func read(
            _ basis: TrustBasis, _ metadata: ObjectMeta, _ subject: Provenance.Subject = .creator
        ) -> Provenance {
            let provenance = Provenance(basis, of: metadata, earlier: status, subject: subject)
            var next = status ?? ApprovalStatus()
            next.proof = provenance.proof
            status = next
            return provenance
        }

        /// The keys of the approvals that have nothing against them.
        mutating func counted(_ basis: TrustBasis, _ annotations: [String: String]) -> [String] {
            let provenance = read(basis, ProvenanceTests.metadata(annotations))
            guard provenance.trust == .apiServer else { return [] }
            return provenance.notes(in: annotations).filter { $0.authorCheck == .unknown("not checked") }.map(\.key)
        }
    }

    @Test(
        "an approval counts if it was written while the policies were in force, also after a restart of the controller")
    func written() {
        var story = Story()
        #expect(story.counted(Self.inForce(), [:]).isEmpty)
        #expect(story.counted(Self.inForce(), Self.alice) == ["alice"])
        var next = Story(status: story.status)
        #expect(next.counted(Self.inForce(), Self.alice.merging(Self.bob) { $1 }) == ["alice", "bob"])
    }

    @Test(
        "if a policy is deleted, an approval written and the policy restored, neither this approval nor an older one counts"
    )
    func gap() {
        var story = Story()
        _ = story.counted(Self.inForce(1), [:])
        #expect(story.counted(Self.inForce(1), Self.bob) == ["bob"])
        let both = Self.alice.merging(Self.bob) { $1 }
        #expect(story.counted(Self.absent, both).isEmpty)
        #expect(story.counted(Self.inForce(3), both).isEmpty)
        #expect(story.status?.proof?.setAside.count == 2)
        // The approver writes it again with another justification.
        let again = both.merging(["approvals.interlock.dev/alice": "approve 0123456789ab yes"]) { $1 }
        #expect(story.counted(Self.inForce(3), again) == ["alice"])
    }

    @Test("the same is true if no controller ran during the gap")
    func unseenGap() {
        var story = Story()
        _ = story.counted(Self.inForce(1), [:])
        #expect(story.counted(Self.inForce(3), Self.alice).isEmpty)
    }

    @Test("a stale cache changes nothing: the versions show that the policies were in force the whole time")
    func staleWatch() {
        var story = Story()
        _ = story.counted(Self.inForce(), [:])
        #expect(story.counted(Self.absent, [:]).isEmpty)
        #expect(story.counted(Self.inForce(), Self.alice) == ["alice"])
    }

    @Test("an approval that was removed and written again counts")
    func rewritten() {
        var story = Story()
        #expect(story.counted(Self.inForce(), Self.alice).isEmpty)
        #expect(story.counted(Self.inForce(), [:]).isEmpty)
        #expect(story.counted(Self.inForce(), Self.alice) == ["alice"])
    }

    @Test("an object with too many old approvals has none that count, and the reason says what to do")
    func flooded() {
        var story = Story()
        let flood = Dictionary(
            uniqueKeysWithValues: (0...Provenance.maximumSetAside).map {
                ("approvals.interlock.dev/user\($0)", "approve 0123456789ab ok")
            })
        let provenance = story.read(Self.inForce(), Self.metadata(flood))
        guard case .none(let reason) = provenance.trust else {
            Issue.record("\(provenance.trust)")
            return
        }
        #expect(reason.contains("remove them"))
        #expect(provenance.proof == nil)
        #expect(story.counted(Self.inForce(), Self.alice).isEmpty)
    }

    @Test("signatures prove their author, so none is set aside")
    func signatures() {
        var story = Story()
        let provenance = story.read(Self.inForce(), Self.metadata(["signatures.interlock.dev/alice": "…"]))
        #expect(provenance.proof?.setAside == [])
    }

    // MARK: Requesters

    static let requested = [
        "interlock.dev/requested-by": "agent-bot", "interlock.dev/requested-by-groups": "ai-agents\nx",
    ]

    @Test("the creator of a task and their groups are known while the task's annotations stay the same")
    func creator() {
        var story = Story()
        let first = story.read(Self.inForce(), Self.metadata(Self.requested))
        #expect(
            first.requester == "agent-bot" && first.requesterGroups == ["ai-agents", "x"]
                && first.unknownRequesterReason == nil)
        // A proof stays valid when the policies change.
        for basis in [Self.absent, Self.inForce(5)] {
            #expect(story.read(basis, Self.metadata(Self.requested)).requester == "agent-bot")
        }
        for forged in [["interlock.dev/requested-by": "carol"], ["interlock.dev/requested-by-groups": "admins"]] {
            let annotations = Self.requested.merging(forged) { $1 }
            let absent = story.read(Self.absent, Self.metadata(annotations))
            #expect(absent.requester == nil && absent.requesterGroups == nil && absent.unknownRequesterReason == nil)
            let other = story.read(Self.inForce(7), Self.metadata(annotations))
            #expect(other.requester == nil && other.requesterGroups == nil)
            #expect(other.unknownRequesterReason?.contains("cannot be verified") == true)
        }
    }

    @Test(
        "the creator is unknown if the task is older than the record of the policies, and the reason says what to do")
    func createdBefore() {
        var story = Story()
        let early = Self.metadata(Self.requested, created: Self.since + .seconds(-1))
        let provenance = story.read(Self.inForce(), early)
        #expect(provenance.requester == nil)
        #expect(provenance.unknownRequesterReason?.contains("create the task again") == true)
        #expect(story.read(Self.inForce(), Self.metadata(Self.requested, created: Self.since)).requester == "agent-bot")
    }

    /// A pool from before the policies, whose current generation carol wrote.
    static func edited(_ generation: Int, says stamped: Int? = nil, also others: String? = nil) -> ObjectMeta {
        var annotations = [
            "interlock.dev/changed-by": "carol", "interlock.dev/changed-by-groups": "platform",
            "interlock.dev/changed-generation": String(stamped ?? generation),
        ]
        annotations["interlock.dev/also-changed-by"] = others
        return metadata(annotations, generation: generation, created: since + .seconds(-60))
    }

    @Test("the editor of a spec is known for that generation, and for a later one if the policies were still in force")
    func editor() {
        var story = Story()
        #expect(story.read(Self.inForce(1), Self.edited(4), .editor).requester == nil)
        #expect(story.read(Self.inForce(1), Self.edited(5), .editor).requester == "carol")
        // After an upgrade of the policies, the proof stays valid for the same spec.
        #expect(story.read(Self.inForce(3), Self.edited(5), .editor).requester == "carol")
        #expect(story.read(Self.inForce(3), Self.edited(6), .editor).requester == "carol")
        // During a gap, a user edited the spec and forged the annotations.
        #expect(story.read(Self.absent, Self.edited(7), .editor).requester == nil)
        #expect(story.read(Self.inForce(9), Self.edited(7), .editor).requester == nil)
        #expect(story.read(Self.inForce(9), Self.edited(8), .editor).requester == "carol")
    }

    @Test("a write that does not update the annotations, such as kubectl scale, has no known editor")
    func scaled() {
        var story = Story()
        _ = story.read(Self.inForce(), Self.edited(1), .editor)
        let scaled = story.read(Self.inForce(), Self.edited(3, says: 2), .editor)
        #expect(
            scaled.requester == nil
                && scaled.unknownRequesterReason?.contains("the last editor of the spec is unknown") == true)
        let after = story.read(Self.inForce(), Self.edited(4, also: "*"), .editor)
        #expect(
            after.requester == nil
                && after.unknownRequesterReason?.contains("an editor of the pending change is unknown") == true)
    }

    @Test("other editors of the waiting change are known, too")
    func coEditors() {
        var story = Story()
        _ = story.read(Self.inForce(), Self.edited(1), .editor)
        let provenance = story.read(Self.inForce(), Self.edited(2, also: "alice\ndave"), .editor)
        #expect(provenance.requester == "carol" && provenance.coEditors == ["alice", "dave"])
    }

    @Test("on an object with editors, the creator's annotation names no requester, because no policy protects it")
    func creatorOfEdited() {
        var story = Story()
        let provenance = story.read(Self.inForce(), Self.metadata(Self.requested), .editor)
        #expect(provenance.requester == nil && provenance.unknownRequesterReason == nil)
    }

    @Test("without proof, every approval counts and nothing is stored")
    func unverified() {
        let annotations = Self.requested.merging(Self.alice) { $1 }
        let provenance = Provenance(.unverified, of: Self.metadata(annotations), earlier: nil, subject: .editor)
        #expect(provenance.trust == .unverified && provenance.proof == nil && provenance.versions == nil)
        #expect(provenance.requester == "agent-bot" && provenance.requesterGroups == ["ai-agents", "x"])
    }

    @Test("another line break in a group's name does not split the group")
    func lineBreaks() {
        let groups = StampedGroups.groups(in: "a\r\nb\u{2028}platform-approvers\nc")
        #expect(groups == ["a\r", "b\u{2028}platform-approvers", "c"])
    }
}
