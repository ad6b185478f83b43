import InterlockAPI
import JSON
import KubeCore

@testable import Gate

/// A cluster with nodes, pods and one ledger, as the controller observes it. A GPU costs 12 on the node `big`, and 1 on
/// `small`. The pool `own` pays for the node `pooled`.
struct PodWorld {
    static let deployment = WorkloadWorld.deployment
    static let replicaSet = TargetKind(group: "apps", name: "ReplicaSet")
    static let statefulSet = TargetKind(group: "apps", name: "StatefulSet")
    static let cronJob = TargetKind(group: "batch", name: "CronJob")
    static let undefined = TargetKind(group: "example.com", name: "Model")
    static let onBig: JSONObject = ["nodeSelector": ["node.kubernetes.io/instance-type": "big"]]
    static let perGPU = ["big": 12, "small": 1, "pooled": 0]

    var workloads = ClusterWorkloads()
    var list = WorkloadList([])
    var pools: [Commitments.Pool] = []
    var books: [PriceBook]
    var policy: CompiledPolicy
    var now = Fixture.now
    var watchedSince: Timestamp? = Fixture.now
    var ledger = SpendLedgerStatus()
    var period = SpendLedgerSpec()

    init(_ edit: (inout GuardPolicySpec) -> Void = { _ in }) {
        var book = Fixture.book(
            "prices",
            [
                Fixture.price(instanceType: "big", 48), Fixture.price(instanceType: "small", 1),
                Fixture.price(gpuClass: "nvidia-b200-180gb", 30), Fixture.price(gpuClass: "nvidia-h100-80gb", 12),
            ])
        book.spec.instanceTypes = [("big", "nvidia-h100-80gb", 4), ("small", "nvidia-l4-24gb", 1)].map {
            var facts = InstanceTypeFacts()
            (facts.name, facts.gpuClass, facts.gpus) = $0
            return facts
        }
        books = [book]
        policy = Fixture.policy { spec in
            spec.match.kinds = [Self.deployment, Self.statefulSet, .job, Self.cronJob, .pod, .horizontalPodAutoscaler]
            spec.bounds = PolicyBounds()
            spec.bounds?.maxGPUs = 1_000
            edit(&spec)
        }
        let month = BudgetWindow.containing(now, kind: .month, zone: FixedOffset.utc)
        (period.currency, period.start, period.end) = ("USD", month.start, month.end)
        let own = Fixture.pool {
            $0.provider = PoolProvider()
            $0.provider.karpenter = KarpenterPool()
        }
        pools = [Fixture.committed("own", own)]
        restart()
    }

    /// Forgets everything but the nodes and the ledgers.
    mutating func restart() {
        workloads = ClusterWorkloads()
        watchedSince = now
        addNode("big", "big", gpus: 4)
        addNode("small", "small", gpus: 1)
        let pool = ["interlock.dev/pool": "own", "interlock.dev/pool-namespace": "shop", "karpenter.sh/nodepool": "x"]
        addNode("pooled", "big", gpus: 4, labels: pool)
    }

    mutating func addNode(
        _ name: String, _ type: String, gpus: Int, labels: [String: String] = [:], createdAt: Timestamp? = nil,
        taints: JSONValue = []
    ) {
        let all = labels.merging([
            "node.kubernetes.io/instance-type": type, "topology.kubernetes.io/region": "eu-west-1",
        ]) {
            first, _ in first
        }
        let node: JSONValue = [
            "metadata": ["name": .string(name), "labels": all.json, "creationTimestamp": createdAt?.json ?? .null],
            "spec": ["taints": taints], "status": ["capacity": ["nvidia.com/gpu": gpus.json]],
        ]
        workloads.set(ClusterNode(PackedJSON(node)), named: name, at: now)
    }

    var context: GateContext {
        mutating get {
            var commitments = Commitments(pools: pools)
            (commitments.workloads, commitments.increases) = (list.entries, list.increases)
            commitments.existing = workloads.inventory()
            commitments.machines = commitments.existing.machines
            return GateContext(
                policies: PolicySet([policy]), prices: PriceTable(books: books, at: now), commitments: commitments,
                spend: .nothingSpent, now: now)
        }
    }

    // MARK: Objects

    static func pod(gpus: Int, _ more: JSONObject = onBig) -> JSONValue {
        var pod = more
        pod["containers"] = [
            ["name": "main", "image": "model", "resources": ["limits": ["nvidia.com/gpu": gpus.json]]]
        ]
        return .object(pod)
    }

    static func replicas(_ count: Int, gpus: Int, _ more: JSONObject = onBig) -> JSONValue {
        ["replicas": count.json, "template": ["spec": pod(gpus: gpus, more)]]
    }

