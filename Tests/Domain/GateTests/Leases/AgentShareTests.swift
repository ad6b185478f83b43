import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("A workload to which several agents have added")
struct AgentShareTests {
    private typealias Step = (agent: String?, from: Int, to: Int)

    private func world(_ steps: [Step]) throws -> WriteWorld {
        var world = try WriteWorld()
        for step in steps {
            var request = world.request(WriteWorld.scale(from: step.from, to: step.to, gpus: 1))
            request.requester = step.agent ?? "alice"
            request.agent = step.agent.map { RequestingAgent(name: $0, riskClass: .autonomous, isEnabled: true) }
            world.record(request)
        }
        return world
    }

    private func work(of users: [String], in world: WriteWorld) -> [AgentWork] {
        var match = PolicyMatch()
        match.users = users
        return AgentWork.all(in: world.list, currency: nil).compactMap { $0.matched(by: match, namespaceLabels: nil) }
    }

    private func order(for work: [AgentWork]) -> Set<String> {
        Set(EndOrder.text(for: work, on: ObjectMeta(name: "halt")).split(separator: " ").map(String.init))
    }

    /// What remains after the halt of the first agent, of the second, and of all.
    private func sizes(_ steps: Step...) throws -> [JSONValue?] {
        let world = try world(steps)
        return [["one"], ["two"], []].map { work(of: $0, in: world).first?.lease.ending.patch["replicas"] }
    }

    @Test("the halt of an agent takes back its own replicas")
    func halt() throws {
        #expect(try sizes(("one", 1, 3), ("two", 3, 4), ("one", 4, 6)) == [2, 5, 1])
    }

    @Test("an agent gives up its own replicas first, also if it has to repeat the write")
    func lowered() throws {
        #expect(try sizes(("one", 1, 4), ("two", 4, 6), ("one", 6, 4), ("one", 6, 4)) == [3, 2, 1])
        #expect(try sizes(("one", 1, 4), ("two", 4, 6), ("two", 6, 3)) == [1, nil, 1])
    }

    @Test("replicas that a person has requested belong to no agent")
    func person() throws {
        #expect(try sizes((nil, 1, 4), ("two", 4, 6)) == [nil, 4, 4])
    }

    @Test("the budget of an agent ends its replicas, and that of the namespace ends all")
    func budget() throws {
        let entry = try #require(try world([("one", 1, 3), ("two", 3, 4)]).list.entries.first { $0.endedAt == nil })
        let scopes: [SpendScope] = ["one", "two"].map { .agent(namespace: entry.namespace, name: $0) } + [.all]
        #expect(scopes.map { entry.part(chargedTo: [$0])?.ending?.patch["replicas"] } == [2, 3, 1])
    }

