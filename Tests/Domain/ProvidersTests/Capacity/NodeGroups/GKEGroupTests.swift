import InterlockAPI
import JSON
import KubeCore
import Providers
import Testing

@Suite("Node pools of GKE")
struct GKEGroupTests {
    private static func zoned(replicas: Int, floor: Int = 0, _ spec: JSONValue) -> GroupFixture {
        var group = GroupFixture(.gke, replicas: replicas, floor: floor, ["spec": spec])
        group.change(["spec": ["nodeLocations": GroupFixture.threeZones]])
        group.pool.wasAutoscaled = spec["autoscaling"] != nil
        return group
    }

    private static func total(_ minimum: JSONValue, _ maximum: JSONValue) -> JSONValue {
        ["totalMinNodeCount": minimum, "totalMaxNodeCount": maximum]
    }

    @Test("counts per zone are read as whole nodes, and totals as they are")
    func facts() throws {
        let each = try #require(
            NodeGroupFacts(Self.zoned(replicas: 0, ["autoscaling": ["minNodeCount": 1, "maxNodeCount": 100]]).object))
        #expect([each.minimum, each.limit, each.step] == [3, 300, 3])
        let total = try #require(NodeGroupFacts(Self.zoned(replicas: 0, ["autoscaling": Self.total(1, 4)]).object))
        #expect([total.minimum, total.limit, total.step] == [1, 4, 1])
        #expect(NodeGroupFacts(Self.zoned(replicas: 0, ["initialNodeCount": 2]).object)?.limit == 6)
    }

    @Test("a size is rounded down to equal zones, and the status says so")
    func rounding() throws {
        var group = Self.zoned(replicas: 8, ["nodeCount": 2])
        group.join(6)
        #expect(try group.spec() == ["nodeCount": 2])
        #expect(group.status.isReady && group.status.missing == 0)
        #expect(group.status.message == "6 of 6 nodes are ready (8 are admitted, but 3 zones must have equal sizes)")
        let scaled = Self.zoned(replicas: 8, floor: 4, ["autoscaling": ["maxNodeCount": 1]])
        #expect(try scaled.spec() == ["autoscaling": ["minNodeCount": 1, "maxNodeCount": 2]])
    }

    @Test("unknown zones are not one zone; the instance groups in the status name them")
    func zones() throws {
        var group = GroupFixture(.gke, replicas: 6, ["spec": ["nodeCount": 1]])
        #expect(NodeGroupFacts(group.object)?.limit == nil)
        #expect(group.error?.message.contains("spec.nodeLocations") == true)
        #expect(group.status.areNodesUnknown)
        let urls = ["a", "b", "b"].map { JSONValue.string("https://g/zones/us-central1-\($0)/instanceGroupManagers/x") }
        group.change(["status": ["instanceGroupUrls": .array(urls)]])
        #expect(try group.spec() == ["nodeCount": 3])
        // A cluster in one zone can have nodes in more.
        group.change(["spec": ["location": "us-central1-a"]])
        #expect(try group.spec() == ["nodeCount": 3])
    }

    @Test("size 0 also sets nodeCount, because bounds of 0 only turn the autoscaler off")
    func zero() throws {
        var group = Self.zoned(replicas: 0, ["autoscaling": Self.total(1, 4)])
        #expect(try group.spec() == ["nodeCount": 0, "autoscaling": Self.total(0, 0)])
        group.change(try group.written().manifest)
        group.own([["spec", "nodeCount"], ["spec", "autoscaling", "totalMaxNodeCount"]])
        group.pool.spec.replicas = 4
        #expect(try group.spec() == ["autoscaling": Self.total(0, 4)])
    }

    @Test("a lower maximum sets nodeCount until the nodes are gone; one more Node alone does not")
    func hold() throws {
        var group = Self.zoned(replicas: 4, ["autoscaling": Self.total(0, 9)])
        group.join(9)
        #expect(try group.spec() == ["nodeCount": 1, "autoscaling": Self.total(0, 4)])
        group.change(["spec": ["autoscaling": Self.total(0, 4)]])
        #expect(try group.spec()?["nodeCount"] == nil)
        group.change(["spec": ["nodeCount": 1]])
        group.own([["spec", "nodeCount"]])
        #expect(try group.spec()?["nodeCount"] == 1)
        group.join(3)
        #expect(try group.spec()?["nodeCount"] == nil)
    }

    @Test("a nodeCount that Config Connector copied into the spec stays its own, or it would undo the autoscaler")
    func stateIntoSpec() throws {
        var group = Self.zoned(replicas: 9, ["nodeCount": 2, "autoscaling": Self.total(0, 9)])
        group.own([["spec", "nodeCount"]], as: "cnrm-controller-manager")
        group.forgetTakeover()
        #expect(try group.spec() == ["autoscaling": Self.total(0, 9)])
    }

    @Test("a node pool that does not exist yet gets no second size")
    func creation() {
        var group = Self.zoned(replicas: 3, ["initialNodeCount": 1])
        group.change(["status": .null])
        group.forgetTakeover()
        #expect(group.error?.message.contains("has not created") == true)
    }

    @Test("without Nodes, an autoscaled pool's nodes are unknown, and budgets count its maximum")
    func unknown() {
        var group = Self.zoned(replicas: 4, ["autoscaling": Self.total(0, 4)])
        #expect(group.status.areNodesUnknown && group.status.isReady)
        #expect(group.provider.machines(of: group.pool, observed: group.observed).count == 4)
        group.forgetTakeover()
        group.pool.spec.replicas = 2
        #expect(group.error?.message.contains("are unknown") == true)
        group.change(["metadata": ["annotations": [NodeGroupKey.cluster: "this"]]])
        #expect(group.error == nil && !group.status.areNodesUnknown)
        #expect(group.provider.machines(of: group.pool, observed: group.observed).isEmpty)
    }

    @Test("the GPUs that are attached to an N1 machine have to be the admitted ones")
    func attached() {
        func error(_ type: JSONValue, _ count: JSONValue) -> String? {
            var group = Self.zoned(
                replicas: 6,
                [
                    "nodeCount": 1,
                    "nodeConfig": [
                        "machineType": "n1-standard-8", "guestAccelerator": [["type": type, "count": count]],
                    ],
                ])
            (group.pool.spec.instanceType, group.pool.spec.gpuClass) = ("n1-standard-8", "nvidia-t4")
            return group.error?.message
        }
        #expect(error("nvidia-tesla-t4", 1) == nil)
        #expect(error("nvidia-tesla-t4", 4)?.contains("4 nvidia-t4 per node, but the pool has 1 nvidia-t4") == true)
        #expect(error("nvidia-tesla-v100", 1) != nil)
    }
}
