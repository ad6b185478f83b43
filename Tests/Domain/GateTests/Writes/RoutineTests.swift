import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("Routine operations")
struct RoutineTests {
    private typealias World = WriteWorld

    private static func pod(ownedBy kind: String?, in version: String = "apps/v1") -> JSONValue {
        let owners: [JSONValue] =
            kind.map { [["apiVersion": .string(version), "kind": .string($0), "controller": true]] } ?? []
        return World.object(
            "Pod",
            [
                "metadata": ["ownerReferences": .array(owners)],
                "spec": ["nodeName": "a", "containers": [["name": "web"]]],
            ])
    }

    private static func change(of container: JSONValue) -> ObjectWrite {
        ObjectWrite(from: World.web(), to: World.web(container: container))
    }

    private static let node = World.object("Node", ["spec": [:]])
    private static let cordoned = World.object("Node", ["spec": ["unschedulable": true]])

    static let examples: [RoutineOperation: ObjectWrite] = [
        .restart: World.restart(),
        .setImage: change(of: ["image": "example.com:5000/web:2"]),
        .setResources: change(of: ["resources": ["limits": ["memory": "2Gi"]]]),
        .deletePod: ObjectWrite(deleting: pod(ownedBy: "ReplicaSet")),
        .pauseRollout: ObjectWrite(from: World.web(), to: World.web(["spec": ["paused": true]])),
        .cordon: ObjectWrite(from: node, to: cordoned), .uncordon: ObjectWrite(from: cordoned, to: node),
    ]

    @Test(
        "an operation has its name in the plan, and needs approval unless a policy lists it",
        arguments: examples.keys.sorted { $0.rawValue < $1.rawValue })
    func listed(operation: RoutineOperation) throws {
        let write = try #require(Self.examples[operation])
        let closed = try World().assess(write)
        #expect(closed.plan.changes.first?.routine == [operation])
        #expect(closed.verdict.decision == .requireApproval)
        #expect(try World("routine: [{operation: \(operation.rawValue)}]").assess(write).verdict.decision == .allow)
        #expect(try World("routine: [{operation: Resume}]").assess(write).verdict.decision == .requireApproval)
    }

    @Test("a routine operation does not carry another change with it")
    func mixed() throws {
        let world = try World("routine: [{operation: SetImage}, {operation: Cordon}]")
        let image: JSONValue = ["image": "example.com:5000/web:2"]
        for new in [
            World.web(container: image.merging(patch: ["command": ["sh"]])),
            World.web(container: image, pod: ["hostPID": true]),
            World.web(container: image, ["metadata": ["labels": ["team": "other"]]]),
        ] { #expect(world.assess(ObjectWrite(from: World.web(), to: new)).verdict.decision == .requireApproval) }
        let labelled = Self.cordoned.merging(patch: ["metadata": ["labels": ["a": "b"]]])
        #expect(world.assess(ObjectWrite(from: Self.node, to: labelled)).verdict.decision == .deny)
    }

    @Test("the fourth restart in an hour needs approval, and the rate is free again an hour later")
    func rate() throws {
        var world = try World("routine: [{operation: Restart, maxPerHour: 3}]")
        #expect((0..<4).map { _ in world.make(World.restart()) } == [.allow, .allow, .allow, .requireApproval])
        world.now = world.now + .seconds(3_601)
        #expect(world.make(World.restart()) == .allow)
    }

    @Test(
        "an image comes from the same repository, or from a listed one",
        arguments: [
            ("example.com:5000/web@sha256:00", true), ("example.com/tools/web:1", true),
            ("example.com:5000/web2:1", false),
            ("example.com:5001/web:1", false), ("web:1", false),
        ])
    func repository(image: String, passes: Bool) throws {
        let world = try World("routine: [{operation: SetImage, repositories: [example.com/tools/*]}]")
        #expect((world.assess(Self.change(of: ["image": .string(image)])).verdict.decision == .allow) == passes)
    }

    @Test("resources move by a factor, and devices are not among them")
    func resources() throws {
        let world = try World("routine: [{operation: SetResources}]")
        let more = Self.change(of: ["resources": ["limits": ["memory": "2Gi"]]])
        let fields = try #require(world.assess(more).plan.changes.first?.differences)
        #expect(FieldTopic.list(fields, of: more.target.kind, first: []) == "memory (1Gi → 2Gi)")
        for limits: JSONValue in [
            ["memory": "3Gi"], ["memory": "100Mi"], ["memory": .null], ["cpu": "1"], ["nvidia.com/gpu": 1],
        ] {
            #expect(
                world.assess(Self.change(of: ["resources": ["limits": limits]])).verdict.decision == .requireApproval,
                "\(limits)")
        }
    }

