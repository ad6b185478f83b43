import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@testable import Gate

@Suite("Pods on autoscaled nodes")
struct SharedNodeTests {
    private static let fleet: JSONObject = ["nodeSelector": ["fleet": "lab"]]
    private static let withoutGPU: JSONValue = ["nodeSelector": ["fleet": "lab"], "containers": [["name": "main"]]]

    /// A node of 4 GPUs costs 48 per hour, and stays empty for at most five minutes.
    private static func world(_ patch: JSONValue = [:]) -> PodWorld {
        var world = PodWorld()
        let type: JSONValue = ["key": "node.kubernetes.io/instance-type", "operator": "In", "values": ["big"]]
        let spec: JSONValue = [
            "disruption": ["consolidateAfter": "3m"],
            "template": ["metadata": ["labels": ["fleet": "lab"]], "spec": ["requirements": [type]]],
        ]
        world.workloads.set(nodePool: ["metadata": ["name": "lab"], "spec": spec.merging(patch: patch)], named: "lab")
        world.ledger.countsNodes = true
        return world
    }

    private static func launch(in world: inout PodWorld) {
        world.addNode("auto", "big", gpus: 4, labels: ["karpenter.sh/nodepool": "lab", "fleet": "lab"])
    }

    @Test(
        "whichever pods come and go, they pay the whole node once",
        arguments: (0..<20).map { _ in SeededGenerator().seed })
    func countedOnce(seed: UInt64) {
        var (world, random) = (Self.world(), SeededGenerator(seed: seed))
        Self.launch(in: &world)
        var (running, emptyMinutes, paidMinutes): ([ObjectKey], Int, Int64) = ([], 5, 0)
        for minute in 0..<60 {
            if running.count < 4, Int.random(in: 0..<4, using: &random) == 0 {
                let key = ObjectKey(namespace: Bool.random(using: &random) ? "shop" : "lab", name: "pod-\(minute)")
                var pod = PodRecord(
                    uid: key.name, owner: nil,
                    template: PodTemplate(pod: Bool.random(using: &random) ? PodWorld.pod(gpus: 1) : Self.withoutGPU))
                (pod.node, pod.from) = ("auto", world.now)
                world.workloads.set(pod, for: key, at: world.now)
                running.append(key)
            } else if !running.isEmpty, Bool.random(using: &random) {
                world.workloads.delete(pod: running.removeFirst(), at: world.now)
            }
            emptyMinutes = running.isEmpty ? emptyMinutes + 1 : 0
            if emptyMinutes <= 5 { paidMinutes += 1 }
            world.count(after: 60)
        }
        #expect(abs(world.spent().money.millionths - paidMinutes * 800_000) < 10)
    }

    @Test("a pod without a GPU pays for its node, even if the node is read later")
    func lateNode() {
        var world = Self.world()
        var pod = PodRecord(uid: "prep", owner: nil, template: PodTemplate(pod: Self.withoutGPU))
        (pod.node, pod.from) = ("auto", world.now)
        _ = world.workloads.set(
            withoutDevices: pod, for: ObjectKey(namespace: "shop", name: "prep"), at: world.now, lastSeen: nil)
        Self.launch(in: &world)
        world.count(after: 3_600)
        #expect(world.spent().money == Money(48))
    }

    @Test(
        "in the month of the upgrade, and on a static node, only its GPUs are a pod's measured spend",
        arguments: [false, true])
    func onlyGPUs(isStatic: Bool) {
        var world = Self.world(isStatic ? ["replicas": 1] : [:])
        world.ledger.countsNodes = isStatic
        Self.launch(in: &world)
        world.run("one", PodWorld.pod(gpus: 1), on: "auto")
        world.count(after: 3_600)
        #expect(world.spent { $0.isAssumed != true }.money == Money(12))
        #expect(world.spent().money == Money(isStatic ? 12 : 48))
    }

    @Test("the rest of a node is only assumed for the time in which other pods were not watched")
    func unwatched() {
        var world = Self.world()
        Self.launch(in: &world)
        world.run("one", PodWorld.pod(gpus: 1), on: "auto")
        world.workloads.podsWatchedSince = world.now + .seconds(1_800)
        world.count(after: 3_600)
        #expect(world.spent { $0.isAssumed == true }.money == Money(18) && world.spent().money == Money(48))
    }

