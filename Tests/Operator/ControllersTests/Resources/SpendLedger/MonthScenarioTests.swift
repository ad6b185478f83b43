import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@Suite("A month of one pool, calculated by hand", .timeLimit(.minutes(15)))
struct MonthScenarioTests {
    @Test("a ledger adds up nodes, a lease, a higher price and an edit, and the next month begins at zero")
    func november() async throws {
        try await SpendStage.open(at: "2026-11-01T00:00:00Z") { stage in
            let pool = stage.scenario.key("h100")
            // Time passes without a controller. The next controller counts it, and then `action` runs.
            func pass(days: Int64 = 0, hours: Int64 = 0, _ action: () async throws -> Void = {}) async throws
                -> SpendLedger
            {
                try await stage.time.advance(by: days * 86_400 + hours * 3_600)
                return try await stage.withController {
                    let ledger = try await stage.expectCounted()
                    try await action()
                    return ledger
                }
            }
            try await stage.withController {
                try await stage.setUp { $0.maxMonthly = Money(400_000) }
                // A node costs 80 an hour, and 160 from the 15th on.
                var book = PriceBook.make()
                var higher = book.spec.prices[0]
                (higher.hourly, higher.from) = (Money(20), Timestamp(parsing: "2026-11-15T00:00:00Z"))
                book.spec.prices[0].until = higher.from
                book.spec.prices.append(higher)
                try await stage.cluster.apply(book)
                try await stage.scenario.addPool("h100")
            }
            let tenth = try await pass(days: 9).status
            #expect(tenth.spent == Money(9 * 24 * 160))
            #expect(tenth.committed == Money(5 * 24 * 160 + 16 * 24 * 320))
            #expect(tenth.forecast == Money(176_640))
            #expect(tenth.budget == Money(400_000) && tenth.left == Money(400_000 - 176_640))
            // From the 12th at noon three nodes more, for six hours.
            let twelfth = try await pass(days: 2, hours: 12) {
                let task = try await stage.scenario.submit([.scale("h100", to: 5)], as: "more") {
                    $0.spec.lease = .hours(6)
                }
                #expect(try await stage.expectEnd(task) == .succeeded)
            }
            #expect(twelfth.status.spent == Money(44_160))
            let evening = try await pass(hours: 6) { try await stage.cluster.expectApplied(2, to: pool) }
            #expect(evening.status.spent == Money(44_160 + 6 * 5 * 80))
            // From the 20th on three nodes for good.
            let twentieth = try await pass(days: 7, hours: 6) {
                try await stage.cluster.edit(GPUNodePool.self, pool, ["spec": ["replicas": 3]])
                try await stage.cluster.expectApplied(3, to: pool)
            }
            #expect(twentieth.status.spent == Money(14 * 24 * 160 + 6 * 3 * 80 + 5 * 24 * 320))
            let end = try await pass(days: 11) {
                let december = try await stage.expectCounted("guard-2026-12")
                #expect(december.status.spent == .zero && december.status.forecast == Money(31 * 24 * 480))
            }
            #expect(end.status.spent == Money(53_760 + 1_440 + 38_400 + 126_720))
            #expect(end.status.committed == .zero && end.status.left == Money(400_000 - 220_320))
            let leased = end.status.accounts.filter { $0.agent == stage.scenario.agent }
            #expect(leased.map(\.month.amount) == [Money(1_440)])
        }
    }
}
