import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Providers
import Testing

@Suite("GPU machines without a pool")
struct UnmanagedCapacityTests {
    @Test("a NodePool with GPUs and without a pool is reported when it can make machines, and when the first one runs")
    func told() async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            var supply = SimulatedSupply.plenty
            supply.demand = 0
            let karpenter = SimulatedKarpenter(scenario.cluster, supply: supply)
            try await karpenter.serving {
                // Neither what Interlock made itself nor what has no GPUs is anybody's business.
                try await scenario.cluster.apply(scenario.karpenterPool(1))
                try await scenario.expectReady(1)
                try await scenario.addNodePool("web", type: "m5.large")
                try await scenario.addNodePool("shadow", type: CapacityScenario.type)
                let story = try await scenario.story(of: "shadow", "(0 run)")
                #expect(story.contains("no GPUNodePool manages it"))
                #expect(story.contains("names it in spec.provider.nodePool, which does not restart any nodes"))
                karpenter.set(.plenty)
                #expect(try await scenario.story(of: "shadow", "(1 runs)").contains("their 80.00 USD per hour"))
                #expect(await scenario.namesWithEvents(of: .nodePool) == ["shadow"])
                try await scenario.skip(.seconds(60))
                _ = try await scenario.cluster.expectAny(SpendLedger.kind, "a ledger with the ungoverned node") {
                    $0[path: "status", "ungoverned"] == ["nodes": 1, "hourly": "80", "complete": true]
                }
            }
        }
    }

    @Test("unmanaged machines of Cluster API are reported after the time for the creation of a pool")
    func clusterAPI() async throws {
        try await CapacityScenario.run(.clusterAPI, pace: .real) { scenario in
            try await SimulatedClusterAPI(scenario.cluster).serving {
                // One that a pool comes for, one that asks for no machine, and one that is nobody's.
                try await scenario.applyDeployment()
                try await scenario.cluster.apply(scenario.clusterAPIPool(1))
                try await scenario.applyDeployment({ $0["replicas"] = 0 }, named: "empty")
                // One machine: of several, the event names how many ran when the first was seen.
                try await scenario.applyDeployment({ $0["replicas"] = 1 }, named: "shadow")
                try await scenario.expectReady(1)
                try await scenario.skip(.seconds(300))
                let story = try await scenario.story(of: "shadow", "(1 runs)")
                #expect(story.contains("create a GPUNodePool that names it in spec.provider.clusterAPI"))
                #expect(await scenario.namesWithEvents(of: .machineDeployment) == ["shadow"])
            }
        }
    }
}

extension CapacityScenario {
    fileprivate func addNodePool(_ name: String, type: String) async throws {
        _ = try await cluster.access.apply(
            ResourceReference(kind: .nodePool, key: ObjectKey(name: name)),
            [
                "apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": ["name": .string(name)],
                "spec": [
                    "limits": ["nodes": "1"],
                    "template": [
                        "spec": [
                            "nodeClassRef": ["group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": "gpu"],
                            "requirements": [
                                [
                                    "key": .string(KarpenterKey.instanceType), "operator": "In",
                                    "values": [.string(type)],
                                ]
                            ],
                        ]
                    ],
                ],
            ], as: "somebody", mode: ApplyMode(isForced: true))
    }

    /// The note of the event about a provider's object that says `part`.
    fileprivate func story(of name: String, _ part: String) async throws -> String {
        let event = try await cluster.expectAny(.event, "an event about \(name) with \(part)") { event in
            let note = event["note"]?.stringValue ?? ""
            return event["reason"] == "ShadowChange" && event[path: "regarding", "name"]?.stringValue == name
                && note.contains(part)
        }
        return event["note"]?.stringValue ?? ""
    }

    fileprivate func namesWithEvents(of kind: ResourceKind) async -> Set<String> {
        let events = cluster.sources.informer(.event, indexes: []) { json throws(DecodingFailure) in json }
        let following = Task { await events.run() }
        defer { following.cancel() }
        _ = await events.waitUntilSynced()
        let names = events.store.objects.compactMap { event -> String? in
            guard case .success(let json) = event.content, json[path: "regarding", "kind"]?.stringValue == kind.kind
            else {
                return nil
            }
            return json[path: "regarding", "name"]?.stringValue
        }
        return Set(names)
    }
}