    @Test("only the plain deletion of a pod that its owner replaces is routine")
    func deletion() throws {
        let world = try World("routine: [{operation: DeletePod}]")
        for write in [
            ObjectWrite(deleting: Self.pod(ownedBy: nil)),
            ObjectWrite(deleting: Self.pod(ownedBy: "Job", in: "batch/v1")),
            ObjectWrite(deleting: Self.pod(ownedBy: "ReplicaSet", in: "example.com/v1")),
            ObjectWrite(deleting: World.web()),
            ObjectWrite(deleting: Self.pod(ownedBy: "StatefulSet"), options: ["gracePeriodSeconds": 0]),
        ] { #expect(world.assess(write).plan.impact == .destructive) }
    }

    @Test(
        "a pod that no kubelet has to stop has no grace period, so its deletion is not forced",
        arguments: [["spec": ["nodeName": .null]], ["status": ["phase": "Failed"]], ["status": ["phase": "Succeeded"]]]
            as [JSONValue])
    func withoutGracePeriod(patch: JSONValue) throws {
        let write = ObjectWrite(
            deleting: Self.pod(ownedBy: "ReplicaSet").merging(patch: patch), options: ["gracePeriodSeconds": 0])
        #expect(try World("routine: [{operation: DeletePod}]").assess(write).plan.changes[0].routine == [.deletePod])
    }

    @Test("a very large scale factor is not routine, also in small steps")
    func scale() throws {
        var world = try World()
        #expect(world.make(World.scale(from: 3, to: 120)) == .requireApproval)
        #expect(
            [(3, 6), (6, 12), (12, 24)].map { world.make(World.scale(from: $0, to: $1)) } == [
                .allow, .allow, .requireApproval,
            ])
        let bounded = try World("routine: [{operation: Scale, minReplicas: 2, maxReplicas: 5}]")
        #expect(
            [0, 1, 2, 5, 6].filter { bounded.assess(World.scale(from: 3, to: $0)).verdict.decision == .allow } == [
                2, 5,
            ])
    }

    @Test("a harmless value passes, and another value of the same field does not")
    func harmlessValues() throws {
        let world = try World(
            "harmlessValues: [{field: Env, name: LOG, values: [debug]}, {field: ImagePullSecret, values: [registry]}]")
        func decision(_ new: JSONValue) -> Decision {
            world.assess(ObjectWrite(from: World.web(), to: new)).verdict.decision
        }
        #expect(decision(World.web(container: ["env": [["name": "LOG", "value": "debug"]]])) == .allow)
        #expect(decision(World.web(pod: ["imagePullSecrets": [["name": "registry"]]])) == .allow)
        for variable: JSONValue in [
            ["name": "LOG", "value": "trace"], ["name": "PATH", "value": "debug"],
            ["name": "LOG", "valueFrom": ["secretKeyRef": ["name": "debug", "key": "debug"]]],
        ] { #expect(decision(World.web(container: ["env": [variable]])) == .requireApproval, "\(variable)") }
        #expect(decision(World.web(pod: ["imagePullSecrets": [["name": "other"]]])) == .requireApproval)
    }

    @Test("a Job with a listed pull secret and runtime class, and a preferred spread, needs no approval")
    func job() throws {
        let pod: JSONValue = [
            "containers": [["name": "main", "image": "tool"]], "imagePullSecrets": [["name": "registry"]],
            "runtimeClassName": "nvidia",
            "topologySpreadConstraints": [
                ["maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "ScheduleAnyway"]
            ],
        ]
        let write = ObjectWrite(
            from: nil,
            to: World.object("Job", in: "batch/v1", ["spec": ["activeDeadlineSeconds": 60, "template": ["spec": pod]]]))
        #expect(try World().assess(write).verdict.decision == .requireApproval)
        let world = try World(
            "harmlessValues: [{field: ImagePullSecret, values: [registry]}, {field: RuntimeClassName, values: [nvidia]}]"
        )
        #expect(world.assess(write).verdict.decision == .allow)
    }

    @Test("a node has no GPUs that a limit would count, and cordons have a rate")
    func cordon() throws {
        var world = try World("{routine: [{operation: Cordon, maxPerHour: 1}], bounds: {maxGPUs: 10}}")
        #expect(
            (0..<2).map { _ in world.make(ObjectWrite(from: Self.node, to: Self.cordoned)) } == [
                .allow, .requireApproval,
            ])
    }

    @Test("limits also hold for a routine operation, and the largest size that passes is known")
    func limits() throws {
        let world = try World("{routine: [{operation: Scale}], bounds: {maxGPUs: 10}}")
        let write = World.scale(from: 3, to: 9, gpus: 1)
        #expect(world.assess(World.scale(from: 3, to: 11, gpus: 1)).verdict.decision == .deny)
        #expect(world.assess(write).verdict.decision == .requireApproval)
        let (allowed, approvable) = Gate.largestScale(
            of: GateInput(world.request(World.scale(from: 3, to: 40, gpus: 1)), in: world.context), isDenied: true)
        #expect(allowed == 5 && approvable == 10)
    }
}
