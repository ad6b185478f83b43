import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Kueue

@Suite("What is next for a workload of Kueue")
struct WorkloadSituationTests {
    private static let now = Timestamp(seconds: 1_795_000_000)

    private static func check(_ edit: (inout JSONValue) -> Void = { _ in }) throws -> NodeCheck {
        var json: JSONValue = [
            "metadata": ["name": "nodes"],
            "spec": [
                "controllerName": "interlock.dev/nodes",
                "parameters": ["apiGroup": "interlock.dev", "kind": "GPUNodePool", "name": "l4"],
            ],
        ]
        edit(&json)
        return try #require(try NodeCheck(json: json))
    }

    private static func workload(
        _ state: String? = "Pending", quota: Bool = true, conditions: [JSONValue] = [], gpus: Int64 = 1,
        pods: Int64 = 4, resource: String = "nvidia.com/gpu",
        isActive: Bool = true, waitsFor: String? = nil
    ) throws -> QueuedWorkload {
        let template: JSONValue = [
            "spec": [
                "containers": [
                    ["name": "main", "image": "train", "resources": ["limits": .object([resource: .integer(gpus)])]]
                ]
            ]
        ]
        var status: JSONObject = [
            "conditions": .array(
                conditions + [
                    [
                        "type": "QuotaReserved", "status": quota ? "True" : "False",
                        "lastTransitionTime": "2026-11-18T07:00:00Z",
                    ]
                ])
        ]
        if let state { status["admissionChecks"] = [["name": "nodes", "state": .string(state), "message": ""]] }
        let annotations: JSONObject = waitsFor.map { [QueuedWorkload.waitsFor: .string($0)] } ?? [:]
        return try QueuedWorkload(json: [
            "metadata": ["name": "train", "namespace": "team", "uid": "u-1", "annotations": .object(annotations)],
            "spec": [
                "active": .bool(isActive), "queueName": "main",
                "podSets": [["name": "main", "count": .integer(pods), "template": template]],
            ],
            "status": .object(status),
        ])
    }

    private static func pool(own: Int = 0, now nodes: Int = 0) -> GPUNodePool {
        var (spec, status) = (GPUNodePoolSpec(), GPUNodePoolStatus())
        (spec.gpuClass, spec.gpusPerNode, spec.region, spec.replicas) = ("nvidia-l4", 1, "eu-west-1", own)
        var admitted = spec
        admitted.replicas = nodes
        (status.base, status.admitted, status.readyReplicas) = (spec, admitted, nodes)
        return GPUNodePool(metadata: ObjectMeta(name: "l4", namespace: "team"), spec: spec, status: status)
    }

    private static func task(_ phase: TaskPhase, nodes: Int64 = 4, _ edit: (inout AgentTask) -> Void = { _ in }) throws
        -> AgentTask
    {
        var task = try AgentTask(json: [
            "metadata": ["name": "t", "namespace": "team"],
            "spec": [
                "agent": "kueue", "objective": "o", "justification": "j", "lease": "24h",
                "changes": [
                    [
                        "name": "nodes", "target": ["kind": "GPUNodePool", "name": "l4"],
                        "spec": ["replicas": .integer(nodes)],
                    ]
                ],
            ],
        ])
        task.status.phase = phase
        task.status.observedGeneration = task.metadata.generation
        if phase == .succeeded {
            var admission = TaskAdmission()
            admission.at = now + .seconds(-3_600)
            task.status.admission = admission
        }
        edit(&task)
        return task
    }

    private func next(
        _ workload: QueuedWorkload, _ task: AgentTask? = nil, _ pool: GPUNodePool? = Self.pool(),
        others: [PodSet] = []
    ) throws -> WorkloadAction {
        let holder = PoolUse.Holder(workload: workload, state: .ready, task: task)
        let use = pool.map { PoolUse([holder], of: $0, .none) } ?? PoolUse()
        return WorkloadSituation(
            workload: workload, check: try Self.check(), task: task, pool: pool, others: others, use: use,
            devices: .none, now: Self.now
        ).action
    }

    private func answered(_ action: WorkloadAction) -> QueuedWorkload.CheckState? {
        if case .answer(let state, _, _) = action { state } else { nil }
    }

