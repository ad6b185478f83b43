import Gate
import InterlockAPI
import JSON
import KubeCore

/// Prices, a policy and counted workloads, and requests to them. An H100 costs 10, an L4 1, a TPU 3, and a `big` with 4 H100 48.
struct WorkloadWorld {
    static let deployment = TargetKind(group: "apps", name: "Deployment")
    static let autoscaler = TargetKind(group: "autoscaling", name: "HorizontalPodAutoscaler")
    static let onL4: JSONObject = ["nodeSelector": ["cloud.google.com/gke-accelerator": "nvidia-l4"]]

    var books: [PriceBook]
    var pools: [Commitments.Pool] = []
    var list = WorkloadList([])
    var existing = ClusterWorkloads()
    var now = Fixture.now
    private let policy: CompiledPolicy

    init(_ edit: (inout GuardPolicySpec) -> Void = { _ in }) {
        var book = Fixture.book(
            "prices",
            [
                Fixture.price(gpuClass: "nvidia-h100-80gb", 10), Fixture.price(gpuClass: "nvidia-l4-24gb", 1),
                Fixture.price(gpuClass: "google-tpu-v5e", 3), Fixture.price(instanceType: "big", 48),
                Fixture.price(instanceType: "big", region: "cheap-1", 40),
                Fixture.price(instanceType: "big", capacityType: .spot, 20), Fixture.price(instanceType: "vague", 30),
            ])
        var facts = InstanceTypeFacts()
        facts.name = "big"
        facts.gpuClass = "nvidia-h100-80gb"
        facts.gpus = 4
        book.spec.instanceTypes = [facts]
        books = [book]
        policy = Fixture.policy { spec in
            spec.match.kinds = [Self.deployment, Self.autoscaler, .job, .gpuNodePool, Self.cluster]
            edit(&spec)
        }
    }

    init(maxGPUs: Int) {
        self.init { spec in
            spec.bounds = PolicyBounds()
            spec.bounds?.maxGPUs = maxGPUs
        }
    }

    init(askingAbove amount: Int) {
        self.init { $0.approvals = [Fixture.rule { $0.when = "cost.hourlyDelta > \(amount).0" }] }
    }

    /// The changes of a task that moves the range of a Deployment's autoscaler.
    static func autoscale(
        _ name: String = "chat", from old: ClosedRange<Int>, to new: ClosedRange<Int>, of spec: JSONValue = spec(1)
    )
        -> [TargetChange]
    {
        func scaler(_ range: ClosedRange<Int>) -> JSONValue {
            [
                "minReplicas": range.lowerBound.json, "maxReplicas": range.upperBound.json,
                "scaleTargetRef": ["apiVersion": "apps/v1", "kind": "Deployment", "name": .string(name)],
            ]
        }
        let change = TargetChange(name: name, kind: autoscaler, target: name, before: scaler(old), after: scaler(new))
        return [change] + ActedTarget.all(of: change, .builtIn).map { $0.change(by: change, live: ["spec": spec]) }
    }

    static let cluster = TargetKind(group: "ray.io", name: "RayCluster")

    var context: GateContext {
        var commitments = Commitments(pools: pools)
        (commitments.workloads, commitments.increases) = (list.entries, list.increases)
        var existing = existing
        commitments.existing = existing.inventory()
        return GateContext(
            policies: PolicySet([policy]), prices: PriceTable(books: books, at: now), commitments: commitments, now: now
        )
    }

    static func spec(_ replicas: Int, limits: JSONValue = ["nvidia.com/gpu": 2], pod: JSONObject = onL4) -> JSONValue {
        var pod = pod
        pod["containers"] = [["name": "main", "image": "model", "resources": ["limits": limits]]]
        return ["replicas": replicas.json, "template": ["spec": .object(pod)]]
    }

    static func scale(
        _ name: String = "chat", from: Int, to: Int, limits: JSONValue = ["nvidia.com/gpu": 2], pod: JSONObject = onL4
    ) -> TargetChange {
        TargetChange(
            name: name, kind: deployment, target: name, targetUID: "u", before: spec(from, limits: limits, pod: pod),
            after: spec(to, limits: limits, pod: pod))
    }

    /// For two hours.
    static func job(gpus: Int, on pool: String? = nil, pod: JSONObject = [:]) -> TargetChange {
        var spec = spec(1, limits: ["nvidia.com/gpu": gpus.json], pod: pod)
        spec["replicas"] = nil
        spec["activeDeadlineSeconds"] = 7_200
        var change = TargetChange(name: "run", kind: .job, target: "tune", operation: .run, before: nil, after: spec)
        change.pool = pool
        return change
    }

    static func request(_ changes: [TargetChange], task: String = "one") -> ChangeRequest {
        Fixture.request(changes) {
            $0.uid = "uid-\(task)"
            $0.task = ["metadata": ["name": .string(task)], "spec": [:]]
        }
    }

    func assess(_ changes: TargetChange...) -> Assessment { assess(changes) }

    func assess(_ changes: [TargetChange]) -> Assessment {
        Gate.assess(Self.request(changes, task: "next"), in: context)
    }

    mutating func admit(_ changes: TargetChange..., as task: String = "one", isApproved: Bool = false) {
        admit(changes, as: task, isApproved: isApproved)
    }

    mutating func admit(_ changes: [TargetChange], as task: String = "one", isApproved: Bool = false) {
        let context = context
        list.admit(Self.request(changes, task: task), isApproved: isApproved, jobs: [:], in: context)
    }

    /// Adds workloads that no task has raised.
    mutating func add(existing workloads: TargetChange..., in namespace: String = "shop") {
        let policies = context.policies
        for workload in workloads {
            existing.set(
                WorkloadRecord(workload, selectedBy: policies.selectedLabels, policies.workloadKinds),
                for: WorkloadID(workload.kind, workload.target), in: namespace)
        }
    }

    /// Reads the first counted workload again.
    mutating func follow(_ live: TargetChange?, mayStillBeWritten: Bool = false) {
        let context = context
        guard let entry = list.entries.first(where: { $0.endedAt == nil }) else { return }
        list.follow(entry, WorkloadList.Reading(live: live, mayStillBeWritten: mayStillBeWritten), in: context)
    }
}