    static func job(gpus: Int, seconds: Int? = nil, isSuspended: Bool = false) -> JSONValue {
        var spec: JSONValue = ["suspend": .bool(isSuspended), "template": ["spec": pod(gpus: gpus)]]
        spec["activeDeadlineSeconds"] = seconds?.json
        return spec
    }

    static func change(_ id: WorkloadID, from: JSONValue?, to: JSONValue, queue: String? = nil) -> TargetChange {
        TargetChange(
            name: id.name, kind: id.kind, target: id.name, labels: queue.map { [Queues.label: $0] } ?? [:],
            before: from,
            after: to)
    }

    /// - Parameter spec: nil for an object that only links pods to their owner.
    mutating func set(_ id: WorkloadID, _ spec: JSONValue? = nil, owner: WorkloadID? = nil, queue: String? = nil) {
        var record = WorkloadRecord(owner: nil, labels: [:])
        if let spec {
            record = WorkloadRecord(Self.change(id, from: spec, to: spec, queue: queue), selectedBy: [], .builtIn)
        }
        record.owner = owner
        workloads.set(record, for: id, in: "shop")
    }

    mutating func run(
        _ name: String, _ spec: JSONValue, on node: String?, owner: WorkloadID? = nil, from: Timestamp? = nil,
        until: Timestamp? = nil
    ) {
        var pod = PodRecord(uid: name, owner: owner, template: PodTemplate(pod: spec))
        (pod.node, pod.from, pod.until) = (node, node.map { _ in from ?? now }, until)
        pod.waitsSince = node == nil ? now : nil
        workloads.set(pod, for: ObjectKey(namespace: "shop", name: name), at: now)
    }

    mutating func delete(pod name: String) { workloads.delete(pod: ObjectKey(namespace: "shop", name: name), at: now) }

    mutating func autoscale(_ id: WorkloadID, to replicas: ClosedRange<Int>) {
        let target = ChangeTarget(apiVersion: "apps/v1", kind: id.kind.name, name: id.name)
        workloads.set((target, replicas), of: WorkloadID(.horizontalPodAutoscaler, id.name), in: "shop")
    }

    /// Adds the queue `main`.
    mutating func setQuota(_ gpus: Int, _ more: JSONObject = [:]) {
        var (queues, spec) = (Queues(), more)
        let flavor: JSONValue = ["name": "h100", "resources": [["name": "nvidia.com/gpu", "nominalQuota": gpus.json]]]
        spec["resourceGroups"] = [["flavors": [flavor]]]
        queues.set(["clusterQueue": "all"], for: ObjectKey(namespace: "shop", name: "main"), of: Queues.localQueue)
        queues.set(.object(spec), for: ObjectKey(name: "all"), of: Queues.clusterQueue)
        queues.set(["controllerName": "interlock.dev/nodes"], for: ObjectKey(name: "nodes"), of: Queues.admissionCheck)
        queues.isKnown = true
        workloads.set(queues)
    }

    // MARK: Decisions and ledgers

    /// As the policy's status shows them.
    mutating func totals() -> (gpus: Int?, hourly: Money?) {
        let context = context
        let totals = policy.totals(in: context.commitments, prices: context.prices)
        return (totals?.gpus, totals?.hourlyAdmitted)
    }

    /// Reserves the changes if the gate allows them.
    @discardableResult
    mutating func request(_ changes: TargetChange..., as task: String = "one") -> Decision {
        let (request, context) = (WorkloadWorld.request(changes, task: task), context)
        let decision = Gate.assess(request, in: context).verdict.decision
        if decision == .allow { list.admit(request, isApproved: false, jobs: [:], in: context) }
        return decision
    }

    mutating func settle() {
        let context = context
        list.settle(in: nil, Snapshot(context))
    }

    /// Updates the ledger after some time.
    mutating func count(after seconds: Int = 0) {
        now = now + .seconds(seconds)
        let context = context
        let pods = PodUsage(
            for: ledger, of: policy, since: ledger.through ?? period.start ?? now, watchedSince: watchedSince,
            in: context)
        ledger = SpendMeter.advanced(ledger, of: period, by: pods.usage, to: now, zone: FixedOffset.utc)
        ledger.running = pods.running
        workloads.forget(endedBefore: now)
        list.forget(endedBefore: now)
    }

    func spent(where isIncluded: (SpendAccount) -> Bool = { _ in true }) -> ExactAmount {
        ledger.accounts.filter(isIncluded).reduce(.zero) { $0 + ExactAmount($1.month) }
    }
}
