import InterlockAPI
import JSON
import KubeCore
import Providers
import Testing

@Suite("Node groups of EKS")
struct EKSGroupTests {
    private static let managedBy = ["metadata", "annotations", "eks.services.k8s.aws/desired-size-managed-by"]

    private static func sizes(_ minimum: JSONValue, _ desired: JSONValue, _ maximum: JSONValue) -> JSONValue {
        ["scalingConfig": ["minSize": minimum, "desiredSize": desired, "maxSize": maximum]]
    }

    private static func autoscaled(replicas: Int, floor: Int = 0, running: JSONValue) -> GroupFixture {
        var group = GroupFixture(
            .eks, replicas: replicas, floor: floor, ["spec": sizes(0, 1, 8), "status": ["desiredSize": running]])
        group.object = group.object.setting("external-autoscaler", at: managedBy[...])
        group.pool.wasAutoscaled = true
        return group
    }

    private static func manager(in object: ProvidedObject) -> JSONValue? {
        object.manifest[path: "metadata", "annotations", managedBy[2]]
    }

    @Test("every write keeps minimum <= size <= maximum, and a maximum of at least 1", arguments: [false, true])
    func rule(isAutoscaled: Bool) throws {
        for (replicas, floor, running) in [(0, 0, 3), (0, 0, 0), (1, 1, 0), (2, 2, 5), (9, 4, 2), (5, 0, 5)] {
            var group = Self.autoscaled(replicas: replicas, floor: floor, running: .integer(Int64(running)))
            if !isAutoscaled { group.object = group.object.setting("ack-eks-controller", at: Self.managedBy[...]) }
            let config = try group.spec()?["scalingConfig"]
            let sizes = ["minSize", "desiredSize", "maxSize"].compactMap { config?[$0]?.integerValue }
            #expect(sizes.count == 3 && sizes == sizes.sorted(), "\(sizes) for \(replicas)")
            #expect(sizes.last == Int64(max(1, replicas)))
            #expect(sizes[1] <= replicas)
        }
    }

    @Test("the author's bounds of a fixed group stay while they hold the size")
    func authorsBounds() throws {
        var group = GroupFixture(.eks, replicas: 3, ["spec": Self.sizes(1, 2, 10)])
        let bounds = NodeGroupKind.eks.layout.bounds[0]
        group.own([bounds.minimum, bounds.maximum], as: "flux")
        #expect(try group.spec() == Self.sizes(1, 3, 10))
        group.pool.spec.replicas = 0
        #expect(try group.spec() == Self.sizes(0, 0, 10))
    }

    @Test("an autoscaler gets bounds, with no minimum above what runs, which EKS would refuse")
    func bounds() throws {
        let group = Self.autoscaled(replicas: 6, floor: 3, running: 2)
        #expect(try group.spec() == Self.sizes(2, 2, 6))
        #expect(Self.manager(in: try group.written()) == "external-autoscaler")
        #expect(group.status.isAutoscaled)
    }

    @Test("above a lower maximum, ACK gets the size until EKS has followed")
    func hold() throws {
        var group = Self.autoscaled(replicas: 2, running: 5)
        let held = try group.written()
        #expect(held.manifest["spec"] == Self.sizes(0, 2, 2))
        #expect(Self.manager(in: held) == "ack-eks-controller" && held.ownership == .forced)
        group.change(held.manifest)
        group.own([Self.managedBy])
        #expect(Self.manager(in: try group.written()) == "ack-eks-controller")
        #expect(group.status.reason == "Draining" && group.status.isAutoscaled)
        #expect(Self.manager(in: try group.lettingGo()) == "external-autoscaler")
        group.pool.spec.replicas = 7
        #expect(try group.spec()?[path: "scalingConfig", "desiredSize"] == 2)
        group.change(["status": ["desiredSize": 2]])
        #expect(Self.manager(in: try group.written()) == "external-autoscaler")
    }

    @Test("neither an old count nor labels on Nodes start a hold")
    func noHold() throws {
        var stale = Self.autoscaled(replicas: 4, running: 6)
        stale.join(1)
        #expect(Self.manager(in: try stale.written()) == "external-autoscaler")
        var labelled = Self.autoscaled(replicas: 4, running: 1)
        labelled.join(9)
        #expect(Self.manager(in: try labelled.written()) == "external-autoscaler")
    }

    @Test("a manifest that drops the annotation does not turn the maximum into the size")
    func dropped() throws {
        var group = Self.autoscaled(replicas: 8, running: 1)
        group.object = group.object.setting(nil, at: Self.managedBy[...])
        #expect(try group.spec() == Self.sizes(0, 1, 8))
        #expect(Self.manager(in: try group.written()) == "external-autoscaler")
    }

    @Test("each of several instance types has to be admitted, and each Node has its own")
    func severalTypes() {
        var group = GroupFixture(
            .eks, replicas: 2, ["spec": ["instanceTypes": ["g6.xlarge", "g6.12xlarge"]], "status": ["desiredSize": 1]])
        group.nodes = [group.node("a", labels: [KarpenterKey.instanceType: "g6.12xlarge"])]
        #expect(group.error?.message.contains("the instance type g6.12xlarge, but the pool has g6.xlarge") == true)
        (group.pool.spec.instanceType, group.pool.spec.instanceTypes) = (nil, ["g6.xlarge", "g6.12xlarge"])
        #expect(group.error == nil)
        #expect(group.status.nodes.map(\.instanceType) == ["g6.12xlarge"])
    }

    @Test("the type in a launch template counts when the author declares it")
    func launchTemplate() {
        var group = GroupFixture(
            .eks, replicas: 2, ["spec": ["instanceTypes": .null, "launchTemplate": ["name": "t"]]])
        group.change(["spec": Self.sizes(0, 2, 2)])
        group.forgetTakeover()
        #expect(group.error?.message.contains(PoolKey.instanceType) == true)
        group.change(["metadata": ["annotations": [PoolKey.instanceType: "g6.xlarge"]]])
        #expect(group.error == nil)
        group.change(["spec": ["instanceTypes": ["p5.48xlarge"]]])
        #expect(group.error?.reason == .unconfirmedType)
    }

    @Test("the size that EKS wants is not ready while it reports a problem")
    func health() {
        let issue: JSONValue = ["code": "AsgInstanceLaunchFailures", "message": "InsufficientInstanceCapacity - none"]
        let group = GroupFixture(
            .eks, replicas: 2,
            ["spec": Self.sizes(0, 2, 2), "status": ["desiredSize": 2, "health": ["issues": [issue]]]])
        #expect(group.status.reason == "InsufficientCapacity" && group.status.readyReplicas == 0)
        #expect(group.status.providerMessage?.contains("AsgInstanceLaunchFailures") == true)
    }
}