    enum Launch: CaseIterable {
        case deletedDuringBoot, neverScheduled, usedByAnother, otherFleet, foreignJob, withoutGPU, foundOldNode, restart
    }

    @Test("a grant assumes the cost of a node that its pod launched and never ran on", arguments: Launch.allCases)
    func unusedNode(launch: Launch) {
        var (world, grant) = (Self.world(), GrantStatus())
        (grant.through, grant.countsNodes, grant.objects) = (world.now, true, ["uid": "Job/train"])
        world.workloads.podsWatchedSince = world.now
        func pass(minutes: Int) {
            for _ in 0..<minutes {
                world.now = world.now + .seconds(60)
                grant = GrantMeter(grant, in: "shop", leases: [], Snapshot(world.context)).status
                world.workloads.forget(endedBefore: world.now + .seconds(-60))
            }
        }
        let pod = PodWorld.pod(gpus: 1, launch == .otherFleet ? ["nodeSelector": ["fleet": "shop"]] : Self.fleet)
        let job = WorkloadID(.job, launch == .foreignJob ? "other" : "train")
        if launch == .withoutGPU {
            var record = PodRecord(uid: "one", owner: job, template: PodTemplate(pod: Self.withoutGPU))
            record.waitsSince = world.now
            _ = world.workloads.set(
                withoutDevices: record, for: ObjectKey(namespace: "shop", name: "one"), at: world.now, lastSeen: nil)
        } else {
            world.run("one", pod, on: nil, owner: job)
        }
        if launch == .foundOldNode {
            world.addNode("old", "big", gpus: 4, createdAt: world.now + .seconds(-600))
            world.run("one", pod, on: "old", owner: job)
        } else if launch != .neverScheduled {
            world.delete(pod: "one")
        }
        pass(minutes: 3)
        world.addNode(
            "auto", "big", gpus: 4, labels: ["karpenter.sh/nodepool": "lab", "fleet": "lab"], createdAt: world.now)
        if launch == .usedByAnother { world.run("two", pod, on: "auto") }
        pass(minutes: 5)
        if launch == .restart {
            world.restart()
            world.workloads.podsWatchedSince = world.now
        }
        world.workloads.set(nil, named: "auto", at: world.now)
        pass(minutes: 3)
        let expected = Money([.usedByAnother, .otherFleet, .foreignJob].contains(launch) ? 0 : 4)
        // A restart rounds two parts to millionths.
        #expect(abs((grant.assumed - expected).millionths) <= (launch == .restart ? 1 : 0))
        #expect(grant.spent == .zero)
    }

    @Test(
        "a node that never loses its startup taint is assumed spend for as long as it exists",
        arguments: [false, true], [false, true])
    func unusableNode(isJobReplaced: Bool, restarts: Bool) {
        var (world, grant) = (Self.world(), GrantStatus())
        (grant.through, grant.countsNodes, grant.objects) = (world.now, true, ["uid": "Job/train"])
        let start = world.now
        func list() {
            world.workloads.podsWatchedSince = world.now
            world.run("one", PodWorld.pod(gpus: 1, Self.fleet), on: nil, owner: WorkloadID(.job, "train"))
            world.addNode(
                "auto", "big", gpus: 4, labels: ["karpenter.sh/nodepool": "lab", "fleet": "lab"], createdAt: start,
                taints: [["key": "example.com/driver", "effect": "NoSchedule"]])
        }
        func pass(_ seconds: Int) -> GrantMeter {
            world.now = world.now + .seconds(seconds)
            let meter = GrantMeter(grant, in: "shop", leases: [], Snapshot(world.context))
            grant = meter.status
            return meter
        }
        list()
        _ = pass(605)
        if isJobReplaced {
            world.delete(pod: "one")
            world.run("two", PodWorld.pod(gpus: 1, Self.fleet), on: nil, owner: WorkloadID(.job, "train"))
        }
        _ = pass(1_200)
        if restarts {
            world.workloads = Self.world().workloads
            list()
        }
        var meter = pass(1_800)
        #expect(grant.assumed.text == "48.00" && grant.spent == .zero)
        meter.decide(isRevoked: true, by: "alice", leases: [], at: world.now)
        #expect(meter.status.report?.contains("per hour: auto") == true)
    }

