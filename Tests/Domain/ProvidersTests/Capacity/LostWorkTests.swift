import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate
@testable import Providers

@Suite("The work that a drain stops")
struct LostWorkTests {
    private static let now = Timestamp(seconds: 1_000_000)

    private static func pod(
        _ name: String, of owner: (kind: String, name: String)? = nil, hours: Int = 1, gpus: Int = 8,
        labels: JSONValue = [:], namespace: String = "ml"
    ) -> JSONValue {
        let owners: [JSONValue] = [owner].compactMap(\.self).map {
            ["kind": $0.kind.json, "name": $0.name.json, "uid": $0.name.json, "controller": true]
        }
        return [
            "metadata": [
                "name": name.json, "namespace": namespace.json, "labels": labels, "ownerReferences": .array(owners),
            ],
            "spec": ["containers": [["resources": ["limits": ["nvidia.com/gpu": gpus.json]]]]],
            "status": ["phase": "Running", "startTime": .string((now + .seconds(-3_600 * hours)).description)],
        ]
    }

    /// A pool whose nodes have these pods.
    private struct Pool {
        var nodes: [String: [JSONValue]]
        var elsewhere: [JSONValue] = []
        var budgets: [JSONValue] = []
        var jobs: [JSONValue] = []
        var protected: Set<String> = []
        var created = Timestamp(seconds: 0)
        var terms = RemovalTerms()
        var spec = CapacityFixture.karpenter { $0.provider.karpenter?.sizing = .limits }.spec

        var machines: [Fleet.Machine] {
            nodes.keys.sorted().map { name in
                var machine = Fleet.Machine(
                    reference: ResourceReference(kind: .nodeClaim, key: ObjectKey(name: name)), uid: name, node: name,
                    created: created, isReady: true, state: .current)
                machine.isProtected = protected.contains(name)
                return machine
            }
        }

        var pods: [String: NodePods] {
            nodes.mapValues { NodePods.known($0.compactMap { NodePod($0, budgets: budgets, at: now) }) }
                .dated(by: jobs).completingGroups(with: elsewhere.compactMap { NodePod($0, budgets: [], at: now) })
        }

        func sized(_ size: Int) -> GPUNodePoolSpec {
            var sized = spec
            sized.floor = 0
            sized.replicas = size
            return sized
        }

        func plan(to size: Int, isLease: Bool = false) -> PlannedEvictions? {
            var status = GPUNodePoolStatus()
            status.admit(sized(nodes.count), broughtBy: nil, at: created)
            return EvictionSurvey(from: sized(nodes.count), to: sized(size), isLease: isLease, of: status, at: now)?
                .evictions(among: machines, with: pods, at: now)
        }

        func departures(to size: Int, after earlier: [LeavingNode] = [], seconds: Int = 0) -> Departures {
            var terms = terms
            terms.namespace = "ml"
            terms.history.record(from: nodes.count, to: 0, at: now)
            return Departures(
                of: Fleet(machines: machines, removesSurplus: true), admitted: sized(size), terms: terms,
                isTemplateWritten: true, after: earlier, at: now + .seconds(seconds))
        }

        func leaving(to size: Int, after earlier: [LeavingNode] = [], seconds: Int = 0) -> [LeavingNode] {
            departures(to: size, after: earlier, seconds: seconds).leaving(with: pods)
        }
    }

    /// A Job of 960 GPU hours on four nodes, and Jobs of 320 on one node each.
    private static func gang(singles: Int) -> Pool {
        var pool = Pool(nodes: [:])
        for index in 0..<4 { pool.nodes["gang-\(index)"] = [pod("llm-\(index)", of: ("Job", "llm"), hours: 30)] }
        for index in 0..<singles {
            pool.nodes["one-\(index)"] = [pod("p\(index)", of: ("Job", "j\(index)"), hours: 40)]
        }
        return pool
    }

    @Test(
        "the plan and the removal take the nodes that lose the least work of whole jobs",
        arguments: [(1, 0, 8), (2, 0, 16), (4, 4, 32), (5, 4, 40)])
    func leastJobs(surplus: Int, ofGang: Int, gpus: Int) throws {
        let pool = Self.gang(singles: 4)
        let plan = try #require(pool.plan(to: 8 - surplus))
        #expect(plan.nodeNames.count { $0.hasPrefix("gang") } == ofGang && plan.gpus == gpus)
        #expect(pool.leaving(to: 8 - surplus).map(\.name) == plan.nodeNames)
    }

    @Test("a plan names the whole Job, including its pods outside the pool, and all of them get the notice")
    func wholeJob() throws {
        var pool = Self.gang(singles: 0)
        pool.elsewhere = [Self.pod("llm-4", of: ("Job", "llm")), Self.pod("other", of: ("Job", "other"))]
        let plan = try #require(pool.plan(to: 3))
        #expect(plan.work.map(\.title) == ["Job ml/llm"] && plan.work.first?.pods == 5 && plan.gpus == 40)
        #expect(pool.pods["gang-0"]?.affected.count == 5)
    }

