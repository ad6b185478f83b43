import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("Pods in limits and budgets")
struct PodTotalTests {
    private typealias World = PodWorld
    private static let chat = WorkloadID(World.deployment, "chat")

    private static func scale(_ from: Int, _ to: Int, gpus: Int = 4, _ more: JSONObject = World.onBig) -> TargetChange {
        World.change(chat, from: World.replicas(from, gpus: gpus, more), to: World.replicas(to, gpus: gpus, more))
    }

    /// Runs a Deployment with one pod on each node.
    private static func deploy(
        _ replicas: Int, gpus: Int = 4, _ more: JSONObject = World.onBig, on nodes: [String], in world: inout World
    ) {
        let set = WorkloadID(World.replicaSet, "chat-1")
        world.set(chat, World.replicas(replicas, gpus: gpus, more))
        world.set(set, owner: chat)
        for (index, node) in nodes.enumerated() {
            world.run("chat-\(index)", World.pod(gpus: gpus, more), on: node, owner: set)
        }
    }

    @Test("a workload counts once with its pods, and its missing pods count by their estimate")
    func once() {
        var world = World()
        Self.deploy(3, on: ["big", "big"], in: &world)
        #expect(world.totals() == (12, Money(144)))
    }

    @Test("a pod that is seen before its ReplicaSet counts once", arguments: [("chat-7", 4), ("other-7", 8)])
    func lateReplicaSet(owner: String, gpus: Int) {
        var world = World()
        world.set(Self.chat, World.replicas(1, gpus: 4))
        world.run("early", World.pod(gpus: 4), on: "big", owner: WorkloadID(World.replicaSet, owner))
        #expect(world.totals().gpus == gpus)
    }

    @Test("the workers that a leader pod owns count, and leave no room for more", arguments: [nil, "big"])
    func ownedByPod(node: String?) {
        var world = World { $0.bounds?.maxGPUs = 36 }
        let (leaders, workers) = (WorkloadID(World.statefulSet, "llm"), WorkloadID(World.statefulSet, "llm-0"))
        world.set(leaders, World.replicas(1, gpus: 4))
        world.run("llm-0", World.pod(gpus: 4), on: node, owner: leaders)
        world.set(workers, World.replicas(7, gpus: 4), owner: WorkloadID(.pod, "llm-0"))
        for index in 1...3 { world.run("llm-0-\(index)", World.pod(gpus: 4), on: node, owner: workers) }
        #expect(world.totals().gpus == 32)
        let more = World.change(leaders, from: World.replicas(1, gpus: 4), to: World.replicas(3, gpus: 4))
        #expect(world.request(more) == .deny)
        #expect(world.request(Self.scale(0, 1)) == .allow)
    }

    @Test("pods count whatever owns them, unless the policy covers only pools")
    func anyOwner() {
        for (kinds, gpus) in [([TargetKind.job], 4), ([], 4 + 16), ([.gpuNodePool], 16)] {
            var world = World { $0.match.kinds = kinds }
            world.run("worker", World.pod(gpus: 4), on: "big", owner: WorkloadID(World.undefined, "m"))
            #expect(world.totals().gpus == gpus, "\(kinds)")
        }
    }

    @Test("a pod without a selector counts at the price of its node, until a change moves it")
    func cheapNode() {
        var world = World { spec in
            spec.budget = Budget()
            (spec.budget!.currency, spec.budget!.maxHourly) = ("USD", Money(5))
        }
        Self.deploy(1, gpus: 1, [:], on: ["small"], in: &world)
        #expect(world.totals() == (1, Money(1)))
        let moved = World.change(Self.chat, from: World.replicas(1, gpus: 1, [:]), to: World.replicas(1, gpus: 1))
        #expect(world.request(moved) == .deny)
    }

    @Test("the pods of an earlier revision count until they are gone")
    func stuckRollout() {
        var world = World()
        Self.deploy(1, gpus: 1, on: ["big"], in: &world)
        world.set(
            Self.chat, World.replicas(1, gpus: 1, ["nodeSelector": ["node.kubernetes.io/instance-type": "small"]]))
        #expect(world.totals() == (1, Money(12)))
    }

    @Test("pods on the nodes of a pool are paid by the pool alone")
    func onPool() {
        var world = World()
        Self.deploy(1, on: ["pooled"], in: &world)
        #expect(world.totals() == (0, .zero))
        world.count(after: 3_600)
        #expect(world.spent() == .zero)
    }

