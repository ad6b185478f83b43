import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Kueue

@Suite("Nodes pass from one workload to the next")
struct HandoverTests {
    /// A pool whose gate admits every request, and whose nodes are ready at once.
    private struct Queue {
        var workloads: [String: QueuedWorkload] = [:]
        var leases: [String: Int] = [:]
        var recent: RecentDemand = RecentDemand()
        var now: Timestamp = QueueSamples.now
        /// Each size that the pool has had.
        var sizes: [Int] = [0]

        private var size: Int { leases.values.max() ?? 0 }

        private var pool: GPUNodePool {
            var spec = GPUNodePoolSpec()
            spec.gpuClass = "nvidia-h100-80gb"
            spec.gpusPerNode = 8
            spec.replicas = 0
            var status = GPUNodePoolStatus()
            status.base = spec
            status.admitted = spec
            status.admitted?.replicas = size
            status.readyReplicas = size
            status.activeLeases = leases.map { name, nodes in
                var lease = ActiveLease()
                lease.taskUID = "task-\(name)"
                lease.replicas = nodes
                return lease
            }
            return GPUNodePool(metadata: ObjectMeta(name: "h100", namespace: "team"), spec: spec, status: status)
        }

        private func task(_ name: String) throws -> AgentTask? {
            guard let nodes = leases[name] else { return nil }
            var task = QueueSamples.task(name, .succeeded)
            let change: JSONValue = [
                "name": "nodes", "target": ["kind": "GPUNodePool", "name": "h100"],
                "spec": ["replicas": .integer(Int64(nodes))],
            ]
            task.spec.changes = [try TaskChange(json: change)]
            return task
        }

        private mutating func action(for name: String) throws -> WorkloadAction {
            let holders = try workloads.values.filter { $0.hasQuota && !$0.isOver }.map {
                PoolUse.Holder(workload: $0, state: $0.checks["gpus"]?.state ?? .pending, task: try task($0.uid))
            }
            let pool = self.pool
            var use = PoolUse(holders, of: pool, .none)
            use.consider(&recent, hasWaitingWorkloads: workloads.values.contains(where: \.mayStart), at: now)
            guard let workload = workloads[name] else {
                return try task(name).map { .handOver($0, from: pool, use) } ?? .rest(nil)
            }
            return WorkloadSituation(
                workload: workload, check: try QueueSamples.check(pool: "h100"), task: try task(name), pool: pool,
                others: holders.filter { $0.hasNodes && $0.workload.uid != name }.flatMap(\.workload.pods), use: use,
                devices: .none, now: now
            ).action
        }

        /// Reconciles every workload every ten seconds.
        mutating func run(seconds: Int) throws {
            for _ in 0..<seconds / 10 {
                for name in Set(workloads.keys).union(leases.keys).sorted() {
                    switch try action(for: name) {
                    case .ask(let nodes), .change(let nodes): leases[name] = nodes
                    case .release: leases[name] = nil
                    case .answer(.ready, _, _):
                        workloads[name]?.checks["gpus"]?.state = .ready
                        workloads[name]?.isAdmitted = true
                    case .rest: break
                    case let other: Issue.record("\(name): \(other)")
                    }
                    if sizes.last != size { sizes.append(size) }
                }
                now = now + .seconds(10)
            }
        }

        mutating func start(_ name: String, pods: Int64 = 1) throws {
            workloads[name] = try QueueSamples.workload(name, pods: pods)
            try run(seconds: 20)
            #expect(workloads[name]?.isAdmitted == true)
        }

        mutating func enqueue(_ name: String) throws {
            workloads[name] = try QueueSamples.workload(name)
            workloads[name]?.hasQuota = false
        }

        /// The pods of a running workload take a minute to stop.
        mutating func end(_ name: String, by end: End) throws {
            if end != .finished {
                workloads[name]?.isEvicted = true
                workloads[name]?.isActive = end != .deactivated
                workloads[name]?.checks["gpus"]?.state = .pending
                try run(seconds: 60)
                workloads[name]?.hasQuota = false
                workloads[name]?.isAdmitted = false
                workloads[name]?.quotaChangedAt = now
            }
            switch end {
            case .finished: workloads[name]?.isOver = true
            case .deleted: workloads[name] = nil
            case .requeuedWithoutCheck: workloads[name]?.checks = [:]
            case .requeued, .deactivated: break
            }
        }
    }

    enum End: CaseIterable {
        case requeued, requeuedWithoutCheck, deactivated, finished, deleted
    }

    @Test(
        "the successor starts on the same nodes, which are neither returned nor doubled", arguments: End.allCases,
        [["a"], ["c", "a"], ["a", "b", "c"]])
    func successor(_ end: End, _ victims: [String]) throws {
        for restarts in [false, true] {
            var queue = Queue()
            for name in ["a", "b", "c"] { try queue.start(name) }
            try queue.enqueue("urgent")
            // Kueue evicts all victims at once, and they stop one after the other.
            for name in victims where end != .finished { queue.workloads[name]?.isEvicted = true }
            for name in victims { try queue.end(name, by: end) }
            if restarts { queue.recent = RecentDemand() }
            try queue.run(seconds: 10)
            try queue.start("urgent", pods: Int64(victims.count))
            queue.now = queue.now + WorkloadSituation.longestWithoutQuota
            try queue.run(seconds: 60)
            #expect(queue.sizes == [0, 1, 2, 3], "restart: \(restarts)")
            #expect(victims.allSatisfy { queue.leases[$0] == nil })
        }
    }

    @Test("nodes are returned at once if nothing waits, and after half a minute if nothing takes them")
    func returned() throws {
        var queue = Queue()
        for name in ["a", "b", "c"] { try queue.start(name) }
        try queue.end("c", by: .finished)
        try queue.run(seconds: 10)
        #expect(queue.sizes.last == 2)
        try queue.enqueue("elsewhere")
        try queue.end("a", by: .deleted)
        try queue.run(seconds: 30)
        #expect(queue.sizes.last == 2)
        try queue.run(seconds: 10)
        #expect(queue.sizes == [0, 1, 2, 3, 2, 1])
    }

    @Test("a stream of small workloads does not keep the nodes of a large one")
    func busy() throws {
        var queue = Queue()
        try queue.start("large", pods: 10)
        try queue.enqueue("last")
        try queue.end("large", by: .finished)
        for number in 0..<6 {
            queue.workloads["small-\(number)"] = try QueueSamples.workload("small-\(number)")
            try queue.run(seconds: 20)
            try queue.end("small-\(number)", by: .finished)
        }
        #expect(queue.sizes == [0, 10, 1])
    }
}