    @Test("pods belong to their JobSet, LeaderWorkerSet group, Ray cluster or pod group, and replicas stop alone")
    func owners() {
        let lws: JSONValue = [
            "leaderworkerset.sigs.k8s.io/name": "vllm", "leaderworkerset.sigs.k8s.io/group-index": "1",
        ]
        let cases: [(JSONValue, String, Bool)] = [
            (Self.pod("p", of: ("Job", "a-0"), labels: ["jobset.sigs.k8s.io/jobset-name": "a"]), "JobSet a", true),
            (Self.pod("p", of: ("StatefulSet", "vllm-1"), labels: lws), "LeaderWorkerSet vllm[1]", true),
            (Self.pod("p", of: ("RayCluster", "ray"), labels: ["ray.io/cluster": "ray"]), "RayCluster ray", true),
            (Self.pod("p", labels: ["kueue.x-k8s.io/pod-group-name": "g"]), "PodGroup g", true),
            (Self.pod("p", of: ("Training", "t")), "Training t", true),
            (Self.pod("p", of: ("ReplicaSet", "web-5d"), labels: ["pod-template-hash": "5d"]), "Deployment web", false),
            (Self.pod("p", of: ("StatefulSet", "db")), "StatefulSet db", false), (Self.pod("p"), "Pod p", false),
        ]
        for (pod, title, isWhole) in cases {
            let owner = WorkOwner(of: PodView(pod))
            #expect("\(owner.kind) \(owner.name)" == title && owner.stopsAsWhole == isWhole)
        }
    }

