import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging

/// What the controller knows of the cluster.
struct KueueCaches: Sendable {
    let checks: Informer<NodeCheck?>
    let workloads: Informer<QueuedWorkload>
    let tasks: Informer<AgentTask>
    let pools: Informer<GPUNodePool>
    /// They say what the devices of pods are.
    let books: Informer<PriceBook>

    /// Workloads by their checks, without those that are over: a cluster keeps thousands of these.
    private static let unfinished = Index<QueuedWorkload>("unfinished") { object in
        guard let workload = object.value, !workload.isOver else { return [] }
        return Array(workload.checks.keys)
    }

    /// The workloads with quota, by their checks.
    private static let holding = Index<QueuedWorkload>("holding") { object in
        guard let workload = object.value, workload.hasQuota, !workload.isOver else { return [] }
        return Array(workload.checks.keys)
    }

    /// The workloads that could start next. Which queue, flavor and pool they would use is Kueue's decision.
    private static let waiting = Index<QueuedWorkload>("waiting") { object in
        guard object.value?.mayStart == true else { return [] }
        return ["all"]
    }

    init(_ client: APIClient, _ kinds: KueueKinds, logger: Logger) {
        checks = Informer(client, kinds.admissionCheck, logger: logger) { json throws(DecodingFailure) in
            try NodeCheck(json: json)
        }
        workloads = Informer(
            client, kinds.workload, indexes: [Self.unfinished, Self.holding, Self.waiting], logger: logger
        ) {
            json throws(DecodingFailure) in
            try QueuedWorkload(json: json)
        }
        tasks = Informer(client, AgentTask.kind, logger: logger) { json throws(DecodingFailure) in
            try AgentTask(json: json)
        }
        pools = Informer(client, GPUNodePool.kind, logger: logger) { json throws(DecodingFailure) in
            try GPUNodePool(json: json)
        }
        books = Informer(client, PriceBook.kind, logger: logger) { json throws(DecodingFailure) in
            try PriceBook(json: json)
        }
    }

    var all: [any Syncing] { [checks, workloads, tasks, pools, books] }

    /// Only what the books say about devices and instance types: the gate has the prices.
    var devices: PriceTable {
        let known = books.store.objects.compactMap { object -> PriceBook? in
            guard var book = object.value else { return nil }
            book.spec.prices = []
            return book
        }
        return PriceTable(books: known, at: Timestamp(seconds: 0))
    }

    var activeChecks: [NodeCheck] {
        checks.store.objects.compactMap { object in
            guard let check = object.value ?? nil, check.problem == nil else { return nil }
            return check
        }
    }

    func task(_ key: ObjectKey) -> AgentTask? {
        tasks.store[key]?.value
    }

    func pool(_ key: ObjectKey) -> GPUNodePool? {
        pools.store[key]?.value
    }

    func unfinished(with check: NodeCheck) -> [CachedObject<QueuedWorkload>] {
        workloads.store.objects(index: Self.unfinished.name, value: check.name)
    }

    var hasWaitingWorkloads: Bool { !workloads.store.objects(index: Self.waiting.name, value: "all").isEmpty }

    /// The workloads that have quota for the nodes of a pool, through any check.
    func holders(of pool: ObjectKey) -> [PoolUse.Holder] {
        var holders: [ObjectKey: PoolUse.Holder] = [:]
        for check in activeChecks where check.pool == pool.name {
            for object in workloads.store.objects(index: Self.holding.name, value: check.name) {
                guard let workload = object.value, check.poolKey(for: workload.key) == pool,
                    let state = workload.checks[check.name]?.state, state == .pending || state == .ready
                else { continue }
                holders[workload.key] = PoolUse.Holder(
                    workload: workload, state: state, task: task(WorkloadTask(workload: workload, check: check).key))
            }
        }
        return Array(holders.values)
    }
}
