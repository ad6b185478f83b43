import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("Definitions of autoscalers")
struct AutoscalerKindTests {
    private typealias World = WorkloadWorld
    private static let keda: TargetKind = TargetKind(group: "keda.sh", name: "ScaledObject")
    private static let other: TargetKind = TargetKind(group: "example.com", name: "Scaler")
    private static let paused: String = "autoscaling.keda.sh/paused-replicas"

    private static func scaler(_ kind: TargetKind = keda, _ spec: JSONValue, pausedAt count: String? = nil) -> JSONValue
    {
        let annotations: [String: String] = count.map { [paused: $0] } ?? [:]
        return [
            "apiVersion": .string("\(kind.group)/v1alpha1"), "kind": .string(kind.name),
            "metadata": ["name": "chat", "namespace": "shop", "uid": "s", "annotations": annotations.json],
            "spec": spec.merging(patch: ["scaleTargetRef": ["name": "chat"]]),
        ]
    }

    private static func world(defining definition: JSONValue? = nil) throws -> World {
        let definitions = try definition.map { [try WorkloadKind(json: $0)] } ?? []
        return World { spec in
            spec.match.kinds += [keda, other]
            spec.bounds = PolicyBounds()
            spec.bounds?.maxGPUs = 24
            spec.workloadKinds = definitions
        }
    }

    /// A direct write of an autoscaler whose Deployment has two replicas with two GPUs each, at 1 per GPU.
    private func assess(_ old: JSONValue, to new: JSONValue?, in world: World) -> Assessment {
        let write = new.map { ObjectWrite(from: old, to: $0) } ?? ObjectWrite(deleting: old)
        let change = write.change(named: "write")
        let acted = ActedTarget.all(of: change, world.context.policies.workloadKinds)
        return world.assess([change] + acted.map { $0.change(by: change, live: ["spec": World.spec(2)]) })
    }

    @Test("KEDA's paused-replicas is denied and priced like the same range in the spec")
    func pausing() throws {
        let world = try Self.world()
        let range: JSONValue = ["minReplicaCount": 2, "maxReplicaCount": 2]
        let old = Self.scaler(Self.keda, range)
        for new in [
            Self.scaler(Self.keda, ["minReplicaCount": 2, "maxReplicaCount": 30]),
            Self.scaler(Self.keda, range, pausedAt: "30"), Self.scaler(Self.keda, range, pausedAt: "+030"),
            Self.scaler(Self.keda, range.merging(patch: ["fallback": ["replicas": 30]])),
        ] {
            let assessment = assess(old, to: new, in: world)
            #expect(assessment.ruleNames.contains("guard/maxGPUs"))
            #expect(assessment.plan.cost?.hourlyDelta == Money(56))
        }
    }

    @Test("pausing within the range and resuming have a price, and pausing at zero saves")
    func resuming() throws {
        let world = try Self.world()
        func scaler(_ count: String?) -> JSONValue {
            Self.scaler(Self.keda, ["minReplicaCount": 1, "maxReplicaCount": 30], pausedAt: count)
        }
        let resumed = assess(scaler("0"), to: scaler(nil), in: world)
        #expect(resumed.ruleNames.contains("guard/maxGPUs") && resumed.plan.cost?.hourlyDelta == Money(60))
        #expect(assess(scaler(nil), to: scaler("10"), in: world).plan.cost?.hourlyDelta == Money(18))
        let stopped = assess(scaler(nil), to: scaler("0"), in: world)
        #expect(stopped.verdict.decision != .deny && stopped.plan.cost?.hourlyDelta == Money(-60))
    }

    @Test("the built-in definitions have the defaults of their controllers")
    func defaults() {
        func range(_ object: JSONValue) -> ClosedRange<Int>? { WorkloadKinds.builtIn.scaling(by: object)?.replicas }
        #expect(range(Self.scaler(Self.keda, [:])) == 0...100)
        #expect(range(Self.scaler(World.autoscaler, ["maxReplicas": 4])) == 1...4)
        // KEDA cannot parse these, and leaves the replicas as they are.
        for count in ["", "many", "-3", " 30"] {
            #expect(range(Self.scaler(Self.keda, ["maxReplicaCount": 4], pausedAt: count)) == 0...4)
        }
        let frozen: JSONValue = [
            "metadata": ["annotations": ["autoscaling.keda.sh/paused": "true"]], "status": ["pausedReplicaCount": 30],
        ]
        #expect(range(Self.scaler(Self.keda, ["maxReplicaCount": 4]).merging(patch: frozen)) == 30...30)
        #expect(range(Self.scaler(Self.keda, ["maxReplicaCount": "4"])) == 0...WorkloadKinds.anyReplicas)
        #expect(WorkloadKinds.builtIn.autoscalerKinds == [World.autoscaler, Self.keda])
        #expect(
            WorkloadKinds.builtIn.autoscalerKinds.map { WorkloadKinds.builtIn[$0]?.listedVersion } == [
                "autoscaling/v2", "keda.sh/v1alpha1",
            ])
    }

    @Test("without a definition of its replicas, an autoscaler can be lowered or deleted, but not raised under a limit")
    func undefined() throws {
        for world in [try Self.world(), try Self.world(defining: ["kind": "Scaler.example.com"])] {
            let old = Self.scaler(Self.other, ["maxReplicas": 4])
            let raised = assess(old, to: Self.scaler(Self.other, ["maxReplicas": 40]), in: world)
            #expect(raised.verdict.decision == .deny && raised.ruleNames.contains("guard/maxGPUs"))
            #expect(raised.plan.changes.last?.effect?.hasPrefix("any number of replicas") == true)
            for new in [Self.scaler(Self.other, ["maxReplicas": 3]), nil] as [JSONValue?] {
                #expect(assess(old, to: new, in: world).verdict.decision != .deny)
            }
        }
    }

    @Test("a policy defines an autoscaler, and an expression that fails permits nothing")
    func declared() throws {
        let world = try Self.world(defining: [
            "kind": "Scaler.example.com", "version": "v1",
            "autoscaler": ["target": "{'name': object.spec.workload}", "maxReplicas": "object.spec.ceiling"],
        ])
        func scaler(_ spec: JSONValue) -> JSONValue {
            Self.scaler(Self.other, spec).merging(patch: ["spec": ["scaleTargetRef": .null]])
        }
        let old = scaler(["workload": "chat", "ceiling": 4])
        let raised = assess(old, to: scaler(["workload": "chat", "ceiling": 6]), in: world)
        #expect(raised.verdict.decision != .deny && raised.plan.cost?.hourlyDelta == Money(4))
        #expect(assess(old, to: scaler(["workload": "chat"]), in: world).verdict.decision == .deny)
        #expect(assess(old, to: scaler(["ceiling": 4]), in: world).verdict.decision == .deny)
        #expect(world.context.policies.workloadKinds.autoscalerKinds.contains(Self.other))
    }

    @Test("a policy that redefines a built-in autoscaler keeps what it scales")
    func redefined() throws {
        let world = try Self.world(defining: ["kind": "ScaledObject.keda.sh", "scaleFields": ["/spec/maxReplicaCount"]])
        let kinds = world.context.policies.workloadKinds
        #expect(kinds.scaling(by: Self.scaler(Self.keda, ["maxReplicaCount": 4]))?.replicas == 0...4)
        #expect(kinds[Self.keda]?.listedVersion == "keda.sh/v1alpha1")
    }
}
