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
        #expect(list.page.words.contains("Required approval: 2"))
    }

    @Test("a verdict keeps its words when its policy changes its mode, and does not count for a successor")
    func afterEdits() throws {
        let verdicts = try verdicts()
        func words(_ edit: (inout GuardPolicy) -> Void) -> String {
            var policy = verdicts.policies[0]
            edit(&policy)
            return PoliciesPage(policies: [policy], ledgers: [], now: Self.now, verdicts: verdicts.entries).page.words
        }
        #expect(words { $0.spec.enforcement = .audit }.contains("Required approval: 2"))
        #expect(!words { $0.metadata.creationTimestamp = (Self.now + .seconds(1)).description }.contains("approval"))
    }

    @Test("a policy that only audited did not stop a change that another one denied")
    func advisory() throws {
        var record = try verdicts().records[0]
        record.status.groups.removeLast()
        record.status.groups[0].rules[0].policy = "prod"
        record.status.groups[0].unenforcedPolicies = ["prod"]
        let list = PoliciesPage(
            policies: try verdicts().policies, ledgers: [], now: Self.now,
            verdicts: RecordedVerdicts([record], since: Timestamp(seconds: 0)).entries)
        #expect(list.page.words.contains("Would have required approval: 1"))
    }

    @Test("a change that another policy denied did not require approval")
    func deniedElsewhere() throws {
        var record = try verdicts().records[0]
        record.status.groups.removeLast()
        record.status.groups[0].outcome = .denied
        let list = PoliciesPage(
            policies: try verdicts().policies, ledgers: [], now: Self.now,
            verdicts: RecordedVerdicts([record], since: Timestamp(seconds: 0)).entries)
        #expect(list.page.words.contains("Denied by another policy: 1"))
    }

    @Test("a write shows the decision on its request, but none on an earlier task of that name", arguments: [-60, 60])
    func decision(secondsLater: Int) throws {
        var record = try verdicts().records[0]
        let answer: JSONValue = ["by": "alice", "answer": "Deny", "method": "APIServer", "justification": "too many"]
        let at: Timestamp = Self.now + .seconds(secondsLater)
        record.status.groups.append(
            try VerdictGroup(json: [
                "id": "b", "source": "Task", "summary": "Scale Deployment web", "outcome": "Denied", "audited": false,
                "occurrences": [["at": at.json, "count": 1, "name": "update-web-1", "answers": [answer]]],
            ]))
        let overview = WriteOverview(of: RecordedVerdicts([record], since: Timestamp(seconds: 0)), days: 7)
        let pages = [
            WritesPage(overview: overview, scope: "", now: Self.now).page,
            VerdictPage(entry: overview.entries[0], now: Self.now).page,
        ]
        #expect(pages.allSatisfy { $0.words.contains("Denied by alice") == (secondsLater > 0) })
    }

    @Test("the link to a write that only a policy had counted still works when the record has it")
    func earlyLink() throws {
        let recorded = try verdicts()
        let group = try #require(recorded.entries.first?.group)
        var write = StoppedWrite()
        write.at = Self.now
        write.namespace = "shop"
        write.user = group.user ?? ""
        write.summary = group.summary
        write.outcome = group.outcome
        var policy = recorded.policies[0]
        policy.status.writes?.recent = [write]
        func entries(_ records: [VerdictRecord]) -> [RecordedVerdicts.Entry] {
            RecordedVerdicts(records, policies: [policy], since: Timestamp(seconds: 0)).entries
        }
        let early = try #require(entries([]).first?.group.id)
        #expect(entries(recorded.records).first { $0.earlierIDs.contains(early) }?.group.id == group.id)
    }

    @Test("a write counts once, and one that only a policy has counted is reported as missing", arguments: [0, 2, 5])
    func counted(byPolicy count: Int) throws {
        let overview = WriteOverview(of: try verdicts(counted: count), days: 7)
        #expect(overview.all.total == max(2, count) && overview.notes.isEmpty == (count <= 2))
    }
}