    @Test("an order ends a share once, and the other agent's lease then takes back all of its own")
    func orderedOnce() throws {
        var world = try world([("one", 1, 3), ("two", 3, 6)])
        let lease = try #require(work(of: ["two"], in: world).first).lease
        world.list.leases = [lease]
        let ended = work(of: ["one"], in: world)
        let order = order(for: ended)
        #expect(!world.list.hasBegunEnd(of: ended))
        for _ in 1...2 { world.list.revoke(order, in: lease.namespace, at: world.now) }
        #expect(world.list.leases.map(\.ending.patch) == [["replicas": 1], ["replicas": 4]])
        #expect(
            work(of: ["one"], in: world).map(\.lease.isRevoked) == [true] && work(of: ["two"], in: world).count == 1)
    }

    @Test("after the owner has removed the last agent's replicas, the first one pays, and its halt ends the rest")
    func loweredByOwner() throws {
        var world = try world([("one", 1, 3), ("two", 3, 6)])
        let entry = try #require(world.list.entries.first { $0.endedAt == nil })
        world.list.followShares(of: entry, spec: ["replicas": 3], at: world.now)
        #expect(world.list.entries.filter { $0.endedAt == nil }.map(\.agent) == ["one"])
        #expect(work(of: ["one"], in: world).map(\.lease.ending.patch) == [["replicas": 1]])
    }

    @Test("a workload stops with its creator, even if that has given up its replicas")
    func creator() throws {
        var entry = try #require(try world([("one", 0, 2), ("two", 2, 4)]).list.entries.first { $0.endedAt == nil })
        var leases: [WorkloadLease] = []
        entry.ending?.isCreated = true
        entry.remove(of: ["one"], beside: &leases)
        #expect(["one", "two"].map { name in entry.part { $0.agent == name }?.ending?.isCreated } == [true, nil])
    }

    @Test("an order ends its agent's replicas however the shares have changed since, and never another's")
    func laterChanges() throws {
        let order = order(for: work(of: ["one"], in: try world([("one", 1, 3), ("two", 3, 5)])))
        for (agent, ends) in [("one", 1), ("two", 0)] {
            var later = try world([(agent, 1, 3)])
            later.list.revoke(order, in: try #require(later.list.entries.first).namespace, at: later.now)
            #expect(later.list.leases.count == ends)
        }
    }

    @Test("after the halt of a lease's agent, the lease belongs to the agent whose replicas remain")
    func handedOver() throws {
        var world = try world([("one", 1, 3), ("two", 3, 5)])
        var lease = try #require(work(of: [], in: world).first).lease
        lease.endsWithTask = true
        world.list.leases = [lease]
        world.list.revoke(order(for: work(of: ["one"], in: world)), in: lease.namespace, at: world.now)
        #expect(world.list.leases.filter { $0.isRevoked != true && $0.endsWithTask == nil }.map(\.agent) == ["two"])
    }

    @Test("a scale-down that is never stored leaves the lease of another agent as it was")
    func lostWrite() throws {
        var world = try world([("one", 1, 3), ("two", 3, 6)])
        world.list.leases = work(of: ["two"], in: world).map(\.lease)
        var request = world.request(WriteWorld.scale(from: 6, to: 4, gpus: 1))
        let context = world.context
        request.agent = RequestingAgent(name: "one", riskClass: .autonomous, isEnabled: true)
        let hold = world.list.admit(request, isApproved: false, jobs: [:], in: context)
        #expect(world.list.leases.map(\.ending.patch) == [["replicas": 1]])
        world.list.release(hold, at: world.now)
        #expect(world.list.leases.map(\.ending.patch) == [["replicas": 3]])
    }

    @Test("a second spent budget does not use the notice of the first")
    func secondBudget() throws {
        let entry = try #require(try world([("one", 1, 3), ("two", 3, 4)]).list.entries.first { $0.endedAt == nil })
        let scopes: [SpendScope] = ["one", "two"].map { .agent(namespace: entry.namespace, name: $0) }
        let leases = try [[scopes[0]], scopes].map { WorkloadLease(try #require(entry.part(chargedTo: $0))) }
        #expect(leases.map { entry.ending(announcedBy: $0, chargedTo: scopes)?.patch["replicas"] } == [2, 1])
        #expect(entry.ending(announcedBy: leases[0], chargedTo: []) == nil)
    }

    @Test("a later lease without GPUs ends only what its agent has added", arguments: ["two", nil])
    func laterLease(other: String?) throws {
        var world = try WriteWorld("allow: [{actions: [Scale]}]")
        world.record(world.request(WriteWorld.scale(from: 1, to: 3)))
        var raise = world.request(WriteWorld.scale(from: 3, to: 6))
        (raise.requester, raise.agent) = (other, nil)
        if other != nil { world.record(raise) }
        let leased = WriteWorld.web(replicas: 6, ["metadata": ["annotations": ["interlock.dev/lease": "1h"]]])
        world.record(world.request(ObjectWrite(from: WriteWorld.web(replicas: 6), to: leased)))
        #expect(world.list.leases.map(\.ending.patch) == [["replicas": 4]])
    }

    @Test("a halt shows the cost of the replicas that it would end, also just after a change of size")
    func cost() throws {
        let world = try world([("one", 1, 3), ("two", 3, 6)])
        func cost(of users: [String], size: Int? = nil, measured gpus: Int = 0) throws -> Money? {
            var (item, rate, ledger) = (
                try #require(work(of: users, in: world).first), RunningCost(), SpendLedgerStatus()
            )
            (rate.namespace, rate.workload) = (item.lease.namespace, "Deployment.apps/web")
            (rate.gpus, rate.hourly) = (gpus, Money(Int64(gpus * 2)))
            (ledger.running, ledger.through) = ([rate], world.now)
            let container: JSONValue = ["resources": ["limits": ["nvidia.com/gpu": 1]]]
            item.price(size.map { WriteWorld.web(replicas: $0, container: container) }, by: ledger)
            return item.lease.hourly
        }
        #expect(try [cost(of: []), cost(of: ["one"]), cost(of: ["two"])] == [Money(50), Money(20), Money(30)])
        #expect(try cost(of: [], size: 6, measured: 3) == Money(50))
        #expect(try cost(of: [], size: 6, measured: 6) == Money(10))
        #expect(try cost(of: [], size: 3, measured: 6) == Money(4))
    }
}
