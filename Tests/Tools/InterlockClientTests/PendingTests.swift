import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

@Suite("The list of waiting changes")
struct PendingTests {
    private let pipe: Terminal = Terminal(isColoured: false, isInteractive: false) { _ in }

    private func item(
        _ name: String, delta: String? = "393.28", waiting: Int64 = 1_800,
        _ change: (inout AgentTask) -> Void = { _ in }
    ) throws -> PendingItem {
        let task = ApprovingFixture.task(name) { task in
            task.status.plan?.cost?.hourlyDelta = Money(parsing: delta ?? "0") ?? .zero
            if delta == nil { task.status.plan?.cost = nil }
            task.status.session?.lastProgressAt = ApprovingFixture.now + .seconds(-waiting)
            change(&task)
        }
        return try #require(PendingItem(GuardedObject(task), policies: ApprovingFixture.policies()))
    }

    @Test("a line has the requester, the cost, the missing approvals and the age")
    func table() throws {
        let lines = PendingTable(now: ApprovingFixture.now).lines([try item("triple-h100")], on: pipe)
        #expect(
            lines == [
                "OBJECT       REQUESTED BY      IMPACT  COST/H   NEEDS                    AGE",
                "triple-h100  devops-assistant  High    +393.28  2 of platform-approvers  30m",
                "  " + GuardedObject(ApprovingFixture.task("x")).attentionText,
            ])
        let expiring = PendingTable(now: ApprovingFixture.now).lines(
            [try item("x") { $0.spec.deadline = .hours(2) }], on: pipe)
        #expect(expiring.first?.hasSuffix("AGE  EXPIRES") == true)
        #expect(expiring[1].hasSuffix("30m  60m"), "\(expiring)")
    }

    @Test("a list fits a terminal of 80 columns, and cuts nothing")
    func width() throws {
        let agent = String(repeating: "assistant-", count: 5)
        let long = try item("restore-checkout-latency-in-eu") {
            ($0.spec.agent, $0.spec.lease) = (agent, .hours(6))
            $0.metadata.namespace = "checkout-production"
        }
        let narrow = Terminal(isColoured: false, isInteractive: true, width: 80) { _ in }
        let lines = PendingTable(showsNamespaces: true, now: ApprovingFixture.now).lines([long], on: narrow)
        #expect(lines.allSatisfy { $0.count <= 80 }, "\(lines)")
        for word in ["restore-checkout-latency-in-eu", "checkout-production", agent, "platform-approvers", "6h"] {
            #expect(lines.contains { $0.contains(word) }, "\(word) \(lines)")
        }
        #expect(PendingTable(isWide: true, now: ApprovingFixture.now).lines([long], on: narrow).count == 2)
    }

    @Test("by danger, a deletion that saves money comes before the dearest change")
    func danger() throws {
        let items = [
            try item("dear", delta: "900"), try item("delete", delta: "-26") { $0.status.plan?.impact = .destructive },
            try item("small", delta: "1", waiting: 9_000),
        ]
        #expect(PendingOrder.danger.sorted(items).map(\.name) == ["delete", "dear", "small"])
    }

    @Test(
        "the longest wait or the highest cost is first, and an unknown price counts as the highest",
        arguments: [(PendingOrder.age, ["old", "unpriced", "dear"]), (.cost, ["unpriced", "dear", "old"])])
    func order(order: PendingOrder, expected: [String]) throws {
        let items = [
            try item("dear", delta: "900", waiting: 10), try item("old", delta: "-5", waiting: 9_000),
            try item("unpriced", delta: nil, waiting: 100),
        ]
        #expect(order.sorted(items).map(\.rank.key.name) == expected)
        #expect(
            PendingTable.summary(items)
                == "3 changes are pending approval; 1 without a price; the others add up to 900.00 USD per hour")
    }

    @Test("a change without GPUs costs nothing, which differs from an unknown cost")
    func withoutGPUs() throws {
        let free: PendingItem = try item("free", delta: nil) { $0.status.plan?.changes[0].kind = .configMap }
        let items: [PendingItem] = [free, try item("priced"), try item("unpriced", delta: nil)]
        #expect(PendingOrder.cost.sorted(items).map(\.cost) == ["unknown", "+393.28", "none"])
        #expect(PendingTable.summary([free]) == "1 change is pending approval")
    }

    @Test(
        "objects that do not wait for approval are not listed",
        arguments: [TaskPhase.planning, .denied, .applying, .succeeded])
    func notWaiting(phase: TaskPhase) {
        let object = GuardedObject(ApprovingFixture.task("x") { $0.status.phase = phase })
        #expect(PendingItem(object, policies: nil) == nil)
    }

    @Test("it expires with its deadline or its first approval")
    func expiry() throws {
        #expect(try item("a").expires == nil)
        let deadline = try item("b") { $0.spec.deadline = .hours(2) }
        #expect(deadline.expires == ApprovingFixture.now + .seconds(3_600))
        let approved = try item("c") {
            $0.spec.deadline = .hours(9)
            $0.status.approvals?.given = [ApprovingFixture.approval(by: "alice")]
        }
        // Four hours from ten minutes ago.
        #expect(approved.expires == ApprovingFixture.now + .seconds(4 * 3_600 - 600))
        let explicit = try item("d") {
            $0.status.approvals?.given = [
                ApprovingFixture.approval(by: "alice") { $0.expires = ApprovingFixture.now + .seconds(60) }
            ]
        }
        #expect(explicit.expires == ApprovingFixture.now + .seconds(60))
    }

    @Test(
        "the missing approvals are short enough for a column",
        arguments: [
            ([ApprovingFixture.need()], "2 of platform-approvers"),
            ([ApprovingFixture.need(have: 1)], "1 of platform-approvers"), ([ApprovingFixture.need(have: 2)], nil),
            (
                [ApprovingFixture.need("a/b", quorum: 1), ApprovingFixture.need("c/d", quorum: 3, have: 1)],
                "1 of platform-approvers, 2 of platform-approvers"
            ),
        ] as [([ApprovalNeed], String?)])
    func needs(needed: [ApprovalNeed], expected: String?) {
        var status = ApprovalStatus()
        status.needed = needed
        #expect(status.shortNeeds == expected)
    }

    @Test("the JSON has the same content, with the digest to approve")
    func document() throws {
        let document = try item("triple-h100").document.value
        #expect(document["digest"] == .string(ApprovingFixture.digest))
        #expect(document[path: "cost", "hourlyDelta"] == "393.28")
        #expect(document["needs"]?[0]?["quorum"] == 2)
        #expect(document["since"] == .string((ApprovingFixture.now + .seconds(-1_800)).description))
    }

    @Test("a watched list shows each new, changed or finished object once")
    func changes() throws {
        var changes = PendingChanges()
        #expect(
            changes.update([try item("a"), try item("b")]).map(\.name) == ["AgentTask shop/a", "AgentTask shop/b"])
        #expect(changes.update([try item("a"), try item("b")]).isEmpty)
        let moved = try item("b") { $0.status.plan?.digest = ApprovingFixture.otherDigest }
        let next = changes.update([moved])
        #expect(next.map(\.name) == ["AgentTask shop/b", "AgentTask shop/a"])
        #expect(next.map { $0.item == nil } == [false, true])
    }

    @Test(
        "ages are those of kubectl",
        arguments: [(59, "59s"), (600, "10m"), (7_200, "2h"), (172_800, "2d"), (-1, "expired")] as [(Int64, String)])
    func ages(seconds: Int64, expected: String) {
        #expect(Age.text(.seconds(seconds)) == expected)
    }
}
