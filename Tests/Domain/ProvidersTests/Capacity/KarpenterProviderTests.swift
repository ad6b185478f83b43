import InterlockAPI
import JSON
import KubeCore
import Providers
import Testing

@Suite("Karpenter: the content of a NodePool")
struct KarpenterProviderTests {
    private func desired(
        _ pool: AdmittedPool, isStatic: Bool = true, target: JSONValue? = nil
    ) throws -> DesiredCapacity {
        try CapacityFixture.provider(of: pool).desired(
            for: pool,
            observed: CapacityObservation(
                capabilities: CapacityFixture.capabilities(isStatic: isStatic), target: target))
    }

    @Test("an admitted pool is a NodePool with exactly this content")
    func whole() throws {
        var pool = CapacityFixture.karpenter {
            $0.zones = ["eu-west-1a", "eu-west-1b"]
            $0.capacityType = .spot
            $0.labels = ["team": "ml"]
            var taint = Taint()
            taint.key = "nvidia.com/gpu"
            $0.taints = [taint]
            var startup = Taint()
            startup.key = "driver"
            startup.value = "missing"
            startup.effect = .noExecute
            $0.provider.karpenter?.startupTaints = [startup]
            var requirement = NodeRequirement()
            requirement.key = "kubernetes.io/arch"
            requirement.values = ["amd64"]
            $0.provider.karpenter?.requirements = [requirement]
            $0.provider.karpenter?.expireAfter = "720h"
            $0.provider.karpenter?.terminationGracePeriod = "1h"
            var disruption = KarpenterDisruption()
            disruption.consolidationPolicy = .whenEmpty
            disruption.consolidateAfter = "10m"
            var budget = DisruptionBudget()
            budget.nodes = "1"
            disruption.budgets = [budget]
            $0.provider.karpenter?.disruption = disruption
        }
        pool.gpuName = "h100"
        let expected = try CapacityFixture.json(
            #"""
            {"apiVersion": "karpenter.sh/v1", "kind": "NodePool",
             "metadata": {"name": "\#(CapacityFixture.nodePool)", "annotations": {"interlock.dev/pool-uid": "pool-1"},
               "labels": {"interlock.dev/pool": "h100", "interlock.dev/pool-namespace": "team"}},
             "spec": {"replicas": 3, "limits": {"nodes": "3"},
               "disruption": {"consolidationPolicy": "WhenEmpty", "consolidateAfter": "10m", "budgets": [{"nodes": "1"}]},
               "template": {
                 "metadata": {"labels": {"team": "ml", "interlock.dev/pool": "h100", "interlock.dev/pool-namespace": "team"}},
                 "spec": {
                   "nodeClassRef": {"group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": "gpu"},
                   "taints": [{"key": "nvidia.com/gpu", "effect": "NoSchedule"}],
                   "startupTaints": [{"key": "driver", "value": "missing", "effect": "NoExecute"}],
                   "expireAfter": "720h", "terminationGracePeriod": "1h",
                   "requirements": [
                     {"key": "node.kubernetes.io/instance-type", "operator": "In", "values": ["p5.48xlarge"]},
                     {"key": "karpenter.sh/capacity-type", "operator": "In", "values": ["spot"]},
                     {"key": "topology.kubernetes.io/region", "operator": "In", "values": ["eu-west-1"]},
                     {"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["eu-west-1a", "eu-west-1b"]},
                     {"key": "karpenter.k8s.aws/instance-gpu-name", "operator": "In", "values": ["h100"]},
                     {"key": "karpenter.k8s.aws/instance-gpu-count", "operator": "In", "values": ["8"]},
                     {"key": "kubernetes.io/arch", "operator": "In", "values": ["amd64"]}]}}}}
            """#)
        #expect(try CapacityFixture.manifest(of: desired(pool)) == expected)
    }

    @Test("a new NodePool consolidates only empty nodes, and an earlier one keeps its default")
    func consolidation() throws {
        func manifest(over target: JSONValue?) throws -> JSONValue {
            try CapacityFixture.manifest(
                of: desired(CapacityFixture.karpenter { $0.provider.karpenter?.sizing = .limits }, target: target))
        }
        var created = try manifest(over: nil)
        #expect(try manifest(over: created)[path: "spec", "disruption", "consolidationPolicy"] == "WhenEmpty")
        created["metadata"]?["annotations"]?[InterlockKey.sparesBusyNodes] = nil
        #expect(try manifest(over: created)[path: "spec", "disruption"] == nil)
    }

    @Test("fields that the pool does not set are left to Karpenter and other managers")
    func sparse() throws {
        let spec = try CapacityFixture.manifest(of: desired(CapacityFixture.karpenter()))["spec"]
        #expect(spec?["disruption"] == nil)
        let node = spec?[path: "template", "spec"]
        #expect(node?.objectValue?.keys.sorted() == ["nodeClassRef", "requirements"])
        #expect(
            node?["requirements"]?.arrayValue?.compactMap { $0["key"]?.stringValue } == [
                "node.kubernetes.io/instance-type", "karpenter.sh/capacity-type", "topology.kubernetes.io/region",
            ])
    }

    private static let whenEmpty = #""disruption": {"consolidationPolicy": "WhenEmpty", "consolidateAfter": "0s"}"#

    @Test(
        "the size is a limit for nodes and GPUs, and is fixed only with the sizing Static",
        arguments: [
            (KarpenterPool().sizing, true, #"{"limits": {"nodes": "3", "nvidia.com/gpu": "24"}, \#(whenEmpty)}"#),
            (.limits, false, #"{"limits": {"nodes": "3", "nvidia.com/gpu": "24"}, \#(whenEmpty)}"#),
            (.fixed, true, #"{"replicas": 3, "limits": {"nodes": "3"}}"#),
        ])
    func sizing(sizing: KarpenterSizing, isStatic: Bool, expected: String) throws {
        let pool = CapacityFixture.karpenter { $0.provider.karpenter?.sizing = sizing }
        var spec = try CapacityFixture.manifest(of: desired(pool, isStatic: isStatic))["spec"]?.objectValue
        spec?.removeValue(forKey: "template")
        #expect(try JSONValue.object(spec ?? [:]) == CapacityFixture.json(expected))
    }

    @Test("a static pool has room for a replacement, except during a halt", arguments: [false, true])
    func replacement(isHalted: Bool) throws {
        var pool = CapacityFixture.karpenter {
            $0.provider.karpenter?.sizing = .fixed
            $0.labels = ["new": "label"]
        }
        pool.isHalted = isHalted
        var observed = CapacityObservation(capabilities: CapacityFixture.capabilities(isStatic: true))
        observed.machines = [["metadata": ["name": "a"], "status": ["providerID": "aws:///a"]]]
        let desired = try CapacityFixture.provider(of: pool).desired(for: pool, observed: observed)
        #expect(try CapacityFixture.manifest(of: desired)[path: "spec", "limits", "nodes"] == (isHalted ? "3" : "4"))
    }

    @Test("a pool without nodes has limits of zero", arguments: [true, false])
    func nothing(isStatic: Bool) throws {
        let pool = CapacityFixture.karpenter {
            $0.replicas = 0
            $0.provider.karpenter?.sizing = isStatic ? .fixed : .limits
        }
        let limits = try CapacityFixture.manifest(of: desired(pool, isStatic: isStatic))[path: "spec", "limits"]
        #expect(limits?["nodes"] == "0")
        #expect(limits?["nvidia.com/gpu"] == (isStatic ? nil : "0"))
    }

    @Test(
        "each capacity type has a value in Karpenter",
        arguments: [(CapacityType.onDemand, "on-demand"), (.spot, "spot"), (.reserved, "reserved")])
    func capacityType(type: CapacityType, word: String) throws {
        let manifest = try CapacityFixture.manifest(of: desired(CapacityFixture.karpenter { $0.capacityType = type }))
        let requirements = manifest[path: "spec", "template", "spec", "requirements"]?.arrayValue ?? []
        #expect(requirements.contains { $0["key"] == "karpenter.sh/capacity-type" && $0["values"] == [.string(word)] })
        #expect(CapacityType(karpenterValue: word) == type)
    }

    @Test("requirements name the GPU only if the cloud has labels for it")
    func otherCloud() throws {
        var pool = CapacityFixture.karpenter { $0.provider.karpenter?.nodeClassRef.group = "karpenter.azure.com" }
        pool.gpuName = "h100"
        #expect(!(try CapacityFixture.manifest(of: desired(pool)).description.contains("karpenter.k8s.aws")))
    }

    static let existing = #"""
        {"metadata": {"name": "\#(CapacityFixture.nodePool)", "uid": "np-1", "annotations": {"interlock.dev/pool-uid": "pool-1"}},
         "spec": {"template": {"spec": {"nodeClassRef": {"group": "karpenter.k8s.aws", "kind": "EC2NodeClass"}}}}}
        """#

    private func existing(_ changes: (inout JSONObject, inout JSONObject) -> Void = { _, _ in }) throws -> JSONValue {
        var object = try CapacityFixture.json(Self.existing).objectValue ?? [:]
        var metadata = object["metadata"]?.objectValue ?? [:]
        var spec = object["spec"]?.objectValue ?? [:]
        changes(&metadata, &spec)
        object["metadata"] = .object(metadata)
        object["spec"] = .object(spec)
        return .object(object)
    }

    @Test("a NodePool that Interlock cannot write has an error that says what to do")
    func blocked() throws {
        func reason(_ pool: AdmittedPool, isStatic: Bool = true, _ target: JSONValue?) throws -> String? {
            guard case .blocked(let error) = try desired(pool, isStatic: isStatic, target: target) else {
                return nil
            }
            #expect(error.message.contains("; "), "says what to do: \(error.message)")
            return error.reason.rawValue
        }
        let pool = CapacityFixture.karpenter { $0.provider.karpenter?.sizing = .limits }
        #expect(try reason(pool, existing { metadata, _ in metadata["annotations"] = nil }) == "Conflict")
        #expect(
            try reason(pool, existing { metadata, _ in metadata["annotations"] = ["interlock.dev/pool-uid": "other"] })
                == "Conflict")
        #expect(
            try reason(pool, existing { metadata, _ in metadata["annotations"] = ["interlock.dev/pool-uid": ""] })
                == "Conflict")
        #expect(
            try reason(pool, existing { metadata, _ in metadata["deletionTimestamp"] = "2026-11-21T00:00:00Z" })
                == "ProviderObjectLeaving")
        let fixed = CapacityFixture.karpenter { $0.provider.karpenter?.sizing = .fixed }
        #expect(try reason(fixed, existing()) == "ProviderFieldFixed")
        #expect(try reason(fixed, isStatic: false, nil) == "ProviderMissing")
        #expect(try reason(pool, existing { $1["replicas"] = 1 }) == "ProviderFieldFixed")
        let other = CapacityFixture.karpenter {
            $0.provider.karpenter?.sizing = .limits
            $0.provider.karpenter?.nodeClassRef.kind = "OtherNodeClass"
        }
        #expect(try reason(other, existing()) == "ProviderFieldFixed")
        #expect(try reason(pool, existing()) == nil)
    }

    @Test("a NodePool without its annotation still belongs to its pool, and one of another manager does not")
    func takenMark() throws {
        func target(manager: String) throws -> JSONValue {
            try existing { metadata, _ in
                metadata["annotations"] = nil
                metadata["labels"] = ["interlock.dev/pool": "h100", "interlock.dev/pool-namespace": "team"]
                metadata["managedFields"] = [["manager": .string(manager), "fieldsV1": ["f:spec": [:]]]]
            }
        }
        let pool = CapacityFixture.karpenter { $0.provider.karpenter?.sizing = .limits }
        let ours = try CapacityFixture.manifest(of: desired(pool, target: target(manager: "interlock-provider")))
        #expect(ours[path: "metadata", "annotations", "interlock.dev/pool-uid"] == "pool-1")
        guard case .blocked = try desired(pool, target: target(manager: "kubectl")) else {
            Issue.record("the NodePool of another manager was taken over")
            return
        }
    }

    @Test("a recorded NodePool belongs to its pool, whatever annotation other users write")
    func writtenMark() throws {
        var pool = CapacityFixture.karpenter { $0.provider.karpenter?.sizing = .limits }
        let target = try existing { metadata, _ in metadata["annotations"] = ["interlock.dev/pool-uid": "somebody"] }
        let observed = CapacityObservation(
            capabilities: CapacityFixture.capabilities(), target: target,
            nodes: [["kind": "Node", "metadata": ["name": "a"]]])
        let provider = try CapacityFixture.provider(of: pool)
        #expect(provider.status(of: pool, observed: observed).nodes.isEmpty)
        #expect(provider.removal(of: pool, observed: observed) == .done)
        pool.recordedUID = "np-1"
        #expect(provider.status(of: pool, observed: observed).nodes.count == 1)
        let address = ResourceReference(kind: .nodePool, key: ObjectKey(name: CapacityFixture.nodePool))
        #expect(provider.removal(of: pool, observed: observed) == .delete(address, uid: "np-1"))
        let manifest = try CapacityFixture.manifest(of: provider.desired(for: pool, observed: observed))
        #expect(manifest[path: "metadata", "annotations", "interlock.dev/pool-uid"] == "pool-1")
    }

    static let pools: [ObjectKey] = [
        ObjectKey(namespace: "team", name: "h100"), ObjectKey(namespace: "team", name: "llm.v2"),
        ObjectKey(namespace: "3d", name: "render"), ObjectKey(namespace: "a", name: "b-c"),
        ObjectKey(namespace: "a-b", name: "c"), ObjectKey(namespace: "a", name: "b.c"),
        ObjectKey(namespace: String(repeating: "n", count: 63), name: "p"),
        ObjectKey(namespace: String(repeating: "n", count: 63), name: "q"),
        ObjectKey(namespace: String(repeating: "n", count: 35), name: "-." + String(repeating: "p", count: 250)),
    ]

    @Test("every cloud accepts the names that it derives from a NodePool's, and each pool has its own")
    func names() throws {
        // Compute Engine has the strictest rules.
        let machineName = /[a-z]([-a-z0-9]{0,61}[a-z0-9])?/
        var names: Set<String> = []
        for pool in Self.pools {
            let name = KarpenterProvider.name(for: pool)
            #expect(names.insert(name).inserted, "\(name) is another pool's")
            for machine in [name, "karpenter-\(name)-x7k2p", "aks-\(name)-x7k2p"] {
                #expect(machine.wholeMatch(of: machineName) != nil, "\(machine) is no name of a machine")
            }
        }
    }

    @Test(
        "a NodePool keeps its earlier name, except on Google, where no machine can have that name",
        arguments: [
            ("karpenter.k8s.aws", "team.h100"), ("karpenter.azure.com", "team.h100"),
            ("karpenter.k8s.gcp", CapacityFixture.nodePool),
        ])
    func earlierName(group: String, expected: String) throws {
        var pool = CapacityFixture.karpenter { $0.provider.karpenter?.nodeClassRef.group = group }
        let provider = try CapacityFixture.provider(of: pool)
        #expect(provider.target(of: pool)?.key.name == CapacityFixture.nodePool)
        pool.recordedTarget = ResourceReference(kind: .nodePool, key: ObjectKey(name: "team.h100"))
        #expect(provider.target(of: pool)?.key.name == expected)
        #expect(try CapacityFixture.manifest(of: desired(pool))[path: "metadata", "name"]?.stringValue == expected)
        // Another pool had this name.
        pool.recordedTarget = ResourceReference(kind: .nodePool, key: ObjectKey(name: "others.h100"))
        #expect(provider.target(of: pool)?.key.name == CapacityFixture.nodePool)
    }

    @Test("a machine with a fraction of a GPU has no requirement for the number of GPUs")
    func partOfGPU() throws {
        var pool = CapacityFixture.karpenter {
            $0.instanceType = "g6f.4xlarge"
            $0.gpusPerNode = 1
        }
        pool.gpuName = "l4"
        let requirements = try CapacityFixture.manifest(of: desired(pool))[
            path: "spec", "template", "spec", "requirements"]
        let keys = (requirements?.arrayValue ?? []).compactMap { $0["key"]?.stringValue }
        #expect(keys.contains("karpenter.k8s.aws/instance-gpu-name"))
        #expect(!keys.contains("karpenter.k8s.aws/instance-gpu-count"))
    }

    @Test("a removal deletes the pool's own NodePool, waits for the drain, and deletes no other")
    func removal() throws {
        let pool = CapacityFixture.karpenter()
        func removal(_ target: JSONValue?, nodes: Int = 0) throws -> CapacityRemoval {
            try CapacityFixture.provider(of: pool).removal(
                of: pool,
                observed: CapacityObservation(
                    capabilities: CapacityFixture.capabilities(), target: target,
                    nodes: Array(repeating: ["kind": "Node"], count: nodes)))
        }
        let address = ResourceReference(kind: .nodePool, key: ObjectKey(name: CapacityFixture.nodePool))
        #expect(try removal(existing(), nodes: 2) == .delete(address, uid: "np-1"))
        guard
            case .waiting = try removal(
                existing { metadata, _ in metadata["deletionTimestamp"] = "2026-11-21T00:00:00Z" }),
            case .waiting(let message) = try removal(nil, nodes: 2)
        else {
            Issue.record("the removal does not wait for the drain")
            return
        }
        #expect(message.contains("2 nodes are left"))
        #expect(try removal(nil) == .done)
        #expect(try removal(existing { metadata, _ in metadata["annotations"] = nil }) == .done)
    }
}