    @Test("the sums of workloads outlast a pool's change of size, but not one of its provider")
    func rememberedSums() {
        var commitments = Commitments(pools: World().pools)
        let (key, first) = (ObjectKey(namespace: "shop", name: "own"), commitments.index.revision)
        commitments[key]?.admitted?.replicas = 7
        commitments[key]?.machines = [MachineGroup(nodes: 9, like: Fixture.pool())]
        #expect(commitments.index.revision === first)
        commitments[key]?.admitted = Fixture.pool()
        #expect(commitments.index.revision !== first)
    }

    @Test("pods that use the same claim hold its devices once")
    func sharedClaim() {
        var world = World()
        let spec: JSONValue = ["resourceClaims": [["name": "gpu", "resourceClaimName": "one"]]]
        let claims: ClaimRequests = ["ResourceClaim one": [["exactly": ["deviceClassName": "gpu.nvidia.com"]]]]
        for name in ["a", "b"] {
            var pod = PodRecord(uid: name, owner: nil, template: PodTemplate(pod: spec, claims: claims))
            (pod.node, pod.from) = ("big", world.now)
            world.workloads.set(pod, for: ObjectKey(namespace: "shop", name: name), at: world.now)
        }
        #expect(world.totals() == (1, Money(12)))
    }

    @Test("the pods of others take room in a pool, and a workload's own pods do not")
    func room() {
        var world = World()
        let selector: JSONObject = ["nodeSelector": ["interlock.dev/pool": "own"]]
        Self.deploy(6, selector, on: ["pooled"], in: &world)
        world.run("other", World.pod(gpus: 4, selector), on: "pooled")
        let assessment = Gate.assess(WorkloadWorld.request([Self.scale(6, 8, selector)]), in: world.context)
        #expect(assessment.plan.changes.first?.effect?.contains("3 of 8 replicas fit") == true)
    }

    @Test("pods that select only hardware are not paid by the pool of another namespace before they run")
    func foreignPool() {
        func cost(of selector: JSONValue, poolIn namespace: String) -> Money? {
            var world = World()
            let governed = Fixture.pool { spec in
                (spec.provider, spec.instanceType, spec.gpusPerNode) = (PoolProvider(), "big", 4)
                spec.provider.nodePool = NodePoolReference(name: "x")
            }
            world.pools = [Fixture.committed("own", namespace: namespace, governed)]
            let requirement: JSONValue = [
                "key": "node.kubernetes.io/instance-type", "operator": "In", "values": ["big"],
            ]
            let template: JSONValue = ["metadata": ["labels": ["fleet": "x"]], "spec": ["requirements": [requirement]]]
            world.workloads.set(nodePool: ["metadata": ["name": "x"], "spec": ["template": template]], named: "x")
            world.workloads.set(nil, named: "big", at: world.now)
            let request = WorkloadWorld.request([Self.scale(1, 2, ["nodeSelector": selector])])
            return Gate.assess(request, in: world.context).plan.cost?.hourlyDelta
        }
        let type: JSONValue = ["node.kubernetes.io/instance-type": "big"]
        #expect(cost(of: type, poolIn: "shop") == nil)
        #expect(cost(of: ["fleet": "x"], poolIn: "platform") == nil)
        #expect(cost(of: type, poolIn: "platform") == Money(48))
    }

    @Test("suspending a CronJob frees nothing while its Job runs")
    func suspendedSchedule() {
        var world = World { $0.bounds?.maxGPUs = 4 }
        let (cron, job) = (WorkloadID(World.cronJob, "train"), WorkloadID(.job, "train-29000000"))
        let spec: JSONValue = [
            "schedule": "* * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": ["spec": World.job(gpus: 4)],
        ]
        let suspended = spec.merging(patch: ["suspend": true])
        world.set(cron, spec)
        world.set(job, World.job(gpus: 4), owner: cron)
        world.run("train-1-a", World.pod(gpus: 4), on: "big", owner: job)
        #expect(world.totals().gpus == 4)
        #expect(world.request(World.change(cron, from: spec, to: suspended), Self.scale(0, 1)) == .deny)
        world.set(cron, suspended)
        #expect(world.request(Self.scale(0, 1)) == .deny)
    }

