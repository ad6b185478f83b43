import InterlockAPI
import JSON
import KubeCore
import Providers
import Testing

@Suite("What holds for every managed node group")
struct NodeGroupProviderTests {
    /// A fixed group of three nodes.
    private static func fixed(_ kind: NodeGroupKind, replicas: Int) -> GroupFixture {
        let patch: JSONValue =
            switch kind {
            case .eks: ["spec": ["scalingConfig": ["minSize": 0, "desiredSize": 3, "maxSize": 3]]]
            case .gke: ["spec": ["nodeCount": 3, "nodeLocations": ["us-central1-a"]]]
            case .aks: ["spec": ["count": 3]]
            }
        return GroupFixture(kind, replicas: replicas, patch)
    }

    private static func size(in object: ProvidedObject, of kind: NodeGroupKind) -> JSONValue? {
        kind.layout.size.reduce(Optional(object.manifest)) { $0?[$1] }
    }

    @Test("a pool that is smaller than what runs does not take over", arguments: NodeGroupKind.allCases)
    func takeover(kind: NodeGroupKind) {
        var group = Self.fixed(kind, replicas: 2)
        group.forgetTakeover()
        #expect(group.error?.message.contains("has 3 nodes, but the pool allows 2") == true)
        group.pool.spec.replicas = 3
        #expect(group.error == nil)
        group.join(4)
        #expect(group.error?.message.contains("set spec.replicas to 4") == true)
    }

    @Test("the first write repeats a size that its author still has", arguments: NodeGroupKind.allCases)
    func adoption(kind: NodeGroupKind) throws {
        var group = Self.fixed(kind, replicas: 5)
        group.forgetTakeover()
        group.own([kind.layout.size], as: "flux")
        let first = try group.written()
        #expect(Self.size(in: first, of: kind) == 3 && first.ownership == .exclusive)
        #expect(first.handedOver.contains(kind.layout.size))
        #expect(!group.status.isReady)
    }

    @Test("with other machines than admitted, a pool can only shrink", arguments: NodeGroupKind.allCases)
    func otherMachines(kind: NodeGroupKind) throws {
        var group = Self.fixed(kind, replicas: 4)
        group.pool.spec.instanceType = "cheap"
        #expect(group.error?.reason == .unconfirmedType)
        #expect(group.status.drift?.contains("can only scale down") == true)
        group.pool.spec.replicas = 1
        let lower = try group.written()
        #expect(Self.size(in: lower, of: kind) == 1 && lower.ownership == .forced)
    }

    @Test("letting go keeps the size, and removes only the annotation", arguments: NodeGroupKind.allCases)
    func lettingGo(kind: NodeGroupKind) throws {
        var group = Self.fixed(kind, replicas: 0)
        #expect(group.provider.removal(of: group.pool, observed: group.observed) == .done)
        group.change(["metadata": ["annotations": [PoolKey.uid: "pool-1"]]])
        group.own([kind.layout.size])
        let object = try group.lettingGo()
        #expect(Self.size(in: object, of: kind) == 3)
        #expect(object.manifest[path: "metadata", "annotations"] == nil)
    }

    @Test("the group of another pool is neither written nor counted", arguments: NodeGroupKind.allCases)
    func foreign(kind: NodeGroupKind) {
        var group = Self.fixed(kind, replicas: 3)
        group.forgetTakeover()
        group.join(3)
        group.change(["metadata": ["annotations": [PoolKey.uid: "pool-2"]]])
        #expect(group.error?.reason == .conflict && group.status.nodes.isEmpty)
        #expect(group.provider.removal(of: group.pool, observed: group.observed) == .done)
    }

