import DevCluster
import FoundationEssentials
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Previews
import Providers
import Testing

@testable import Controllers

@Suite("A preview and the real request", .timeLimit(.minutes(10)))
struct PreviewPropertyTests {
    private static let seeds: [UInt64] =
        ProcessInfo.processInfo.environment["INTERLOCK_TEST_SEED"].flatMap(UInt64.init).map { [$0] }
        ?? (0..<6).map { _ in .random(in: 0...0xFFFF_FFFF) }

    @Test("they agree, or the preview names the step that it skipped", arguments: seeds)
    func agree(seed: UInt64) async throws {
        let server = DevCluster()
        let endpoint = try await server.start()
        let client = TestCluster.client(of: endpoint, as: "admin")
        let scenario = Scenario(cluster: TestCluster(admin: .init(client)))
        defer {
            Task {
                await client.shutdown()
                await server.shutdown()
            }
        }
        try await scenario.cluster.installDefinitions()
        try await scenario.cluster.withController {
            var random = SeededNames(seed: seed)
            try await scenario.setUp()
            let pools = (0..<10).map { "pool-\($0)" }
            for name in pools { try await scenario.cluster.apply(Self.pool(name, nodes: nil)) }
            for name in pools {
                try await scenario.cluster.expectReason("Ready", of: GPUNodePool.self, scenario.key(name))
            }
            let features = PolicyFeature.allCases.filter { _ in random.next() % 6 == 0 }
            let budget = Money(Int64(1_800 + random.next() % 800))
            try await scenario.cluster.apply(
                GuardPolicy.make("random") { spec in
                    spec.approvals = [.make(quorum: 1)]
                    for feature in features { feature.apply(to: &spec, at: .systemNow()) }
                    spec.budget?.maxHourly = budget
                })
            try await scenario.cluster.expect(GuardPolicy.self, ObjectKey(name: "random"), to: "be in force") {
                $0.status.observedGeneration == 1
            }
            for name in pools {
                let request = Self.request(for: name, by: scenario.agent, &random)
                let preview = try await PlanPreviewer.run(client: client, requester: .caller("agent-bot")) {
                    try await $0.preview(request)
                }
                let isTask = request["kind"] == "AgentTask"
                let reference = ResourceReference(
                    kind: isTask ? AgentTask.kind : GPUNodePool.kind, key: scenario.key(name))
                _ = try await scenario.cluster.access.apply(
                    reference, request, as: "test", mode: ApplyMode(isForced: true))
                let real =
                    try await isTask
                    ? scenario.decision(onTask: reference.key) : scenario.decision(onPool: reference.key)
                let context: Comment = "INTERLOCK_TEST_SEED=\(seed), \(features): \(request), \(preview.answer)"
                // A step that was skipped can only stop a request. The journal and telemetry are the ones that apply here.
                let mayStop = preview.unchecked.contains { [.journal, .telemetry].contains($0.kind) }
                #expect(real == Decided(preview.answer) || (mayStop && real == .stopped), context)
            }
        }
    }

    private static func pool(_ name: String, nodes: Int?) -> GPUNodePool {
        GPUNodePool.make(name, in: Scenario.namespace) { $0.spec.replicas = nodes }
    }

    /// A task or a direct edit for a pool of 2 nodes.
    private static func request(for name: String, by agent: String, _ random: inout SeededNames) -> JSONValue {
        let nodes = [1, 3, 3, 3, 4, 5, 9][Int(random.next() % 7)]
        var task = AgentTask.make(name, in: Scenario.namespace, agent: agent, changes: [.scale(name, to: nodes)])
        switch random.next() % 9 {
        case 0, 1: return pool(name, nodes: max(3, nodes)).json.merging(patch: ["status": .null])
        case 2: task.spec.lease = .hours(2)
        case 3: task.spec.changes = [.delete(.gpuNodePool, name)]
        case 4: task.spec.changes = [.apply(.gpuNodePool, name, ["replicsa": nodes.json])]
        case 5: task.spec.changes = [.apply(.gpuNodePool, name, ["gpuClass": "without-a-price"])]
        case 6: task.spec.changes = [ObjectScenario.change(.configMap, name, ["a": "b"])]
        default: break
        }
        return task.json.merging(patch: ["status": .null])
    }
}

extension Decided {
    fileprivate init(_ answer: PlanPreview.Answer) {
        switch answer {
        case .admitted: self = .passes
        case .approvalNeeded: self = .needsApproval
        case .denied, .waiting: self = .stopped
        }
    }
}