    @Test("a nightly hour fits into a budget for an hour a night, and overlapping runs block no neighbor")
    func nightly() {
        var world = World { spec in
            spec.budget = Budget()
            (spec.budget!.currency, spec.budget!.maxMonthly) = ("USD", Money(48 * 40))
        }
        func cron(_ schedule: String, seconds: Int?) -> JSONValue {
            ["schedule": .string(schedule), "jobTemplate": ["spec": World.job(gpus: 4, seconds: seconds)]]
        }
        let (id, nightly) = (WorkloadID(World.cronJob, "train"), cron("0 2 * * *", seconds: 3_600))
        #expect(world.request(World.change(id, from: nil, to: cron("0 2,14 * * *", seconds: 3_600))) == .deny)
        #expect(world.request(World.change(id, from: nil, to: nightly)) == .allow)
        world.set(id, nightly)
        world.settle()
        #expect(world.request(World.change(id, from: nightly, to: cron("0 * * * *", seconds: 3_600))) == .deny)
        world.count(after: 3_600)
        #expect(world.spent() == .zero)

        var limited = World()
        limited.set(id, cron("0 2 * * *", seconds: nil))
        #expect(limited.request(Self.scale(0, 1)) == .allow)
    }

    @Test("a backlog commits at most its quota, and nothing if Interlock's admission check judges it later")
    func backlog() {
        var world = World()
        for index in 0..<12 {
            world.set(WorkloadID(.job, "j\(index)"), World.job(gpus: 2, isSuspended: true), queue: "main")
        }
        #expect(world.totals() == (24, Money(288)))
        world.setQuota(2)
        #expect(world.totals() == (2, Money(24)))
        world.setQuota(2, ["cohortName": "all"])
        #expect(world.totals().gpus == 24)
        world.setQuota(2, ["admissionChecksStrategy": ["admissionChecks": [["name": "nodes"]]]])
        #expect(world.totals() == (0, .zero))
        world.count(after: 3_600)
        #expect(world.spent() == .zero)
    }

