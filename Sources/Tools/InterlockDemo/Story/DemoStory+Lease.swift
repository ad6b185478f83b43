import Controllers
import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore
import Logging
import Providers
import Simulations

/// The scene with machines.
extension DemoStory {
    /// The controller looks for providers when it starts, and then only every 30 seconds.
    func installKarpenterDefinitions() async throws {
        for definition in try ProviderDefinitions.karpenter() { try await stage.admin.apply(definition) }
    }

    mutating func leased() async throws {
        report.scene("A lease expires, and its nodes are removed even though they are busy")
        report.explain("A simulated Karpenter provisions this pool's nodes. Their pods never finish.")
        let client = stage.admin.client
        let quiet = Logger(label: "demo") { _ in SwiftLogNoOpLogHandler() }
        let karpenter = SimulatedKarpenter(
            access: APIClusterClient(client), sources: APIClientInformers(client, logger: quiet))
        try await karpenter.serving {
            try await apply("pool", in: "lease", as: .admin)
            try await expectReady(
                GPUNodePool.kind, "h100-burst", in: Self.dev, "pool h100-burst is ready and has no nodes")
            try await apply("task", in: "lease", as: .agent)
            try await expectPool("h100-burst", in: Self.dev, nodes: 2)
            try await show(GuardedReference(kind: AgentTask.kind, name: "try-the-new-model"), in: Self.dev)
            try await expectNoMachines(in: "h100-burst")
        }
    }

    private mutating func expectNoMachines(in pool: String) async throws {
        report.progress("waiting for the lease to expire")
        let found = try await stage.admin.wait(for: GPUNodePool.kind, namespace: Self.dev, name: pool) { object in
            object?[path: "status", "nodes"] == 0 && object?[path: "status", "hourlyCost"] == Money.zero.json
        }
        report.check(
            "the lease has expired, and pool \(pool) costs nothing", found.isSatisfied,
            found: found.object.map { GuardedFacts($0).summary(of: GPUNodePool.kind) } ?? "no such pool")
        report.command("kubectl get nodeclaims,nodes", as: "admin")
        var left = 0
        for kind in [ResourceKind.nodeClaim, .node] { left += try await stage.admin.client.list(kind).items.count }
        report.check("Interlock deleted both NodeClaims, and no nodes remain", left == 0, found: "\(left) objects")
    }
}