    /// A grant with the Job `train`, whose empty nodes stay for an hour.
    private struct Granted {
        var world = SharedNodeTests.world(["disruption": ["consolidateAfter": "58m"]])
        var grant = GrantStatus()
        var lease = WorkloadLease()
        let start: Timestamp

        init() {
            start = world.now
            (grant.through, grant.countsNodes, grant.objects) = (start, true, ["uid": "Job/train"])
            (lease.namespace, lease.name, lease.from) = ("shop", "train", start)
            world.workloads.podsWatchedSince = start
            run(on: nil)
        }

        mutating func run(_ job: String = "train", on node: String?) {
            world.run(job, PodWorld.pod(gpus: 4, fleet), on: node, owner: WorkloadID(.job, job))
        }

        mutating func addNode(_ name: String = "auto", at time: Timestamp) {
            world.addNode(
                name, "big", gpus: 4, labels: ["karpenter.sh/nodepool": "lab", "fleet": "lab"], createdAt: time)
        }

        mutating func pass(_ seconds: Int, isRevoked: Bool = false) {
            world.now = world.now + .seconds(seconds)
            var meter = GrantMeter(grant, in: "shop", leases: [lease], Snapshot(world.context))
            if isRevoked { meter.decide(isRevoked: true, by: "alice", leases: [], at: world.now) }
            grant = meter.status
        }

        mutating func restart() {
            world.workloads = SharedNodeTests.world(["disruption": ["consolidateAfter": "58m"]]).workloads
            world.workloads.podsWatchedSince = world.now
            addNode(at: start)
            for _ in 0..<2 { pass(0) }
        }

        /// Each restart can assume the seconds that were not stored.
        func hasPaid(minutes: Int64) -> Bool {
            (-10...200_000).contains((grant.spent + grant.assumed).millionths - minutes * 800_000)
        }
    }

    @Test(
        "a revocation under a new leader reports the workload that stays, or that this is unknown",
        arguments: [true, false])
    func revokedBeforePodsAreRead(arePodsRead: Bool) {
        var lab = Granted()
        lab.grant.unleased = ["uid"]
        lab.addNode(at: lab.start)
        lab.run(on: "auto")
        func report(after seconds: Int) -> String? {
            lab.world.now = lab.world.now + .seconds(seconds)
            var meter = GrantMeter(lab.grant, in: "shop", leases: [], Snapshot(lab.world.context))
            meter.decide(isRevoked: true, by: "alice", leases: [], at: lab.world.now)
            lab.grant = meter.status
            return lab.grant.report
        }
        lab.world.workloads.podsWatchedSince = nil
        #expect(report(after: 60) == nil)
        #expect(!lab.grant.isRunning(at: lab.world.now))
        if arePodsRead { lab.world.workloads.podsWatchedSince = lab.world.now }
        let text = report(after: arePodsRead ? 5 : 300) ?? ""
        #expect(text.contains(arePodsRead ? "Job train, which it does not end" : "could not read which nodes stay"))
    }

    @Test("restarts neither add to the cost of a starting or an empty node, nor lose it", arguments: [false, true])
    func restartBesideEmptyNode(wasUsed: Bool) {
        var lab = Granted()
        lab.addNode(at: lab.start)
        if wasUsed { lab.run(on: "auto") }
        lab.pass(60)
        if wasUsed { lab.world.delete(pod: "train") }
        for _ in 0..<2 {
            lab.pass(120)
            lab.restart()
        }
        lab.pass(120)
        lab.run(on: "auto")
        lab.pass(185)
        #expect(lab.hasPaid(minutes: 10) && lab.grant.emptyNodes.isEmpty, "\(lab.grant.json)")
    }

