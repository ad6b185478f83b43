import InterlockAPI
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports

@Suite("Pools in the overview")
struct OverviewPoolsTests {
    private func line(_ pools: [(nodes: Int?, hourly: Int64)]) -> String? {
        let refusal: ClientError = ClientError(.forbidden, "forbidden")
        var overview = Overview(server: "s", user: "u", policies: .success([]), costs: .failure(refusal))
        overview.objects[.pool] = .success(
            pools.map { nodes, hourly in
                var pool = GPUNodePool(metadata: ObjectMeta(name: "h100", namespace: "shop"), spec: GPUNodePoolSpec())
                (pool.status.nodes, pool.status.hourlyCost, pool.status.currency) = (nodes, Money(hourly), "USD")
                return ObjectBrief(GuardedObject(pool), as: .text)
            })
        return OverviewReport(overview, on: Terminal(isColoured: false, isInteractive: false) { _ in }).lines.first {
            $0.hasPrefix("  pools")
        }
    }

    @Test("nodes are counted only if the cost is theirs")
    func nodes() {
        #expect(line([(0, 0), (6, 590)]) == "  pools       2 pools, 6 nodes, 590.00 USD per hour")
        #expect(
            line([(0, 0), (nil, 590)])
                == "  pools       2 pools, 590.00 USD per hour, 1 without a provider and priced at the admitted size")
    }
}
