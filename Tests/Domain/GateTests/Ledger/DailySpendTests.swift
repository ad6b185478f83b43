import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("The days of each pool and agent")
struct DailySpendTests {
    private typealias Meter = SpendMeterTests

    private func count(_ usage: [PoolUsage], at hours: [Double], policy: String? = nil) throws -> SpendLedgerStatus {
        try hours.reduce(SpendLedgerStatus()) { status, hour in
            let next = SpendMeter.advanced(
                status, of: Meter.spec(policy: policy), by: usage, to: Meter.at(hour), zone: FixedOffset.utc)
            return try SpendLedgerStatus(json: next.json)
        }
    }

    @Test("a lease over midnight counts for its agent on both days, and only in the ledger of the cluster")
    func lease() throws {
        let usage = Meter.usage(
            Meter.nodes(1, Money(1)), Meter.nodes(2, Money(10), from: 46, until: 51, agent: "scaler"))
        let daily = try count(usage, at: [60]).daily
        #expect(daily.map(\.agent) == [nil, "scaler"])
        #expect(daily.map(\.amounts) == [[Money(24), Money(24), Money(12)], [.zero, Money(40), Money(60)]])
        #expect(try count(usage, at: [60], policy: "guard").daily.isEmpty)
    }

    @Test("the result does not depend on how often the ledger is updated, also with more pools than are kept")
    func often() throws {
        let usage = (0..<210).flatMap { number in
            Meter.usage(
                Meter.nodes(1, Money(millionths: Int64(1_001 + number)), from: number < 5 ? 30 : 0), pool: "p\(number)")
        }
        let once = try count(usage, at: [50]).daily
        #expect(try count(usage, at: [0.31, 23.99, 30.5, 50]).daily == once)
        let kept = Set(once.map(\.pool))
        #expect(kept.count == DailySpend.maximumKept && kept.contains("p10") && kept.isDisjoint(with: ["p0", "p9"]))
    }
}
