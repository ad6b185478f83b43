import Evidence
import JSON
import KubeCore
import Summaries
import Testing

@testable import Controllers

@Suite("What a new leader records about the time before it")
struct JournalTakeoverTests {
    private static func time(_ seconds: Int64) -> Timestamp { Timestamp(seconds: 1_800_000_000 + seconds) }

    private func handover(saved: Int64 = 600, _ change: (inout JournalHandover) -> Void = { _ in }) -> JournalHandover {
        var handover = JournalHandover(
            leader: "a", started: Self.time(0), saved: Self.time(saved), stored: Self.time(saved),
            completeThrough: Self.time(saved - 100))
        change(&handover)
        return handover
    }

    private func takeover(_ found: JournalTakeover.Found, halts: Set<String> = [], at: Int64 = 700) -> JournalTakeover {
        JournalTakeover(found, by: "b", halts: halts, hasBucket: false, at: Self.time(at))
    }

    /// The cause and the start of each gap.
    private func gaps(_ found: JournalTakeover.Found) -> [[JSONValue?]] {
        takeover(found).entries.filter { $0.act == "Gap" }.map { [$0.details["cause"], $0.details["from"]] }
    }

    private func gap(_ cause: String, from seconds: Int64) -> [[JSONValue?]] {
        [[.string(cause), .string(Self.time(seconds).microTime)]]
    }

    @Test("a term that was closed leaves no gap, and any other leaves one from its last complete time")
    func ends() {
        let closed: JournalHandover = handover(saved: 650) { ($0.isComplete, $0.stored) = (true, Self.time(600)) }
        #expect(takeover(.init()).entries.map(\.act) == ["LeaderStarted"])
        #expect(takeover(.init(inFolder: closed, inCluster: handover())).entries.map(\.act) == ["LeaderStarted"])
        #expect(gaps(.init(inFolder: handover(), inCluster: handover())) == gap("LeaderLost", from: 500))
        #expect(gaps(.init(inCluster: handover { $0.unwritten = 10 })) == gap("NotWritten", from: 500))
        #expect(gaps(.init(isClusterRead: false)) == [["UnknownHandover", nil]])
    }

    @Test("lines that are not in the bucket are a gap only if they are on another volume")
    func bucket() {
        let uncopied: JournalHandover = handover { ($0.isComplete, $0.copiedThrough) = (true, Self.time(200)) }
        #expect(gaps(.init(inCluster: uncopied)) == gap("NotCopied", from: 200))
        #expect(gaps(.init(inFolder: uncopied, inCluster: uncopied)).isEmpty)
    }

    @Test("a gap that its finder could not write is found again, also by a leader whose clock is behind")
    func inherited() {
        let first: JournalHandover = takeover(.init(inCluster: handover()), at: 550).handover
        #expect(gaps(.init(inFolder: handover(), inCluster: first)) == gap("LeaderLost", from: 500))
        #expect(handover().isOlder(than: first) && first.history.gaps == 1)
    }

    @Test("a cluster that has lost a confirmed handover was restored, and the halts that it lacks are lost")
    func restore() {
        let last: JournalHandover = handover { ($0.isComplete, $0.halts) = (true, ["kept", "lost"]) }
        let restored = takeover(.init(inFolder: last, inCluster: handover(saved: 300)), halts: ["kept"])
        #expect(restored.entries.map(\.act) == ["LeaderStarted", "ClusterRestored"] && restored.lostHalts == ["lost"])
        // A halt that ended while no controller ran, and an API server that does not answer.
        #expect(takeover(.init(inFolder: last, inCluster: last)).lostHalts.isEmpty)
        #expect(takeover(.init(inFolder: last, isClusterRead: false)).lostHalts.isEmpty)
    }

    @Test("a restore that two replicas have seen is recorded once")
    func seen() throws {
        let seen = try #require(SeenRestore(SeenRestore(at: Self.time(680), sign: "a lease", halts: ["lost"]).text))
        let first = takeover(.init(seenRestore: seen))
        #expect(first.entries.last?.act == "ClusterRestored" && first.lostHalts == ["lost"])
        let second = takeover(.init(inCluster: first.handover, seenRestore: seen), at: 9_000)
        #expect(!second.entries.contains { $0.act == "ClusterRestored" })
    }

    @Test("a handover is read back as it was written")
    func text() {
        let full: JournalHandover = handover {
            ($0.copiedThrough, $0.isComplete, $0.unwritten, $0.halts) = (Self.time(5), true, 3, ["x"])
            $0.history.gaps = 2
        }
        #expect(JournalHandover(full.json.bytes()) == full && JournalHandover(Array("{}".utf8)) == nil)
    }

    private func entry(_ id: String) -> JournalEntry {
        JournalEntry(
            act: "Planned", at: Self.time(0), id: "u/\(id)",
            object: JournalObject(kind: "AgentTask", namespace: "a", name: "t", uid: "u"))
    }

    @Test("a follower writes nothing that objects show, and as the leader only what the last one missed")
    func follower() {
        let queue = JournalQueue()
        queue.observe([entry("old")])
        queue.ageHeld()
        queue.ageHeld()
        queue.observe([entry("recorded"), entry("missed"), entry("missed")])
        #expect(queue.count == 0)
        queue.beginLeading()
        queue.know(["u": ["u/recorded".hashValue]], existing: ["u"])
        #expect(queue.take().entries.map(\.id) == ["u/missed"])
    }

    @Test("acts that objects still show leave room for others, and only the loss of those is a gap")
    func overflow() {
        let (queue, entries) = (JournalQueue(), (0...JournalQueue.maximum).map { entry("\($0)") })
        queue.addShown(entries)
        #expect(queue.takeDropped() && !queue.takeLost() && queue.count < JournalQueue.maximum)
        queue.add(entries)
        #expect(queue.takeLost())
    }

    @Test("the volume lasts as long as the last week's growth allows, unless the retention frees space before")
    func growth() throws {
        let now = try #require(Timestamp(parsing: "2027-01-11T00:00:00Z"))
        let sizes = ["20261201T000000Z-00000000": 1_000, "20270107T000000Z-00000000": 400]
        func volume(capacity: Int64? = nil, keptDays: Int? = nil) -> JournalReport.Volume {
            JournalGrowth(capacity: capacity, retention: keptDays.map { .seconds($0 * 86_400) })
                .volume(on: JournalReport.Volume(available: 2_000, capacity: 4_000), sizes: sizes, at: now)
        }
        #expect(volume().bytesPerDay == 100 && volume().daysLeft == 20)
        #expect(volume(keptDays: 30).daysLeft == nil && volume(keptDays: 400).daysLeft == 20)
        #expect(volume(capacity: 1_900).available == 500 && volume(capacity: 1_900).daysLeft == 5)
    }
}
