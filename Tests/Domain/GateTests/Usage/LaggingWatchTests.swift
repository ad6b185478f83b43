import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

/// Deployments, ReplicaSets and pods each have their own watch, and any of them can be behind the others.
@Suite("The room of rollouts while watches lag")
struct LaggingWatchTests {
    private typealias World = PodWorld

    private enum Seen: CaseIterable {
        case nothing, owner, size
    }

    private static func spec(_ replicas: Int, tag: JSONValue) -> JSONValue {
        World.replicas(replicas, gpus: 1).merging(patch: ["template": ["metadata": ["labels": ["tag": tag]]]])
    }

    private static func rollout(of name: String, replicas: Int) -> TargetChange {
        var change = World.change(
            WorkloadID(World.deployment, name), from: spec(replicas, tag: "1"), to: spec(replicas, tag: "2"))
        change.state.generation = 1
        change.state.status = status(generation: 1, pods: replicas, updated: replicas)
        return change
    }

    private static func status(generation: Int, pods: Int, updated: Int) -> JSONValue {
        ["observedGeneration": generation.json, "replicas": pods.json, "updatedReplicas": updated.json]
    }

    /// A ReplicaSet has a size of its own if a policy names its kind.
    private func add(_ set: String, of name: String, size: Int, _ seen: Seen, pods: Int, to world: inout World) {
        let id = WorkloadID(World.replicaSet, "\(name)-\(set)")
        if seen != .nothing {
            world.set(
                id, seen == .size ? World.replicas(size, gpus: 1) : nil, owner: WorkloadID(World.deployment, name))
        }
        for index in 0..<pods { world.run("\(id.name)-\(index)", World.pod(gpus: 1), on: "big", owner: id) }
    }

    @Test(
        "a rollout takes its room before any watch shows it",
        arguments: [(ready: 0, unavailable: 0), (ready: 2, unavailable: 0), (ready: 2, unavailable: 2)])
    func unseenRollout(ready: Int, unavailable: Int) {
        var (chat, single) = (Self.rollout(of: "chat", replicas: 2), Self.rollout(of: "single", replicas: 1))
        chat.state.status?["readyReplicas"] = ready.json
        // With two unavailable pods it is an outage, which a person can approve.
        chat.after?["strategy"] = ["rollingUpdate": ["maxSurge": 1, "maxUnavailable": unavailable.json]]
        var world = World { $0.bounds?.maxGPUs = 4 }
        world.set(WorkloadID(World.deployment, "chat"), chat.before)
        world.set(WorkloadID(World.deployment, "single"), single.before)
        #expect(world.request(single) == .allow)
        let first = WorkloadWorld.request([chat], task: "first")
        single.state.otherTransitions = first.addingUpTransitions(under: world.context.policies).transitions
        #expect(world.request(single) == .requireApproval)
    }

    @Test(
        "two rollouts that fit exactly pass",
        arguments: [(1, 2, 2), (2, 2, 0), (2, 3, 1)], [true, false])
    func exactRoom(first: (generation: Int, pods: Int, updated: Int), isSecondSeen: Bool) {
        let (chat, single) = (Self.rollout(of: "chat", replicas: 2), Self.rollout(of: "single", replicas: 1))
        var (seen, request) = (chat, single)
        seen.before = seen.after
        seen.state.status = Self.status(generation: first.generation, pods: first.pods, updated: first.updated)
        request.state.otherTransitions = [
            PodTransition(kind: "Deployment", name: "chat", generation: 1, rollout: chat.widenedRollout)
        ]
        for (new, other) in Seen.allCases.flatMap({ new in Seen.allCases.map { (new, $0) } }) {
            for (newPods, otherPods) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
                let decisions = [6, 5].map { limit in
                    var world = World { $0.bounds?.maxGPUs = limit }
                    world.workloads.set(
                        WorkloadRecord(seen, selectedBy: [], .builtIn), for: WorkloadID(World.deployment, "chat"),
                        in: "shop")
                    if isSecondSeen { world.set(WorkloadID(World.deployment, "single"), single.before) }
                    add("old", of: "chat", size: 2, .owner, pods: 2, to: &world)
                    add("new", of: "chat", size: 1, new, pods: newPods, to: &world)
                    add("old", of: "single", size: 1, other, pods: otherPods, to: &world)
                    return world.request(request)
                }
                #expect(decisions == [.allow, .requireApproval], "\(new), \(newPods), \(other), \(otherPods)")
            }
        }
    }
}