    @Test("an extension gets back the time that the end had assumed for an empty node", arguments: [false, true])
    func extensionBesideEmptyNode(wasUsed: Bool) {
        var lab = Granted()
        lab.addNode(at: lab.start)
        if wasUsed { lab.run(on: "auto") }
        lab.pass(60)
        lab.world.delete(pod: "train")
        lab.pass(60, isRevoked: true)
        #expect(lab.hasPaid(minutes: wasUsed ? 61 : 60), "\(lab.grant.json)")
        lab.grant = GrantStatus(
            Grant(), admitting: PlanStatus(), for: WorkloadWorld.request([], task: "one"), after: lab.grant,
            at: lab.world.now)
        lab.lease.name = "next"
        lab.pass(1_085)
        #expect(lab.hasPaid(minutes: 20), "\(lab.grant.json)")
    }

    @Test("a node that loses its pods during a restart is still counted")
    func vacatedDuringRestart() {
        var lab = Granted()
        lab.addNode(at: lab.start)
        lab.run(on: "auto")
        lab.pass(60)
        lab.restart()
        lab.pass(60, isRevoked: true)
        #expect(lab.hasPaid(minutes: 61), "\(lab.grant.json)")
    }

    @Test("after a restart, the report still warns of a node that came for a deleted pod")
    func bootDuringRestart() {
        var lab = Granted()
        lab.world.delete(pod: "train")
        lab.pass(60)
        lab.restart()
        lab.pass(3_600, isRevoked: true)
        #expect(lab.grant.report?.contains("still booting") == true)
    }

    @Test("a later grant does not pay for the node of an earlier Job with the same name")
    func reusedName() {
        var lab = Granted()
        lab.addNode(at: lab.start)
        lab.grant.from = lab.start + .seconds(30)
        lab.pass(60, isRevoked: true)
        #expect(lab.grant.assumed == .zero)
    }

    @Test("each unused node belongs to one of the pods that waited", arguments: [1, 2])
    func foreignNode(count: Int) {
        var lab = Granted()
        lab.world.delete(pod: "train")
        lab.pass(60)
        lab.run("other", on: nil)
        for number in 1...count { lab.addNode("auto-\(number)", at: lab.world.now) }
        lab.pass(60, isRevoked: true)
        #expect(lab.grant.emptyNodes.map(\.name) == (count == 1 ? [] : ["auto-2"]))
        #expect(lab.grant.report?.contains("still booting") == true)
    }

    private static func hourly(of pod: JSONValue, replicas: Int = 1, flavors: [JSONValue] = [], in world: PodWorld)
        -> Money?
    {
        var world = world
        var change = PodWorld.change(
            WorkloadID(PodWorld.deployment, "web"), from: nil,
            to: ["replicas": replicas.json, "template": ["spec": pod]])
        change.state.flavors = flavors
        return Gate.assess(WorkloadWorld.request([change], task: "one"), in: world.context).plan.cost?.hourlyDelta
    }

    @Test("an estimate counts the whole nodes that the pods can launch")
    func estimates() {
        let pod = PodWorld.pod(gpus: 1, Self.fleet)
        let apart: JSONValue = [
            "podAntiAffinity": [
                "requiredDuringSchedulingIgnoredDuringExecution": [["topologyKey": "kubernetes.io/hostname"]]
            ]
        ]
        #expect(Self.hourly(of: pod, replicas: 5, in: Self.world()) == Money(96))
        #expect(Self.hourly(of: pod.merging(patch: ["affinity": apart]), replicas: 5, in: Self.world()) == Money(240))
        #expect(Self.hourly(of: Self.withoutGPU, in: Self.world()) == Money(48))
        #expect(Self.hourly(of: Self.withoutGPU, in: Self.world(["template": ["spec": ["requirements": []]]])) == nil)
    }

    @Test("queued pods are priced on the nodes that their flavor opens to them")
    func flavor() {
        let world = Self.world(["template": ["spec": ["taints": [["key": "dedicated", "effect": "NoSchedule"]]]]])
        let flavor: JSONValue = [
            "nodeLabels": ["fleet": "lab"], "tolerations": [["key": "dedicated", "operator": "Exists"]],
        ]
        #expect(Self.hourly(of: PodWorld.pod(gpus: 1, [:]), flavors: [flavor], in: world) == Money(48))
        #expect(Self.hourly(of: PodWorld.pod(gpus: 1, [:]), in: world) != Money(48))
    }
}