    @Test("the members of groups are listed by their label, or else by their namespace")
    func queries() {
        func job(_ name: String) -> JSONValue {
            Self.pod(name, of: ("Job", name), labels: ["batch.kubernetes.io/job-name": name.json])
        }
        let pool = Pool(nodes: ["a": [job("x"), job("y"), Self.pod("t", of: ("Training", "t"), namespace: "other")]])
        #expect(
            GroupQuery.all(for: pool.pods.values).map(\.selector) == ["batch.kubernetes.io/job-name in (x,y)", nil])
    }

    @Test("a node is deleted only if its disruption budget allows the eviction of all its pods, beside other drains")
    func disruptionBudget() {
        func web(_ name: String) -> JSONValue { Self.pod(name, of: ("ReplicaSet", "web"), labels: ["app": "web"]) }
        var pool = Pool(nodes: ["a": [web("1")], "b": [web("2")], "c": [web("3"), web("4")]])
        pool.budgets = [RemovalWorld.disruptionBudget]
        let last = pool.departures(to: 0, after: pool.leaving(to: 0), seconds: 900)
        func objection(_ index: Int, beside: [NodePod] = []) -> Departures.Objection? {
            last.objection(toDeleting: pool.machines[index], with: pool.pods, beside: beside)
        }
        #expect(objection(0) == nil && objection(2) == .notDue)
        #expect(last.leaving(with: pool.pods).last?.heldBy?.contains("the node has 2 of its pods") == true)
        #expect(objection(1, beside: pool.pods["a"]?.pods ?? []) != nil)
        #expect(pool.plan(to: 0)?.obstacle?.contains("PodDisruptionBudget web") == true)
    }

    @Test("a node with the annotation do-not-disrupt is chosen last, and stays even if it is empty")
    func protectedNode() {
        var pool = Pool(nodes: ["a": [], "b": [Self.pod("p")]], protected: ["a"])
        #expect(pool.leaving(to: 1).map(\.name) == ["b"])
        pool.nodes["b"] = nil
        let held = pool.leaving(to: 0, after: pool.leaving(to: 0), seconds: 900)
        #expect(held.map(\.drainAt) == [nil] && held.first?.heldBy?.contains("do-not-disrupt") == true)
    }

    @Test(
        "only the lease's own work gets its short notice",
        arguments: [("ml", 0, 18), ("other", 0, 900), ("ml", 60, 900)])
    func leaseNotice(namespace: String, hoursOfJob: Int, notice: Int) {
        var pool = Pool(nodes: ["a": [Self.pod("p", of: ("Job", "j"), hours: 0, namespace: namespace)]])
        pool.elsewhere = [Self.pod("q", of: ("Job", "j"), hours: hoursOfJob, namespace: namespace)]
        pool.created = Self.now + .seconds(-100)
        pool.terms.foreseen = ForeseenEnd(
            at: Self.now + .seconds(18), size: 0, leasedSince: Self.now + .seconds(-162), notice: .seconds(18),
            cause: DrainCause("the lease ends", remedy: "extend it"))
        #expect(pool.leaving(to: 1).map(\.drainAt) == [Self.now + .seconds(notice)])
    }

    @Test("a notice goes on between the expiry of a lease and the record of its end", arguments: [false, true])
    func expiredLease(isOwn: Bool) throws {
        var spec = CapacityFixture.karpenter { ($0.floor, $0.replicas) = (0, isOwn ? 1 : 0) }.spec
        spec.lease = isOwn ? .minutes(10) : nil
        var status = GPUNodePoolStatus()
        status.admittedBy = AdmittedBy()
        status.admittedBy?.at = Self.now
        status.admit(spec, broughtBy: nil, at: Self.now)
        var lease = ActiveLease()
        (lease.replicas, lease.from, lease.until) = (1, Self.now, Self.now + .seconds(600))
        if !isOwn { status.take(lease, at: Self.now) }
        let announced = try #require(status.endOfLeases(at: Self.now + .seconds(599)))
        #expect(status.endOfLeases(at: Self.now + .seconds(600)) == announced)
    }

    @Test("a Job that is older than the lease stays, although it has moved to a new node and loses less")
    func movedJob() {
        var pool = Pool(nodes: [
            "a": [Self.pod("p", of: ("Job", "train"), hours: 0)], "b": [Self.pod("q", of: ("Job", "sweep"))],
        ])
        pool.jobs = [["metadata": ["uid": "train"], "status": ["startTime": (Self.now + .seconds(-200_000)).json]]]
        pool.created = Self.now + .seconds(-3_700)
        pool.terms.foreseen = ForeseenEnd(
            at: Self.now + .seconds(18), size: 1, leasedSince: Self.now + .seconds(-4_000), notice: .seconds(18),
            cause: DrainCause("the lease ends", remedy: "extend it"))
        #expect(pool.leaving(to: 2).map(\.name) == ["b"])
        pool.terms.foreseen?.size = 0
        #expect(pool.leaving(to: 2).first { $0.name == "a" }?.drainAt == Self.now + .seconds(900))
    }

    @Test("where the provider chooses, the plan of a lease shows the worst case; with Karpenter it stops nothing")
    func leasePlan() {
        var pool = Pool(nodes: ["a": [Self.pod("short")], "b": [Self.pod("long", hours: 60)]])
        pool.spec.provider.karpenter?.sizing = .fixed
        #expect(pool.plan(to: 3, isLease: true) == nil)
        pool.spec.provider.karpenter = nil
        pool.spec.provider.clusterAPI = ClusterAPIPool()
        let plan = pool.plan(to: 3, isLease: true)
        #expect(plan?.work.map(\.name) == ["long"] && plan?.isAfterLease == true && plan?.isChosenByProvider == true)
    }

    @Test("work that arrives during a notice starts it again, but only once")
    func arrivals() {
        var pool = Pool(nodes: ["a": [Self.pod("first")]])
        var leaving = pool.leaving(to: 0)
        for seconds in [600, 1_200] {
            pool.nodes["a"] = [Self.pod("at-\(seconds)")]
            leaving = pool.leaving(to: 0, after: leaving, seconds: seconds)
            #expect(leaving.map(\.drainAt) == [Self.now + .seconds(1_500)])
        }
    }

    @Test("a pending edit that makes the pool wait for its pods would keep every node")
    func pendingWait() throws {
        var pool = GPUNodePool(metadata: ObjectMeta(name: "p", namespace: "ml"), spec: GPUNodePoolSpec())
        pool.spec.provider.karpenter = KarpenterPool()
        pool.status.admitted = pool.spec
        pool.spec.removal = NodeRemoval()
        pool.spec.removal?.busyNodes = .wait
        #expect(KeepRequest(for: pool, among: [])?.size == .max)
    }

    @Test("pending requests pause only the nodes that they would keep, and only once")
    func pause() {
        var pool = Pool(nodes: ["a": [Self.pod("short")], "b": [Self.pod("long", hours: 60)]])
        pool.terms.request = KeepRequest("first", size: 1)
        let paused = pool.leaving(to: 0)
        #expect(paused.map(\.drainAt) == [Self.now + .seconds(900), Self.now + .seconds(1_800)])
        pool.terms.request = nil
        let denied = pool.leaving(to: 0, after: paused, seconds: 1_000)
        #expect(denied.last?.drainAt == Self.now + .seconds(900) && denied.last?.pausedBy == nil)
        pool.terms.request = KeepRequest("second", size: 1)
        #expect(pool.leaving(to: 0, after: denied, seconds: 1_700).last?.drainAt == Self.now + .seconds(1_800))
        // The request may have been approved while no controller ran.
        #expect(pool.leaving(to: 0, after: paused, seconds: 9_000).last?.drainAt == Self.now + .seconds(9_060))
    }
}
