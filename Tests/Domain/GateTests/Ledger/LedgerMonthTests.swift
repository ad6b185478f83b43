import Gate
import InterlockAPI
import KubeCore
import Seeds
import Testing

@Suite("A month in Berlin in which clocks go back")
struct LedgerMonthTests {
    static let start = Timestamp(seconds: 1_790_805_600)  // 2026-10-01T00:00:00+02:00
    static let end = Timestamp(seconds: 1_793_487_600)  // 2026-11-01T00:00:00+01:00

    static var spec: SpendLedgerSpec {
        var spec = SpendLedgerSpec()
        (spec.policy, spec.currency, spec.start, spec.end) = ("guard", "USD", start, end)
        spec.timeZone = "Europe/Berlin"
        return spec
    }

    @Test("the month has 745 hours, and one node that runs through it costs as many")
    func hours() throws {
        let zone = try #require(SystemTimeZones().zone(named: "Europe/Berlin"))
        let month = BudgetWindow.containing(Self.start, kind: .month, zone: zone)
        #expect(month.start == Self.start && month.end == Self.end && month.seconds == 745 * 3_600)
        let usage = [
            PoolUsage(
                key: ObjectKey(namespace: "shop", name: "h100"),
                nodes: [NodeCostInterval(name: "node", hourly: Money(3), from: Self.start)])
        ]
        let status = SpendMeter.advanced(SpendLedgerStatus(), of: Self.spec, by: usage, to: Self.end, zone: zone)
        #expect(status.spent == Money(3 * 745))
    }

    @Test("the total, every day and every owner's share equal the model exactly, for any times of update")
    func month() throws {
        let zone = try #require(SystemTimeZones().zone(named: "Europe/Berlin"))
        for _ in 0..<3 {
            var random = SeededGenerator()
            let seed: Comment = "seed \(random.seed)"
            var naive = NaiveLedger(from: Self.start, isBerlin: true)
            var status = SpendLedgerStatus()
            var nodes: [ObjectKey: [NodeCostInterval]] = [:]
            var now = Self.start
            var day = naive.localDay(Self.start.microseconds / 1_000_000)
            while now < Self.end {
                let key = ObjectKey(
                    namespace: ["shop", "lab"].randomElement(using: &random) ?? "",
                    name: "pool-\(Int.random(in: 0..<3, using: &random))")
                if let open = nodes[key]?.lastIndex(where: { $0.until == nil }), Bool.random(using: &random) {
                    nodes[key]?[open].until = now
                } else {
                    nodes[key, default: []].append(
                        NodeCostInterval(
                            name: "node", count: Int.random(in: 1...9, using: &random),
                            hourly: Money(millionths: Int64.random(in: 1...99_999_999, using: &random)), from: now,
                            agent: ["devops", nil].randomElement(using: &random) ?? nil,
                            task: ["t1", "t2", nil].randomElement(using: &random) ?? nil))
                }
                // From a moment to half a day, with fractions of a second that do not count.
                now = now + .milliseconds(Int64.random(in: 1...40_000_000, using: &random))
                let usage = nodes.map { PoolUsage(key: $0.key, nodes: $0.value) }
                naive.advance(to: min(now, Self.end), usage)
                status = try SpendLedgerStatus(
                    json: SpendMeter.advanced(status, of: Self.spec, by: usage, to: now, zone: zone).json)
                let today = naive.localDay((min(now, Self.end).microseconds / 1_000_000) - (now >= Self.end ? 1 : 0))
                if today != day || now >= Self.end { day = today }
                let ofDay = status.accounts.reduce(Int128(0)) { sum, account in
                    guard let amount = account.day, let since = amount.since else { return sum }
                    let isToday = naive.localDay(since.microseconds / 1_000_000) == day
                    return isToday ? sum + ExactAmount(amount).ticks : sum
                }
                #expect(ofDay == naive.sum(day: day), seed)
            }
            for owner in naive.owners {
                let account = status.accounts.first {
                    $0.namespace == owner.pool.namespace && $0.pool == owner.pool.name && $0.agent == owner.agent
                        && $0.task == owner.task
                }
                let expected = naive.months.reduce(Int128(0)) { $0 + naive.sum(month: $1) { $0 == owner } }
                #expect(account.map { ExactAmount($0.month).ticks } == expected, seed)
            }
            let total = naive.months.reduce(Int128(0)) { $0 + naive.sum(month: $1) }
            #expect(SpendMeter.spent(status).ticks == total, seed)
            #expect(status.through == Self.end && naive.months.count == 1, seed)
            #expect(status.forecast == status.spent, seed)
        }
    }
}
