import InterlockAPI
import KubeCore
import Testing

@testable import Gate

@Suite("Snapshots")
struct SnapshotTests {
    private static let chat = WorkloadID(PodWorld.deployment, "chat")

    private static func scale(to replicas: Int) -> ChangeRequest {
        WorkloadWorld.request(
            [PodWorld.change(chat, from: PodWorld.replicas(2, gpus: 1), to: PodWorld.replicas(replicas, gpus: 1))],
            task: "one")
    }

    @Test("an evaluation is used again only while the request, the policies and every total are the same")
    func reuse() throws {
        var world = PodWorld()
        let context = world.context
        let first = try Snapshot(context).evaluate(Self.scale(to: 3))
        func isReused(in other: GateContext, to replicas: Int = 3) throws -> Bool {
            try Snapshot(other).evaluate(Self.scale(to: replicas), reusing: first) === first
        }
        #expect(try isReused(in: context.with(context.commitments)))
        #expect(try !isReused(in: context, to: 4))
        #expect(try !isReused(in: context.with(PolicySet([]))))
        #expect(try !isReused(in: Snapshot(context).with(SpendBook.empty).context))
        let changes: [(inout Commitments) -> Void] = [
            { $0[ObjectKey(namespace: "shop", name: "own")] = nil }, { $0.existing = .empty },
            { $0.machines = .unknown },
            { $0.workloads = [CountedWorkload()] }, { $0.leases = [WorkloadLease()] },
            { $0.increases = [RecentIncrease()] }, { $0.grantPeriods = [GrantPeriod()] },
            { $0.runningGrants[ObjectKey(name: "t")] = GrantStatus() },
            { $0.operations = [RecentOperation()] }, { $0.namespaceLabels["shop"] = ["a": "b"] },
            { $0.grants = [GrantReserve(namespace: "shop", task: "t", agent: "a", until: Fixture.now)] },
        ]
        for (index, change) in changes.enumerated() {
            var commitments = context.commitments
            change(&commitments)
            #expect(try !isReused(in: context.with(commitments)), "change \(index)")
        }
    }

    @Test("an unread kind of owner blocks increases only once pods name it, and never a decrease")
    func owners() throws {
        var world = PodWorld()
        world.workloads.set([UnreadWorkloads(PodWorld.undefined, as: .owners, because: "its API is down")])
        _ = try Snapshot(world.context).evaluate(Self.scale(to: 3))
        world.run("a", PodWorld.pod(gpus: 1), on: "big", owner: WorkloadID(PodWorld.undefined, "model"))
        let snapshot = Snapshot(world.context)
        #expect(throws: NotReady.self) { try snapshot.evaluate(Self.scale(to: 3)) }
        #expect(Gate.assess(try snapshot.evaluate(Self.scale(to: 1))).verdict.decision == .allow)
    }

    @Test("a grant assumes nothing for a pod that started just before a restart, and is still running")
    func grantAfterRestart() {
        var world = PodWorld()
        var (grant, lease) = (GrantStatus(), WorkloadLease())
        (grant.through, lease.kind, lease.name) = (world.now, .pod, "a")
        let bound = world.now + .seconds(10)
        for seconds in [12, 3_603] {
            world.now = world.now + .seconds(seconds)
            world.restart()
            world.workloads.podsWatchedSince = world.now
            world.run("a", PodWorld.pod(gpus: 1), on: "big", from: bound)
            grant = GrantMeter(grant, in: "shop", leases: [lease], Snapshot(world.context)).status
        }
        #expect(grant.spent == Money(12) && grant.assumed == .zero)
    }

    @Test("a restart just after the end of a pod loses none of its cost")
    func podEndsBeforeRestart() {
        var world = PodWorld()
        var (grant, lease) = (GrantStatus(), WorkloadLease())
        (grant.through, lease.kind, lease.name) = (world.now, .pod, "a")
        world.workloads.podsWatchedSince = world.now
        world.run("a", PodWorld.pod(gpus: 1), on: "big", from: world.now)
        world.now = world.now + .seconds(3_600)
        _ = world.workloads.delete(pod: ObjectKey(namespace: "shop", name: "a"), at: world.now, lastSeen: nil)
        grant = GrantMeter(grant, in: "shop", leases: [lease], Snapshot(world.context)).status
        world.now = world.now + .seconds(2)
        world.restart()
        world.workloads.podsWatchedSince = world.now
        grant = GrantMeter(grant, in: "shop", leases: [lease], Snapshot(world.context)).status
        #expect(grant.spent + grant.assumed == Money(12))
    }

    @Test("a ledger waits five minutes for unread pods, and then assumes that their last cost goes on")
    func patience() throws {
        var world = PodWorld()
        world.run("a", PodWorld.pod(gpus: 1), on: "big")
        world.count(after: 60)
        var unread = UnreadWorkloads(.pod, as: .pods, because: "forbidden")
        unread.since = world.now
        world.workloads.set([unread])
        let snapshot = Snapshot(world.context)
        func usage(after seconds: Int) throws -> [NodeCostInterval] {
            try snapshot.at(world.now + .seconds(seconds)).podUsage(
                for: world.ledger, of: world.policy, since: world.now
            ).usage.flatMap(\.nodes)
        }
        #expect(throws: NotReady.self) { try usage(after: 299) }
        let assumed = try usage(after: 300)
        #expect(assumed.map(\.hourly) == [Money(12)] && assumed.map(\.isAssumed) == [true])
    }
}
