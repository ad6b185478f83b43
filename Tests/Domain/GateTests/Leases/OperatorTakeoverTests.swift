import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("Takeovers of the kinds of operators")
struct OperatorTakeoverTests {
    private static func ray(replicas: Int = 2, most: Int = 4, image: JSONValue = "ray:1", autoscales: Bool = false)
        -> JSONValue
    {
        let group = LeaseWorld.image(image).merging(patch: ["replicas": replicas.json, "maxReplicas": most.json])
        return ["enableInTreeAutoscaling": autoscales.json, "workerGroupSpecs": [group]]
    }

    private static func torch(_ worker: JSONValue = [:], image: JSONValue = "torch:1") -> JSONValue {
        ["pytorchReplicaSpecs": ["Worker": LeaseWorld.image(image).merging(patch: worker)]]
    }

    /// A list as a leaf is atomic.
    private static let groups: JSONValue = ["f:workerGroupSpecs": [:]]
    private static func worker(_ fields: JSONValue) -> JSONValue { ["f:pytorchReplicaSpecs": ["f:Worker": fields]] }
    private static let edits: [(before: JSONValue, after: JSONValue, owned: JSONValue, isTaken: Bool)] = [
        (ray(), ray(replicas: 3), groups, true),
        (ray(), ray(replicas: 1), groups, false),
        (ray(), ray(image: "ray:2"), groups, true),
        (ray(autoscales: true), ray(replicas: 3, autoscales: true), groups, false),
        (ray(autoscales: true), ray(most: 8, autoscales: true), groups, true),
        (torch(), torch(["replicas": 2]), worker(["f:replicas": [:]]), true),
        (torch(), torch(["replicas": 1]), worker(["f:replicas": [:]]), false),
        (
            torch(), torch(image: "torch:2"),
            worker(["f:template": ["f:spec": ["f:containers": ["k:{}": ["f:image": [:]]]]]]), true
        ),
        (["trainer": ["numNodes": 1]], ["trainer": ["numNodes": 2]], ["f:trainer": ["f:numNodes": [:]]], true),
        (["trainer": ["image": "a"]], ["trainer": ["image": "b"]], ["f:trainer": ["f:image": [:]]], true),
    ]

    private func world(_ spec: JSONValue) -> LeaseWorld {
        var world = LeaseWorld(.job)
        world.lease.kind = TargetKind(group: "example.com", name: "Training")
        world.live["spec"] = spec
        (world.lease.ending.marks, world.lease.ending.sizes) = ([], [:])
        world.lease.ending.note(spec, at: world.now, isFirst: true)
        return world
    }

    private func write(_ spec: JSONValue, owning fields: JSONValue, as manager: String, in world: inout LeaseWorld) {
        world.now = world.now + .seconds(2)
        let entry: JSONValue = ["manager": manager.json, "time": world.now.json, "fieldsV1": ["f:spec": fields]]
        world.live = world.live.merging(patch: ["metadata": ["managedFields": [entry]], "spec": spec])
    }

    @Test("a person's raise or new image takes it over, but not an agent's or a controller's", arguments: edits.indices)
    func takeover(index: Int) {
        let edit = Self.edits[index]
        var (byPerson, byController) = (world(edit.before), world(edit.before))
        write(edit.after, owning: edit.owned, as: "kubectl-edit", in: &byPerson)
        write(edit.after, owning: edit.owned, as: "kueue", in: &byController)
        var byAgent = byPerson
        byAgent.lease.ending.note(edit.after, at: byAgent.now)
        for (var world, isTaken) in [(byPerson, edit.isTaken), (byController, false), (byAgent, false)] {
            world.reachEnd()
            #expect((world.lease.isForeign == true) == isTaken && world.live["spec"].isSuspended != isTaken)
        }
    }

    @Test("the marks of 0.4.0, which lack its containers, do not make a person's edit a takeover")
    func releasedMarks() {
        var world = world([:])
        write(Self.ray(), owning: Self.groups, as: "kubectl-edit", in: &world)
        world.step()
        #expect(world.lease.isForeign == nil)
        write(Self.ray(image: "ray:2"), owning: Self.groups, as: "kubectl-edit", in: &world)
        world.step()
        #expect(world.lease.isForeign == true)
    }
}
