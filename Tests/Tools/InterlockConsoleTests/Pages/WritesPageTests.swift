import HTML
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Testing

@testable import InterlockConsole

@Suite("Pages that read the record of verdicts")
struct WritesPageTests {
    private static let now = PageText.now

    private static func counts(_ count: Int) -> JSONValue {
        [
            [
                "day": .string(String(now.description.prefix(10))), "user": "bot", "namespace": "shop",
                "action": "Scale", "outcome": "ApprovalNeeded", "audited": false, "count": count.json,
            ]
        ]
    }

    /// Two recorded writes that wait, and a policy that has counted this many.
    private func verdicts(counted: Int = 2) throws -> RecordedVerdicts {
        let rule: JSONValue = [
            "policy": "baseline", "rule": "high-impact", "decision": "RequireApproval", "message": "m",
        ]
        let repeats: JSONValue = [["at": Self.now.json, "count": 1, "name": "web", "task": "update-web-1"]]
        let group: JSONValue = [
            "id": "a1", "source": "Write", "user": "bot", "summary": "Scale Deployment web", "operation": "Scale",
            "outcome": "ApprovalNeeded", "audited": false, "policy": "prod", "rules": [rule], "occurrences": repeats,
        ]
        let status = try VerdictRecordStatus(json: [
            "counts": Self.counts(2), "groups": [group, group.merging(patch: ["id": "a0"])],
        ])
        var policy = GuardPolicy(metadata: ObjectMeta(name: "prod"), spec: GuardPolicySpec())
        policy.status.writes = try WriteStatistics(json: ["counts": Self.counts(counted)])
        return RecordedVerdicts(
            [VerdictRecord(metadata: ObjectMeta(name: "verdicts", namespace: "shop"), status: status)],
            policies: [policy], since: Timestamp(seconds: 0))
    }

    @Test("each row of Writes leads to its writes, and a write to its request")
    func links() throws {
        let overview = WriteOverview(of: try verdicts(), days: 7)
        #expect(overview.entries.map(\.group.occurrences.count) == [2])
        var list = WritesPage(overview: overview, scope: "", now: Self.now)
        for link in ["/writes/shop/a1", "/writes?user=bot", "/writes?action=Scale"] {
            #expect(list.page.markup.contains(link))
        }
        list.address = PageAddress("/writes", query: ["user": "other"])
        #expect(!list.page.markup.contains("/writes/shop/a1"))
        #expect(
            VerdictPage(entry: overview.entries[0], now: Self.now).page.markup.contains("/agenttask/shop/update-web-1"))
    }

    @Test("a policy has stopped the writes that its list does not cover")
    func stopped() throws {
        let verdicts = try verdicts()
        let list = PoliciesPage(policies: verdicts.policies, ledgers: [], now: Self.now, verdicts: verdicts.entries)
        #expect(list.page.words.contains("stopped 2"))
    }

    @Test("a write counts once, and one that only a policy has counted is reported as missing", arguments: [0, 2, 5])
    func counted(byPolicy count: Int) throws {
        let overview = WriteOverview(of: try verdicts(counted: count), days: 7)
        #expect(overview.all.total == max(2, count) && overview.notes.isEmpty == (count <= 2))
    }
}