    /// It governs a NodePool with nodes of 1, 4 and 8 GPUs, and has this limit at the provider.
    private func next(onNodePool workload: QueuedWorkload, limit: Int = 0, hasBooks: Bool = true) throws
        -> WorkloadAction
    {
        var book = PriceBook(metadata: ObjectMeta(name: "types"), spec: PriceBookSpec())
        book.spec.instanceTypes = [1, 4, 8].map { gpus in
            var facts = InstanceTypeFacts()
            (facts.name, facts.gpuClass, facts.gpus) = ("l4.\(gpus)", "nvidia-l4", gpus)
            return facts
        }
        var pool = Self.pool()
        (pool.spec.instanceTypes, pool.spec.sizeIn, pool.spec.replicas) = (["l4.1", "l4.4", "l4.8"], .gpus, limit)
        pool.spec.provider.nodePool = NodePoolReference(name: "gpu")
        (pool.status.base, pool.status.admitted, pool.status.provider) = (nil, pool.spec, ProviderObservation())
        pool.status.provider?.replicas = limit
        return WorkloadSituation(
            workload: workload, check: try Self.check(), task: nil, pool: pool, others: [],
            devices: PriceTable(books: hasBooks ? [book] : [], at: Self.now), now: Self.now
        ).action
    }

    @Test("on a pool that counts GPUs, a workload asks for the GPUs of whole nodes, and starts with the limit")
    func inGPUs() throws {
        #expect(try next(onNodePool: Self.workload(gpus: 1, pods: 3)) == .ask(nodes: 3))
        #expect(try next(onNodePool: Self.workload(gpus: 2, pods: 3)) == .ask(nodes: 8))
        #expect(try next(onNodePool: Self.workload(gpus: 5, pods: 2)) == .ask(nodes: 16))
        #expect(try answered(next(onNodePool: Self.workload(gpus: 2, pods: 3), limit: 8)) == .ready)
        #expect(try answered(next(onNodePool: Self.workload(gpus: 9))) == .rejected)
        #expect(try answered(next(onNodePool: Self.workload(resource: "amd.com/gpu"))) == .rejected)
        #expect(try answered(next(onNodePool: Self.workload(), hasBooks: false)) == .retry)
    }

    @Test("a workload tries again while a budget has closed its pool")
    func closed() throws {
        var (pool, closing) = (Self.pool(own: 8, now: 0), ScaleDown())
        closing.until = Self.now + .seconds(3_600)
        pool.status.scaleDowns = [closing]
        #expect(try answered(next(Self.workload(), nil, pool)) == .retry)
        #expect(try answered(next(Self.workload(pods: 9), nil, pool)) == .retry)
    }

    @Test("a workload with quota asks for its nodes, and for those that others use")
    func asks() throws {
        #expect(try next(try Self.workload()) == .ask(nodes: 4))
        #expect(try next(try Self.workload(), others: Self.workload(pods: 3).pods) == .ask(nodes: 7))
    }

