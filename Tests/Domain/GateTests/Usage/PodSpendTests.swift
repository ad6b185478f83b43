import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("The spend of pods")
struct PodSpendTests {
    private typealias World = PodWorld
    private static let chat = WorkloadID(World.deployment, "chat")
    private static let set = WorkloadID(World.replicaSet, "chat-1")

    private static func world() -> World {
        var world = World()
        world.set(chat, World.replicas(1, gpus: 2))
        world.set(set, owner: chat)
        world.run("chat-a", World.pod(gpus: 2), on: "big", owner: set)
        return world
    }

    @Test("a pod is charged its share of its node to its top owner, also if its owners are deleted first")
    func share() {
        var world = Self.world()
        world.autoscale(Self.chat, to: 1...40)
        world.run("pending", World.pod(gpus: 2), on: nil, owner: Self.set)
        world.count(after: 1_800)
        #expect(
            world.ledger.running.map { "\($0.workload) \($0.gpus) \($0.hourly.text)" } == [
                "Deployment.apps/chat 2 24.00"
            ])
        for id in [Self.chat, Self.set] { world.workloads.set(nil, for: id, in: "shop") }
        world.now = world.now + .seconds(1_800)
        world.delete(pod: "chat-a")
        world.count(after: 3_600)
        #expect(world.ledger.accounts.map(\.pool) == ["Deployment.apps/chat"])
        #expect(world.spent().money == Money(24))
    }

    @Test("the agent that scales up a workload pays for its pods from then on")
    func payer() {
        var world = Self.world()
        world.now = world.now + .seconds(3_600)
        world.request(World.change(Self.chat, from: World.replicas(1, gpus: 2), to: World.replicas(2, gpus: 2)))
        world.set(Self.chat, World.replicas(2, gpus: 2))
        world.run("chat-b", World.pod(gpus: 2), on: "big", owner: Self.set)
        world.settle()
        world.now = world.now + .seconds(3_600)
        world.workloads.set(nil, for: Self.chat, in: "shop")
        for name in ["chat-a", "chat-b"] { world.delete(pod: name) }
        world.settle()
        world.count(after: 60)
        #expect(world.spent { $0.agent == nil }.money == Money(24))
        #expect(world.spent { $0.agent == "devops" }.money == Money(48))
        #expect(world.list.entries.isEmpty)
    }

    @Test("after downtime, pods that still exist are measured, and those that are gone are assumed")
    func downtime() {
        var world = Self.world()
        world.run("kept", World.pod(gpus: 1), on: "small")
        world.count()
        let start = world.now
        world.now = start + .seconds(3_600)
        world.restart()
        world.run("kept", World.pod(gpus: 1), on: "small", from: start)
        world.count(after: 3_600)
        #expect(world.spent { $0.isAssumed == nil }.money == Money(2))
        #expect(world.spent { $0.isAssumed == true }.money == Money(24))
    }

    @Test("without pods to read, or without prices, the last rate is assumed", arguments: [true, false])
    func missingData(isReadable: Bool) {
        var world = Self.world()
        world.count()
        if isReadable {
            world.books = []
        } else {
            world.restart()
            world.watchedSince = nil
        }
        for _ in 0..<2 { world.count(after: 3_600) }
        #expect(world.spent { $0.isAssumed == true }.money == Money(48))
        #expect(world.spent { $0.isAssumed == nil } == .zero)
    }

    @Test("a ledger stays small under 10,000 short pods a day")
    func shortPods() {
        var world = World()
        let kinds = [TargetKind.job, World.undefined, World.deployment]
        for round in 0..<200 {
            let names = (0..<50).map { "run-\(round)-\($0)" }
            for (index, name) in names.enumerated() {
                world.run(
                    name, World.pod(gpus: 1), on: "small", owner: index < 40 ? WorkloadID(kinds[index % 3], name) : nil)
            }
            world.now = world.now + .seconds(360)
            for name in names { world.delete(pod: name) }
            world.count(after: 72)
        }
        #expect(world.spent().money == Money(1_000))
        #expect(world.ledger.accounts.count == 204)
        #expect(world.ledger.json.text().utf8.count < 80_000)
    }
}
