import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("What a halt can end")
struct AgentWorkTests {
    @Test("work that a policy may or may not match is listed, and not ended")
    func doubtful() throws {
        var lease = WorkloadLease()
        (lease.user, lease.agent) = ("bot", "bot")
        func canEnd(_ match: JSONValue) throws -> Bool? {
            AgentWork(lease).matched(by: try PolicyMatch(json: match), namespaceLabels: nil)?.canEnd
        }
        #expect(try canEnd([:]) == true && canEnd(["users": ["bot"]]) == true)
        #expect(
            try canEnd(["groups": ["interns"]]) == false && canEnd(["agents": ["riskClasses": ["Autonomous"]]]) == false
        )
        #expect(try canEnd(["users": ["other"]]) == nil)
    }

    @Test("replicas that an agent has only restored stay with their owner")
    func restored() throws {
        var world = try WriteWorld()
        for (old, new) in [(3, 0), (0, 1), (1, 3)] {
            world.record(world.request(WriteWorld.scale(from: old, to: new, gpus: 1)))
        }
        #expect(AgentWork.all(in: world.list, currency: nil).isEmpty)
        world.record(world.request(WriteWorld.scale(from: 3, to: 4, gpus: 1)))
        #expect(AgentWork.all(in: world.list, currency: nil).map(\.lease.ending.patch) == [["replicas": 3]])
    }

    @Test("the owner's later size replaces the one from before the agent's scale-down")
    func lowered() throws {
        var world = try WriteWorld()
        for (old, new) in [(4, 2), (1, 4)] {
            world.record(world.request(WriteWorld.scale(from: old, to: new, gpus: 1)))
        }
        #expect(AgentWork.all(in: world.list, currency: nil).map(\.lease.ending.patch) == [["replicas": 1]])
    }

    @Test("a creation that is admitted twice has one lease")
    func repeated() throws {
        var world = try WriteWorld()
        var request = world.request(
            ObjectWrite(from: nil, to: WriteWorld.web(["metadata": ["annotations": ["interlock.dev/lease": "1h"]]])))
        request.changes[0].state.newUID = "u"
        for _ in 1...2 { world.record(request) }
        #expect(world.list.leases.count == 1)
    }

    @Test("a reading between the verdict on a rollback and its write does not turn it into a person's change")
    func readBeforeRollback() throws {
        var (world, cluster) = (try WriteWorld(), LeaseWorld(.deployment))
        func web(_ replicas: Int) -> JSONValue {
            let metadata: JSONValue = ["resourceVersion": "1", "annotations": ["interlock.dev/lease": "1h"]]
            return WriteWorld.web(replicas: replicas, ["metadata": metadata])
        }
        world.record(world.request(ObjectWrite(from: nil, to: web(1))))
        (cluster.now, cluster.live, cluster.lease) = (world.now, web(1), try #require(world.list.leases.first))
        cluster.step()
        world.list.leases = [cluster.lease]
        var rollback = world.request(ObjectWrite(from: web(1), to: web(4)))
        (rollback.changes[0].direct, rollback.changes[0].state.isWrittenAtOnce) = (nil, true)
        world.record(rollback)
        cluster.lease = try #require(world.list.leases.first)
        // Under a grant, the end stops the whole workload, so the one replica is already work of the lease.
        (cluster.lease.ending.patch, cluster.lease.ending.isCreated) = (["replicas": 0], true)
        cluster.step()
        // The rollback returns the field to its earlier manager.
        cluster.write(["replicas": 4], as: "kubectl-scale")
        cluster.live["metadata"]?["resourceVersion"] = "2"
        cluster.step()
        #expect(cluster.lease.endedAt == nil, "\(cluster.lease.message ?? "")")
        cluster.write(["replicas": 5], as: "kubectl-scale")
        cluster.step()
        #expect(cluster.lease.isForeign == true)
    }

    @Test("a task does not start a Job that a person has ended beforehand")
    func unstarted() {
        var world = PodWorld()
        var job = PodWorld.change(WorkloadID(.job, "train"), from: nil, to: PodWorld.job(gpus: 1, seconds: 60))
        job.operation = .run
        let request = WorkloadWorld.request([job], task: "one")
        #expect(world.request(job) == .allow)
        #expect(Gate.objection(to: request, for: .change(past: []), in: world.context) == nil)
        world.list.revoke(["shop/Job.batch/train/\(world.list.entries.first?.agent ?? "")"], in: "shop", at: world.now)
        #expect(
            Gate.objection(to: request, for: .change(past: []), in: world.context)?.message.contains("was ended")
                == true)
    }

    @Test("a scale-down that is never stored leaves the added replicas to a halt")
    func lostWrite() throws {
        var world = try WriteWorld()
        world.record(world.request(WriteWorld.scale(from: 2, to: 3, gpus: 1)))
        let (request, context) = (world.request(WriteWorld.scale(from: 3, to: 2, gpus: 1)), world.context)
        let hold = world.list.admit(request, isApproved: false, jobs: [:], in: context)
        world.list.release(hold, at: world.now)
        #expect(AgentWork.all(in: world.list, currency: nil).map(\.canEnd) == [true])
    }

    @Test("a halt says so if larger pods remain after the added replicas", arguments: [1, 2])
    func largerPods(gpus: Int) throws {
        var world = try WriteWorld()
        func web(_ replicas: Int, _ gpus: Int) -> JSONValue {
            WriteWorld.web(replicas: replicas, container: ["resources": ["limits": ["nvidia.com/gpu": gpus.json]]])
        }
        world.record(world.request(ObjectWrite(from: web(1, 1), to: web(2, gpus))))
        world.record(world.request(WriteWorld.scale(from: 2, to: 3, gpus: gpus)))
        #expect(AgentWork.all(in: world.list, currency: nil).map(\.hasLargerPods) == [gpus > 1])
        world.record(world.request(WriteWorld.scale(from: 3, to: 1, gpus: gpus)))
        #expect(AgentWork.all(in: world.list, currency: nil).map(\.canEnd) == (gpus > 1 ? [false] : []))
    }

    @Test("an increase after the owner has lowered the workload ends at the owner's size")
    func raisedAgain() throws {
        var world = try WriteWorld()
        for (old, new) in [(4, 6), (1, 4)] {
            world.record(world.request(WriteWorld.scale(from: old, to: new, gpus: 1)))
        }
        #expect(AgentWork.all(in: world.list, currency: nil).map(\.lease.ending.patch) == [["replicas": 1]])
    }

    @Test("the agent's own workload can still be ended after the lease of its autoscaler was taken over")
    func foreignAutoscaler() {
        var (entry, lease) = (CountedWorkload(), WorkloadLease())
        (lease.kind, lease.name, lease.isForeign) = (.horizontalPodAutoscaler, "auto", true)
        (entry.kind, entry.agent, entry.scaler) = (.statefulSet, "bot", WorkloadScaler())
        entry.ending = WorkloadEnding(stopping: .statefulSet)
        entry.scaler?.kind = lease.kind.name
        entry.scaler?.name = lease.name
        var list = WorkloadList([entry])
        list.forgetEnding(of: lease)
        #expect(AgentWork.all(in: list, currency: nil).map(\.canEnd) == [true])
    }

    @Test(
        "a workload that a halt has already ended revokes its grant, unless that was approved since",
        arguments: [10, -10])
    func revokedGrant(seconds: Int) {
        var (grant, lease) = (GrantStatus(), WorkloadLease())
        (grant.terms, grant.until) = (
            Grant(lasting: .hours(1), gpus: 4, budget: Money(300)), Fixture.now + .seconds(3_600)
        )
        (lease.isRevoked, lease.endedAt) = (true, Fixture.now + .seconds(seconds))
        var meter = GrantMeter(unmeasured: grant)
        meter.decide(isRevoked: false, by: nil, leases: [lease], at: Fixture.now + .seconds(20))
        #expect(meter.status.endReason == (seconds > 0 ? .revoked : nil))
    }

    @Test("an agent cannot make a leased pod the owner of a volume", arguments: ["leased", "other"])
    func ownedVolume(owner: String) throws {
        let world = try WriteWorld()
        var (lease, commitments) = (WorkloadLease(), world.context.commitments)
        let reference: JSONValue = ["apiVersion": "v1", "kind": "Pod", "name": "train", "uid": owner.json]
        let claim = WriteWorld.object("PersistentVolumeClaim", ["spec": ["accessModes": ["ReadWriteOnce"]]])
        let request = world.request(
            ObjectWrite(from: claim, to: claim.merging(patch: ["metadata": ["ownerReferences": [reference]]])))
        (lease.namespace, lease.kind, lease.uid) = (request.namespace, .pod, "leased")
        commitments.leases = [lease]
        let reason = GateInput(request, in: world.context.with(commitments)).lostEnd(through: request.changes[0])
        #expect((reason?.contains("would delete this volume") == true) == (owner == "leased"))
    }

    @Test("the takeover of a workload whose pods do not run yet names its admitted cost")
    func estimatedTakeover() throws {
        var world = try WriteWorld()
        let web = WriteWorld.web(replicas: 2, container: ["resources": ["limits": ["nvidia.com/gpu": 1]]])
        world.record(world.request(ObjectWrite(from: nil, to: web)))
        let lease = WorkloadLease(try #require(world.list.entries.first))
        var reading = LeaseReading(
            live: web.merging(patch: ["metadata": ["annotations": ["interlock.dev/keep": "true"]]]))
        reading.costs = LeaseCosts(of: [lease], in: lease.namespace, Snapshot(world.context))
        let kept = LeaseStep(lease, reading, term: nil, at: world.now).lease
        #expect(kept.isForeign == true && kept.hourly == Money(20))
    }
}