    @Test("it starts when its nodes are ready, and at once if the pool has them")
    func starts() throws {
        #expect(answered(try next(try Self.workload(), nil, Self.pool(own: 4, now: 4))) == .ready)
        #expect(answered(try next(try Self.workload(gpus: 0))) == .ready)
        let granted = try Self.task(.succeeded)
        #expect(answered(try next(try Self.workload(), granted, Self.pool(now: 4))) == .ready)
        #expect(answered(try next(try Self.workload(), try Self.task(.applying), Self.pool(now: 4))) == .pending)
        // Another workload got its nodes meanwhile.
        #expect(
            try next(try Self.workload(), granted, Self.pool(now: 4), others: Self.workload(pods: 2).pods)
                == .change(nodes: 6))
    }

    @Test("where pods decide the nodes, it starts as soon as the provider has the limit", arguments: [true, false])
    func limits(isKarpenter: Bool) throws {
        var pool = Self.pool(now: 4)
        pool.status.readyReplicas = 0
        pool.status.provider = ProviderObservation()
        pool.status.provider?.replicas = 2
        let granted = try Self.task(.succeeded)
        if isKarpenter {
            pool.status.admitted?.provider.karpenter = KarpenterPool()
        } else {
            pool.status.provider?.isAutoscaled = true
        }
        #expect(answered(try next(try Self.workload(), granted, pool)) == .pending)
        pool.status.provider?.replicas = 4
        #expect(answered(try next(try Self.workload(), granted, pool)) == .ready)
        #expect(answered(try next(try Self.workload(), try Self.task(.applying), pool)) == .ready)
        #expect(answered(try next(try Self.workload("Ready"), try Self.task(.failed), pool)) == .retry)
        pool.status.admitted?.provider.karpenter?.sizing = .fixed
        pool.status.provider?.isAutoscaled = nil
        #expect(answered(try next(try Self.workload(), granted, pool)) == .pending)
    }

    @Test("an edit of the pool that is not admitted changes no answer")
    func unadmitted() throws {
        var pool = Self.pool()
        pool.spec.gpusPerNode = 4
        pool.spec.gpuClass = "amd-mi300x"
        #expect(try next(try Self.workload(), nil, pool) == .ask(nodes: 4))
        pool = Self.pool(now: 4)
        pool.spec.gpusPerNode = 4
        #expect(try next(try Self.workload("Ready"), try Self.task(.succeeded), pool) == .rest(.seconds(60)))
    }

    @Test("slices share a GPU, and what the pool does not have gets no nodes")
    func devices() throws {
        var pool = Self.pool()
        pool.status.admitted?.gpuClass = "nvidia-a100-80gb"
        pool.status.admitted?.gpusPerNode = 2
        let slices = "nvidia.com/mig-1g.10gb"
        #expect(try next(try Self.workload(pods: 14, resource: slices), nil, pool) == .ask(nodes: 1))
        #expect(try next(try Self.workload(pods: 15, resource: slices), nil, pool) == .ask(nodes: 2))
        #expect(answered(try next(try Self.workload(resource: "google.com/tpu"), nil, pool)) == .rejected)
        #expect(answered(try next(try Self.workload(resource: "example.com/npu"), nil, pool)) == .retry)
    }

    @Test("claims count by their class, and one that cannot be read stops only pods that name no GPU")
    func claims() throws {
        func workload(limits: JSONValue, requests: JSONValue?) throws -> QueuedWorkload {
            var workload = try Self.workload(pods: 3)
            workload.pods[0].devices = PodDevices(pod: [
                "containers": [["resources": ["limits": limits]]],
                "resourceClaims": [["name": "d", "resourceClaimName": "extra"]],
            ])
            workload.pods[0].claims["ResourceClaim extra"] = requests
            return workload
        }
        let gpu: JSONValue = [["exactly": ["deviceClassName": "gpu.nvidia.com"]]]
        #expect(try next(try workload(limits: [:], requests: gpu)) == .ask(nodes: 3))
        #expect(try next(try workload(limits: ["nvidia.com/gpu": 1], requests: nil)) == .ask(nodes: 3))
        #expect(answered(try next(try workload(limits: [:], requests: nil))) == .retry)
    }

    @Test("it holds no quota while people decide, and is rejected when the rules say no")
    func held() throws {
        let waiting = try Self.task(.awaitingApproval) { $0.status.needs = "sre-leads" }
        #expect(
            try next(try Self.workload(), waiting)
                == .deactivate("AgentTask team/t: the approval of sre-leads"))
        let denied = "AgentTask team/t is denied: ; activate the workload to ask again"
        #expect(try next(try Self.workload(), try Self.task(.denied)) == .deactivate(denied))
        let told = try Self.workload(quota: false, isActive: false, waitsFor: denied)
        #expect(try next(told, try Self.task(.denied)) == .rest(nil))
        let again = try Self.workload(quota: false, waitsFor: denied)
        #expect(try next(again, try Self.task(.denied)) == .restart)
        #expect(answered(try next(try Self.workload(), try Self.task(.failed))) == .retry)
        #expect(answered(try next(try Self.workload(gpus: 2))) == .rejected)
        #expect(answered(try next(try Self.workload(), nil, nil)) == .retry)
    }

    @Test("a workload whose task a limit on asking has refused asks again by itself")
    func refused() throws {
        func task(refusedBefore seconds: Int64) throws -> AgentTask {
            try Self.task(.denied) { task in
                (task.status.refusal, task.status.session) = (Refusal(), Session())
                task.status.observedGeneration = task.metadata.generation
                task.status.session?.lastProgressAt = Self.now + .seconds(-seconds)
            }
        }
        #expect(answered(try next(try Self.workload(), try task(refusedBefore: 1))) == .retry)
        #expect(try next(try Self.workload(), try task(refusedBefore: 120)) == .release)
        let held = try Self.workload(quota: false, isActive: false, waitsFor: "a decision")
        #expect(try next(held, try task(refusedBefore: 1)) == .restart)
    }

    @Test("a workload that waited for people starts again, and one that a person stopped does not")
    func activation() throws {
        let held = try Self.workload(quota: false, isActive: false, waitsFor: "people")
        #expect(try next(held, try Self.task(.awaitingApproval)) == .rest(nil))
        #expect(try next(held, try Self.task(.applying)) == .activate)
        #expect(try next(held, try Self.task(.failed)) == .activate)
        // Somebody deleted its task.
        #expect(try next(held) == .activate)
        #expect(try next(try Self.workload(quota: false, isActive: false)) == .rest(nil))
        #expect(try next(try Self.workload(quota: false, isActive: false), try Self.task(.succeeded)) == .release)
    }

    @Test("the task is found again after Kueue has taken back the quota for some of the pods")
    func partialAdmission() throws {
        var whole = try Self.workload()
        let key = WorkloadTask(workload: whole, check: try Self.check()).key
        whole.pods[0].count = 2
        #expect(WorkloadTask(workload: whole, check: try Self.check()).key == key)
    }

    @Test("nothing is answered without quota or during an eviction, because that can stop a workload for good")
    func evictions() throws {
        let waiting = try Self.task(.awaitingApproval)
        #expect(try next(try Self.workload(quota: false), waiting) == .rest(nil))
        let evicted: JSONValue = ["type": "Evicted", "status": "True"]
        #expect(try next(try Self.workload(conditions: [evicted]), waiting) == .rest(nil))
        #expect(try next(try Self.workload("Retry"), waiting) == .rest(nil))
    }

    @Test("nodes are returned when the workload is over, or has no quota for long")
    func releases() throws {
        let granted = try Self.task(.succeeded)
        #expect(try next(try Self.workload(conditions: [["type": "Finished", "status": "True"]]), granted) == .release)
        let elsewhere = try Self.workload(nil, conditions: [["type": "Admitted", "status": "True"]])
        #expect(try next(elsewhere, granted) == .release)
        // It lost its quota four hours before.
        #expect(try next(try Self.workload(quota: false), granted) == .release)
        #expect(try next(try Self.workload(quota: false), try Self.task(.failed)) == .release)
    }

    @Test("a running workload keeps its nodes, and returns those of ended ones, unless people approved the number")
    func running() throws {
        let granted = try Self.task(.succeeded, nodes: 7)
        #expect(try next(try Self.workload("Ready"), granted, Self.pool(now: 7)) == .change(nodes: 4))
        let approved = try Self.task(.succeeded, nodes: 7) {
            var approvals = ApprovalStatus()
            approvals.given = [GivenApproval()]
            $0.status.approvals = approvals
        }
        #expect(try next(try Self.workload("Ready"), approved, Self.pool(now: 7)) == .rest(.seconds(60)))
        let ending = try Self.task(.succeeded) {
            var lease = LeaseStatus()
            (lease.from, lease.until) = (Self.now + .seconds(-86_000), Self.now + .seconds(400))
            $0.status.lease = lease
        }
        #expect(try next(try Self.workload("Ready"), ending, Self.pool(now: 4)) == .renew)
    }

    @Test("a check of single flavors, which Kueue lists only while there is quota, keeps its task in between")
    func singleFlavors() throws {
        let held = try Self.workload(nil, quota: false, isActive: false, waitsFor: "people")
        #expect(try next(held, try Self.task(.awaitingApproval)) == .rest(nil))
        #expect(try next(held, try Self.task(.succeeded)) == .activate)
        #expect(try next(try Self.workload(nil), try Self.task(.succeeded)) == .rest(.seconds(600)))
    }

    @Test("a requeued workload does not start on the lease of another, or on one that has ended")
    func requeued() throws {
        let small = try Self.task(.succeeded, nodes: 4)
        let others = try Self.workload(pods: 2).pods
        #expect(try next(try Self.workload(), small, Self.pool(now: 6), others: others) == .change(nodes: 6))
        let edited = try Self.task(.succeeded, nodes: 6) { $0.metadata.generation = $0.status.observedGeneration + 1 }
        #expect(answered(try next(try Self.workload(), edited, Self.pool(now: 6), others: others)) == .pending)
        let ended = try Self.task(.succeeded) {
            $0.status.lease = LeaseStatus(LeaseTerm(from: Self.now + .seconds(-3_600), until: Self.now))
        }
        #expect(try next(try Self.workload(), ended, Self.pool(now: 4)) == .release)
    }

    @Test("a check is active with a pool or without parameters")
    func parameters() throws {
        let broken = try Self.check {
            $0["spec"]?["parameters"] = ["apiGroup": "x", "kind": "ConfigMap", "name": "l4"]
        }
        #expect(broken.condition.status == .no)
        #expect(try Self.check().condition.status == .yes)
        #expect(try Self.check { $0["spec"]?["parameters"] = nil }.condition.status == .yes)
        let forgotten = try Self.check {
            $0["spec"]?["parameters"] = nil
            $0["metadata"]?["annotations"] = ["interlock.dev/lease": "8h"]
        }
        #expect(forgotten.condition.status == .no)
    }
}