    @Test("each queued Job takes its time from a budget, and resuming one takes all its GPUs")
    func queuedWork() {
        var world = World { spec in
            spec.bounds?.maxGPUs = 4
            spec.budget = Budget()
            (spec.budget!.currency, spec.budget!.maxDaily) = ("USD", Money(150))
        }
        world.setQuota(4)
        let waiting = World.job(gpus: 4, seconds: 3_600, isSuspended: true)
        let decisions = (0..<4).map { index in
            world.request(
                World.change(WorkloadID(.job, "j\(index)"), from: nil, to: waiting, queue: "main"), as: "t\(index)")
        }
        #expect(decisions == [.allow, .allow, .allow, .deny])

        world = World { $0.bounds?.maxGPUs = 3 }
        world.setQuota(0)
        let id = WorkloadID(.job, "j")
        world.set(id, waiting, queue: "main")
        #expect(
            world.request(World.change(id, from: waiting, to: World.job(gpus: 4, seconds: 3_600), queue: "main"))
                == .deny)
    }

    private static let checked: JSONObject = ["admissionChecksStrategy": ["admissionChecks": [["name": "nodes"]]]]

    @Test("a Job that the admission check starts counts once, for the agent that queued it")
    func checkedStart() {
        var world = World { $0.bounds?.maxGPUs = 4 }
        world.setQuota(8, Self.checked)
        let (id, waiting) = (WorkloadID(.job, "j"), World.job(gpus: 4, isSuspended: true))
        #expect(world.request(World.change(id, from: nil, to: waiting, queue: "main")) == .allow)
        world.set(id, waiting, queue: "main")
        world.settle()
        var start = WorkloadWorld.request(
            [World.change(id, from: waiting, to: World.job(gpus: 4), queue: "main")], task: "two")
        start.agent?.name = "kueue"
        let context = world.context
        #expect(Gate.assess(start, in: context).verdict.decision == .allow)
        world.list.admit(start, isApproved: false, jobs: [:], in: context)
        world.settle()
        #expect(world.totals().gpus == 4)
        #expect(world.list.entries.filter { $0.endedAt == nil }.map(\.agent) == ["devops"])
    }

    @Test("neither a checked nor a missing queue lifts the limits of an agent")
    func queueAsDetour() {
        let job = World.change(
            WorkloadID(.job, "j"), from: nil, to: World.job(gpus: 4, isSuspended: true), queue: "main")
        let edits: [(inout GuardPolicySpec) -> Void] = [
            { ($0.match.users, $0.bounds!.maxGPUs) = (["agent-user"], 3) }, { $0.bounds?.maxGPUsPerAgent = 3 },
        ]
        for edit in edits {
            var world = World(edit)
            world.setQuota(8, Self.checked)
            #expect(world.request(job) == .deny)
        }
        var (world, none) = (World { $0.bounds?.maxGPUs = 3 }, Queues())
        none.isKnown = true
        world.workloads.set(none)
        world.set(WorkloadID(.job, "of-a-person"), World.job(gpus: 4, isSuspended: true), queue: "main")
        #expect(world.totals().gpus == 0)
        #expect(world.request(job) == .deny)
    }

    @Test("a pool that does not bind its pods covers its GPUs once")
    func unboundPool() {
        var world = World()
        world.pools = [Fixture.committed("own", Fixture.pool { ($0.replicas, $0.gpusPerNode) = (1, 4) })]
        let node: JSONValue = [
            "metadata": [
                "name": "own-1",
                "labels": [
                    "interlock.dev/pool": "own", "interlock.dev/pool-namespace": "shop",
                    "node.kubernetes.io/instance-type": "big",
                ],
            ],
            "status": ["capacity": ["nvidia.com/gpu": 4]],
        ]
        world.workloads.set(ClusterNode(PackedJSON(node)), named: "own-1", at: world.now)
        Self.deploy(3, ["nodeSelector": ["interlock.dev/pool": "own"]], on: ["own-1"], in: &world)
        #expect(world.totals().gpus == 8)
    }

    @Test("an agent keeps paying for the pods that it orphans")
    func orphans() {
        var world = World { $0.bounds?.maxGPUsPerAgent = 4 }
        world.request(World.change(Self.chat, from: nil, to: World.replicas(1, gpus: 4)))
        Self.deploy(1, on: ["big"], in: &world)
        world.settle()
        let object: JSONValue = [
            "apiVersion": "apps/v1", "kind": "Deployment", "metadata": ["name": "chat", "namespace": "shop"],
            "spec": World.replicas(1, gpus: 4),
        ]
        let deletion = ObjectWrite(deleting: object, options: ["propagationPolicy": "Orphan"]).change(named: "write")
        let (request, context) = (WorkloadWorld.request([deletion]), world.context)
        #expect((Gate.assess(request, in: context).plan.cost?.hourlyDelta ?? .zero) == .zero)
        world.list.admit(request, isApproved: true, jobs: [:], in: context)
        world.workloads.set(nil, for: Self.chat, in: "shop")
        world.set(WorkloadID(World.replicaSet, "chat-1"))
        world.settle()
        let other = World.change(WorkloadID(World.deployment, "other"), from: nil, to: World.replicas(1, gpus: 1))
        #expect(world.request(other) == .deny)
    }

    @Test("an admitted change reserves its size until its workload shows it, and then counts once")
    func reservation() {
        var world = World { $0.bounds?.maxGPUs = 12 }
        Self.deploy(1, on: ["big"], in: &world)
        #expect(world.request(Self.scale(1, 3)) == .allow)
        world.settle()
        #expect(world.totals().gpus == 12)
        Self.deploy(3, on: ["big", "big", "big"], in: &world)
        #expect(world.totals().gpus == 12)
        world.settle()
        world.set(Self.chat, World.replicas(1, gpus: 4))
        world.delete(pod: "chat-1")
        #expect(world.totals().gpus == 8)
    }

    @Test("an agent cannot hide its pod in the room of another workload by naming that as the owner")
    func forgedOwner() {
        var world = World()
        Self.deploy(1, on: ["big"], in: &world)
        world.autoscale(Self.chat, to: 1...3)
        world.request(World.change(WorkloadID(.pod, "mine"), from: nil, to: World.pod(gpus: 4)))
        world.run("mine", World.pod(gpus: 4), on: "big", owner: WorkloadID(World.replicaSet, "chat-1"))
        world.settle()
        #expect(world.list.entries.map(\.isObserved) == [true])
        #expect(world.totals().gpus == 16)
    }

    @Test("nor can it hide a workload that it created without replicas, and scales up later")
    func forgedOwnerOfEmptyWorkload() {
        var world = World()
        Self.deploy(1, on: ["big"], in: &world)
        world.autoscale(Self.chat, to: 1...3)
        let mine = WorkloadID(World.statefulSet, "mine")
        world.set(mine, World.replicas(0, gpus: 4), owner: Self.chat)
        world.request(World.change(mine, from: World.replicas(0, gpus: 4), to: World.replicas(1, gpus: 4)))
        world.set(mine, World.replicas(1, gpus: 4), owner: Self.chat)
        world.settle()
        #expect(world.totals().gpus == 16)
    }

    @Test("owner references that form a circle lose no pod")
    func circle() {
        var world = World()
        world.run("a", World.pod(gpus: 1), on: "big", owner: WorkloadID(.pod, "b"))
        world.run("b", World.pod(gpus: 2), on: "big", owner: WorkloadID(.pod, "a"))
        #expect(world.totals().gpus == 3)
        world.count(after: 3_600)
        #expect(world.spent().money == Money(36))
    }
}