    @Test("Nodes that show another cluster are not the group's")
    func otherClusters() throws {
        func owns(_ kind: NodeGroupKind, _ patch: JSONValue, _ labels: JSONValue = [:], id: JSONValue? = nil) -> Bool {
            let group = GroupFixture(kind, replicas: 1, patch)
            let node = group.node("a", labels: labels).setting(id, at: ["spec", "providerID"])
            return !NodeGroupProvider.nodes([node], of: group.object).isEmpty
        }
        #expect(owns(.eks, [:]) && !owns(.eks, ["spec": ["name": "cpu"]]))
        #expect(!owns(.eks, ["metadata": ["annotations": [NodeGroupKey.cluster: "other"]]]))
        #expect(
            !owns(
                .eks, ["status": ["ackResourceMetadata": ["region": "eu-west-1"]]], [KarpenterKey.region: "us-east-1"]))
        let gke: JSONValue = ["status": ["instanceGroupUrls": ["zones/z/instanceGroupManagers/gke-east-gpu-1a2b-grp"]]]
        #expect(owns(.gke, gke, id: "gce://p/z/gke-east-gpu-9f9f-x1y2"))
        #expect(!owns(.gke, gke, id: "gce://p/z/gke-west-gpu-1a2b-x1y2"))
        let aks: JSONValue = [
            "status": ["id": "/subscriptions/s/resourceGroups/ML/providers/p/managedClusters/east/agentPools/gpu"]
        ]
        #expect(owns(.aks, aks, ["kubernetes.azure.com/cluster": "MC_ML_east_eastus"]))
        #expect(!owns(.aks, aks, ["kubernetes.azure.com/cluster": "MC_ML_west_westus"]))
    }

    @Test(
        "one Node with the label neither hides the group's machines nor has them given up",
        arguments: NodeGroupKind.allCases)
    func oneLabel(kind: NodeGroupKind) {
        var group = Self.fixed(kind, replicas: 3)
        group.join(1)
        #expect(!group.status.isReady && group.status.missing == 0)
        #expect(group.provider.machines(of: group.pool, observed: group.observed).count == 3)
        group.change(["metadata": ["annotations": [NodeGroupKey.cluster: "this"]]])
        #expect(group.status.missing == 2)
    }

    @Test("a Node's label cannot choose a type that the object does not name")
    func labels() {
        var group = Self.fixed(.eks, replicas: 3)
        group.nodes = [group.node("a", labels: [KarpenterKey.instanceType: "t3.nano"])]
        let prices = group.status.nodes.map { $0.priced(as: group.pool.spec) { _ in nil } }
        #expect(prices.map(\.instanceType) == ["g6.xlarge"])
    }

    @Test("no value in an object traps, or raises the size", arguments: NodeGroupKind.allCases)
    func wrongValues(kind: NodeGroupKind) {
        let layout = kind.layout
        let paths = [layout.size, ["status", "count"], ["status", "desiredSize"]] + layout.bounds.map(\.maximum)
        for value: JSONValue in [.integer(.max), .integer(.min), "3", [], [:], .null, true] {
            for path in paths {
                var group = Self.fixed(kind, replicas: 2)
                group.object = group.object.setting(value, at: path[...])
                #expect(group.status.nodes.count <= 100_000)
                let size = (try? group.written()).flatMap { Self.size(in: $0, of: kind)?.integerValue }
                #expect(size ?? 0 <= 2, "\(path) is \(value)")
            }
        }
    }

    @Test("a group without a pool has GPUs by its type or its accelerators")
    func supply() {
        func isOffered(_ kind: NodeGroupKind, _ spec: JSONValue) -> Bool {
            var group = Self.fixed(kind, replicas: 0)
            group.change(["spec": spec])
            return NodeGroupProvider.gpuSupply(of: group.object, machines: []) { $0 == "n1-standard-8" }.isOffered
        }
        #expect(isOffered(.eks, [:]) && isOffered(.gke, [:]) && isOffered(.aks, [:]))
        #expect(!isOffered(.eks, ["instanceTypes": ["m5.large"]]) && !isOffered(.aks, ["count": 0]))
        #expect(!isOffered(.gke, ["nodeConfig": ["machineType": "n1-standard-8"]]))
        let t4: JSONValue = [["type": "nvidia-tesla-t4", "count": 1]]
        #expect(isOffered(.gke, ["nodeConfig": ["machineType": "n1-standard-8", "guestAccelerator": t4]]))
    }
}
