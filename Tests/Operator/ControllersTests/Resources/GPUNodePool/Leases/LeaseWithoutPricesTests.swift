import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Leases without prices")
struct LeaseWithoutPricesTests {
    @Test("without prices, a lease still ends in time, and no new one begins")
    func withoutPrices() async throws {
        try await LeaseScenario.run { leases in
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(6, for: .hours(1)))
            try await leases.expectNodes(6)
            let key = ObjectKey(name: "list")
            let book = try #require(try await leases.cluster.read(PriceBook.self, key))
            try await leases.cluster.access.delete(
                ResourceReference(kind: PriceBook.kind, key: key), uid: book.metadata.uid, resourceVersion: nil)
            let more = try await leases.lease(7, as: "more")
            try await leases.cluster.expect(AgentTask.self, more, to: "wait for a price") {
                $0.status.phase == .planning && $0.status.message?.contains("no price is known") == true
            }
            try await leases.clock.advance(by: .seconds(3_700))
            try await leases.expectNodes(2)
        }
    }
}
