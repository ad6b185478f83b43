import Evidence
import HTML
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Testing

@testable import InterlockConsole

@Suite("One row for each change")
struct ActivityChangeTests {
    private static let task = JournalObject(kind: "AgentTask", namespace: "shop", name: "more", uid: "t")
    private static let pool = JournalObject(kind: "GPUNodePool", namespace: "shop", name: "h100", uid: "p")

    private static func entry(
        _ act: String, _ second: Int, of object: JournalObject = task, by: String? = nil, _ message: String = "",
        digest: Character? = "a", _ details: JSONObject = [:]
    ) -> JournalEntry {
        JournalEntry(
            act: act, at: PageText.now + .seconds(second - 3_600), id: "\(object.uid)/\(act)/\(second)", object: object,
            by: by, message: message, policies: ["gpus"], digest: digest.map(WaitingPlan.digest), details: details)
    }

    /// A task that needs no approval. The journal records its plan and verdict after the time of its admission.
    private static var entries: [JournalEntry] {
        let plan: JSONValue = WaitingPlan.task("more", pool: "h100").status.plan?.json ?? .null
        return [
            entry("Requested", 0, by: "bot", "<b>Serve the peak", digest: nil),
            entry("Planned", 2, "", ["plan": plan]),
            entry("Decided", 2, "raw", ["verdict": ["decision": "Allow"]]), entry("Admitted", 1, "raw"),
            entry("Admitted", 3, of: pool, by: "bot", "raw", digest: "b", ["task": "shop/more"]),
            entry("Scaled", 3, of: pool, "2 → 4 nodes", digest: nil),
            entry("ChangeApplied", 4, "replicas", ["step": "replicas"]), entry("Succeeded", 4),
        ]
    }

    private func changes(_ entries: [JournalEntry], _ query: [String: String] = [:]) -> [ActivityChange] {
        var (log, readable) = (
            ActivityLog(at: PageAddress("/activity", query: query), now: PageText.now), ReadableActs()
        )
        for entry in entries { if let act = readable.act(of: entry) { log.add(act, of: entry.object) } }
        return log.latest
    }

    @Test("a task and its effect on a pool are one row, with the steps in causal order")
    func order() {
        let expected = ["Requested", "Planned", "Decided", "Admitted", "Scaled", "ChangeApplied", "Succeeded"]
        #expect(changes(Self.entries).map { $0.steps.map(\.name) } == [expected])
    }

    @Test("the title is computed, the objective is a quotation, and the steps have readable details")
    func row() throws {
        let markup = try #require(changes(Self.entries).first).html(now: PageText.now).markup
        let summary = markup.split(separator: "</summary>")[0]
        #expect(summary.contains("h100") && summary.contains("requested by bot") && summary.contains("Succeeded"))
        #expect(!summary.contains("Serve the peak") && markup.contains("<q>&lt;b&gt;Serve the peak</q>"))
        #expect(markup.contains("The change is allowed. Policies checked: gpus.") && !markup.contains("raw"))
        #expect(markup.contains("Step “replicas”") && markup.contains(#"href="/agenttask/shop/more""#))
    }

    @Test("a filter that matches one step shows the whole change")
    func filter() {
        for query in [["act": "Decided"], ["q": "bot h100"]] {
            #expect(changes(Self.entries, query).map(\.steps.count) == [7])
        }
    }

    @Test("a later scale-down and a direct edit are changes of their own")
    func others() {
        let later = [
            Self.entry("Scaled", 600, of: Self.pool, "4 → 2 nodes", digest: nil),
            Self.entry("Admitted", 900, of: Self.pool, by: "dana", digest: "c"),
            Self.entry("Planned", 901, of: Self.pool, digest: "c"),
            Self.entry("Scaled", 900, of: Self.pool, "2 → 3 nodes", digest: nil),
        ]
        let rows = changes(Self.entries + later).map { $0.steps.map(\.name) }
        #expect(rows.count == 3 && rows.starts(with: [["Planned", "Admitted", "Scaled"], ["Scaled"]]))
    }

    @Test("the steps of a rollout are one row for each revision")
    func rollouts() throws {
        let agent = JournalObject(kind: "AgentConfig", namespace: "shop", name: "helper", uid: "a")
        let entries: [JournalEntry] = [
            Self.entry("RolloutProgressing", 0, of: agent, digest: nil, ["revision": "helper-1"]),
            Self.entry("RolloutProgressing", 600, of: agent, digest: nil, ["revision": "helper-2"]),
            Self.entry("RolloutPaused", 1_200, of: agent, digest: nil, ["revision": "helper-2"]),
        ]
        let rows = changes(entries)
        #expect(rows.map(\.steps.count) == [2, 1])
        let markup = try #require(rows.first).html(now: PageText.now).markup
        #expect(markup.contains("Roll out revision helper-2"))
    }

    @Test("the row names only approvers whose approval counts for the latest plan")
    func approvers() throws {
        let approvals = [("alice", true, "a"), ("bob", false, "a"), ("carol", true, "b")].map {
            (user: String, counts: Bool, digest: Character) in
            var answer = GivenApproval()
            (answer.by, answer.counts, answer.digest) = (user, counts, WaitingPlan.digest(digest))
            return Self.entry("Approved", 1, by: user, digest: digest, ["answer": answer.json])
        }
        let markup = try #require(changes(Self.entries + approvals).first).html(now: PageText.now).markup
        #expect(markup.contains("approved by alice<") && markup.contains("Not counted"))
    }

    @Test("without a journal, a task is one row, too")
    func fromStatus() {
        var task = WaitingPlan.task("more", pool: "h100")
        task.metadata.creationTimestamp = PageText.now.description
        var log = ActivityLog(at: PageAddress("/activity"), now: PageText.now)
        log.add(GuardedObject(task))
        #expect(log.latest.map { $0.plan?.digest } == [WaitingPlan.digest("a")])
    }

    @Test("a policy change is a sentence")
    func policy() {
        var readable = ReadableActs()
        let policy = JournalObject(kind: "GuardPolicy", namespace: "", name: "gpus", uid: "g")
        let messages = [1, 2].map { readable.act(of: Self.entry("PolicyChanged", $0, of: policy, "raw"))?.message }
        #expect(messages == ["The policy was created.", "The policy was updated."])
    }
}
