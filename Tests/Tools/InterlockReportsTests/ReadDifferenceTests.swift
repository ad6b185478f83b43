import Controllers
import Differences
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Previews
import Testing

@testable import InterlockClient

@Suite("A difference from a cluster")
struct ReadDifferenceTests {
    @Test("a task's change of a pool is shown among the pool's other fields, and without them once the pool is gone")
    func pool() async throws {
        try await PlanCluster.run { cluster in
            let manifest = cluster.task(replicas: 6).json
            let preview = try await PlanPreviewer.run(client: cluster.client, requester: .caller("admin")) {
                try await $0.preview(manifest)
            }
            var task = cluster.task(replicas: 6)
            task.status.plan = preview.plan
            let session = ClusterSession(client: cluster.client, namespace: "shop")
            let read = await session.differences(of: GuardedObject(task))
            #expect(read == preview.differences && read.first?.lines.contains { $0.text == "gpusPerNode: 1" } == true)

            _ = try await cluster.client.delete(GPUNodePool.kind, namespace: "shop", name: "h100")
            let alone = await session.differences(of: GuardedObject(task))
            #expect(alone.first?.unifiedLines == ["  spec:", "-   replicas: 2", "+   replicas: 6"])
        }
    }
}
