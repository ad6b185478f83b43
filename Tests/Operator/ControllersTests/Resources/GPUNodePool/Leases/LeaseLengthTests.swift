import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Leases that are too long")
struct LeaseLengthTests {
    @Test("a lease whose end is not a valid date is denied with a message, and the pool stays usable")
    func endless() async throws {
        try await LeaseScenario.run { leases in
            let key = try await leases.lease(6, for: .hours(999_999_999), as: "endless")
            let task = try await leases.cluster.expectPhase(.denied, of: key)
            #expect(task.status.message?.contains("spec.lease of 999999999h") == true)
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(5, as: "burst"))
            try await leases.expectNodes(5)
        }
    }

    @Test(
        "a pool whose own lease never ends keeps its nodes and accepts other leases",
        arguments: ["999999999h", "999999999h999999999h"])
    func pool(length: String) async throws {
        try await LeaseScenario.run { leases in
            // As text, because the API type cannot represent it.
            _ = try await leases.cluster.access.merge(
                ResourceReference(kind: GPUNodePool.kind, key: leases.pool),
                ["spec": ["replicas": 3, "lease": .string(length)]], into: .object)
            try await leases.expectNodes(3)
            try await leases.clock.advance(by: .seconds(86_400))
            try await leases.cluster.expectPhase(.succeeded, of: leases.lease(5, as: "burst"))
            try await leases.expectNodes(5)
        }
    }
}
