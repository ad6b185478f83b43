import Evidence
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Testing

@testable import InterlockConsole

@Suite("Pools in the console")
struct PoolPagesTests {
    private static func spec(_ replicas: Int) -> String {
        "{gpuClass: h100, gpusPerNode: 8, region: eu, floor: 1, ceiling: 10, replicas: \(replicas), provider: {none: {}}}"
    }

    private static func pool() throws -> GPUNodePool {
        try PageText.object(
            "train",
            """
            spec: \(spec(9))
            status:
              admitted: \(spec(6))
              base: \(spec(2))
              admittedBy: {digest: b, at: "2026-11-02T08:00:00Z", requester: bob}
              idle: {percent: 93, message: busy}
              hourlyCost: "590"
              currency: USD
              overlays:
              - {task: shop/peak, taskUID: u, change: c, digest: c, replicas: 6, from: "2026-11-03T10:00:00Z", until: "2026-11-03T14:00:00Z"}
              scaling:
              - {at: "2026-11-03T10:00:00Z", from: 2, to: 6}
              - {at: "2026-11-02T08:00:00Z", from: 3, to: 2}
              - {at: "2026-11-01T08:00:00Z", from: 1, to: 3}
              conditions:
              - {type: ShadowChange, status: "True", reason: Changed, message: the limit was raised, lastTransitionTime: "2026-11-03T10:00:00Z"}
            """)
    }

    private func list(_ pools: [GPUNodePool], tasks: [AgentTask]?) -> String {
        PoolsPage(
            pools: pools, tasks: tasks?.map(TaskOutline.init), address: PageAddress("/pools"), scope: "in shop",
            now: PageText.now
        ).page
            .words
    }

    @Test("the list has the admitted size and not the requested one, with its lease, cost and waiting tasks")
    func admitted() throws {
        let words = list([try Self.pool()], tasks: [WaitingPlan.task("more", pool: "train")])
        #expect(words.contains("GPUs admitted 48") && words.contains("6 nodes min 1 · 4 leased · max 10"))
        #expect(words.contains("93 % 590.00 USD/h 430,700 per month 1 task"))
    }

    @Test("a pool that was never admitted has no size, one without a price is named, and forbidden tasks are unknown")
    func unknown() throws {
        var unpriced = try Self.pool()
        unpriced.status.hourlyCost = nil
        let words = list([unpriced, try PageText.object("new", "spec: \(Self.spec(4))")], tasks: nil)
        #expect(words.contains("GPUs admitted 48") && words.contains("not admitted"))
        #expect(
            words.contains("Current cost unknown no price for 1 pool") && words.contains("Awaiting approval unknown"))
    }

    @Test("a pool's page has each step with its cause, the lease's end and drift, and says what it cannot read")
    func page() throws {
        let pool = try Self.pool()
        let words = PoolPage(
            pool: pool, plan: PageText.plan(of: GuardedObject(pool)),
            tasks: .failure(ClientError(.forbidden, "no tasks for you")),
            policies: nil, address: PageAddress("/")
        ).page.words
        for part in [
            "2 → 6 nodes task peak", "3 → 2 nodes an edit by bob", "1 → 3 nodes cause not recorded", "ends in 2 h",
            "Drift: the limit was raised", "has no journal", "no tasks for you", "permission to read policies",
        ] {
            #expect(words.contains(part), "\(part)")
        }
    }

    @Test("a lease does not show the last admission again, as if its author had acted")
    func repeated() {
        var readable = ReadableActs()
        let authors = [("a", "dana"), ("a", "dana"), ("b", "bob")].map { digest, user in
            let pool = JournalObject(kind: "GPUNodePool", namespace: "shop", name: "train", uid: "u")
            let entry = JournalEntry(
                act: ActName.admitted, at: PageText.now, id: "", object: pool, by: user, digest: digest)
            return readable.act(of: entry)?.by
        }
        #expect(authors == ["dana", nil, "bob"])
    }

    @Test("the journal adds earlier steps, and the end of a lease is not laid to the task of the last admission")
    func journal() throws {
        var pool = try Self.pool()
        pool.status.scaling = []
        let admissions = [(1, "a"), (3, "b"), (2, "b")].enumerated().map { index, act in
            var spec = pool.spec
            spec.replicas = act.0
            return JournalEntry(
                act: ActName.admitted, at: Timestamp(seconds: Int64(index)), id: "\(index)",
                object: JournalObject(kind: "GPUNodePool", namespace: "shop", name: "train", uid: "u"), digest: act.1,
                details: ["spec": spec.json, "task": .string("shop/\(act.1)")])
        }
        let steps = SizeHistory(pool, tasks: [], admissions: admissions).steps
        #expect(steps.map(\.to) == [1, 3, 2] && steps.map(\.cause) == [.task("a"), .task("b"), nil])
    }
}
