import Gate
import InterlockAPI
import JSON
import KubeCore

/// A simple model of the objects on the server and their costs. It uses no code that it tests.
struct SpendModel: Sendable {
    struct Owner: Hashable, Sendable {
        var pool: String
        var agent: String?
        var task: String?
    }

    /// The nodes of a pool from this time on, each with its owner.
    struct Stretch: Hashable, Sendable {
        var from: Int64
        var nodes: [Owner]
    }

    struct Lease: Hashable, Sendable {
        var nodes: Int
        var until: Int64
    }

    struct Pool: Sendable {
        var nodes = 0
        /// The number of nodes after all leases have ended.
        var lasting = 0
        var leases: [Lease] = []
        var history: [Stretch] = []
        var object: GPUNodePool
    }

    /// The approvals that were given while `isBehindLedgers`. They must count once the clock has caught up.
    var undecided: [SpendApproval] = []
    /// Whether the clock was set back so far that spend is unknown, and pending plans wait.
    var isBehindLedgers: Bool { books.values.contains { $0.through ?? .min > now + 600 } }

    /// The number of nodes that a task will give a pool.
    struct Claim: Sendable {
        var pool: String
        var nodes: Int
        var until: Int64?
    }

    struct Price: Sendable {
        var from: Int64?
        var until: Int64?
        /// Per node, in millionths.
        var hourly: Int64
    }

    static let gpus = 8
    var pools: [String: Pool] = [:]
    var tasks: [String: AgentTask] = [:]
    var prices: [Price] = []
    /// By the name of the measure.
    var limits: [String: Int128] = [:]
    /// Limits of policies that the controller has not reconciled yet.
    var coming: [String: [String: Int128]] = [:]
    /// Whether the controller has reconciled the present version of each policy.
    var policies: [String: Bool] = [:]
    var books: [String: SpendModelBook] = [:]
    /// Tasks that were admitted and not adopted yet when the controller started.
    var open: Set<String> = []
    /// The last change of each pool before the controller started.
    var changed: [String: Int64] = [:]
    /// The measures after the last event.
    var measures: [String: Int128] = [:]
    var tally = SpendTally()
    var now: Int64
    let birth: Int64
    /// Whether a controller runs.
    var isAlive = false
    /// Writes that have not arrived yet, also from killed controllers.
    var inProgress = 0

    init(at now: Int64) {
        (self.now, birth) = (now, now)
    }

    /// Whether a policy covers a pool. The policy with daily and monthly budgets leaves one out.
    static func isCounted(_ pool: String, by policy: String?) -> Bool { policy != "few" || pool != "c" }

    mutating func saw(_ pool: GPUNodePool) {
        let (name, status) = (pool.metadata.name, pool.status)
        let old = pools[name]
        var next = old ?? Pool(object: pool)
        next.object = pool
        next.nodes = status.admitted?.desiredReplicas ?? 0
        next.leases = status.activeLeases.map { Lease(nodes: $0.replicas, until: $0.until?.seconds ?? .max) }
        let bound = status.scaleDowns.map(\.replicas).min() ?? .max
        let base = (status.base ?? status.admitted)?.desiredReplicas ?? 0
        next.lasting = min(next.nodes, base, max(bound, status.admitted?.floor ?? 0))
        let leases = status.activeLeases.sorted {
            ($0.from?.seconds ?? 0, $0.taskUID) < ($1.from?.seconds ?? 0, $1.taskUID)
        }
        // Nodes that the pool had without the lease never belong to it.
        let overs = leases.map { lease in (lease.json["over"]?.integerValue).map { Int($0) } ?? base }
        let brought = max(base, leases.map(\.replicas).max() ?? 0)
        func owner(_ place: Int) -> Owner {
            if let index = leases.indices.first(where: { overs[$0] <= place && place < leases[$0].replicas }),
                place >= base
            {
                return Owner(pool: name, agent: leases[index].agent, task: Self.name(leases[index].task))
            }
            if place >= brought { return Owner(pool: name) }
            return Owner(pool: name, agent: status.admittedBy?.agent, task: Self.name(status.admittedBy?.task))
        }
        let nodes = (0..<next.nodes).map(owner)
        if next.history.last?.nodes != nodes {
            // If the clock was set back, the newest entry for a time counts. Only changes of the number of nodes have a
            // time in the status, so new owners alone do not change how many nodes ran.
            let later = next.history.filter { $0.from > now }.map { ($0.from, $0.nodes.count) }
            let running = next.history.last { $0.from <= now }?.nodes.count ?? 0
            next.history.removeAll { $0.from >= now }
            let counts = later.isEmpty || old?.nodes != next.nodes ? [(now, next.nodes)] : [(now, running)] + later
            next.history += counts.map { Stretch(from: $0, nodes: (0..<$1).map(owner)) }
        }
        pools[name] = next
        if let old { tally.record(old.object, pool, at: now) }
    }

    mutating func saw(_ task: AgentTask) {
        let name = task.metadata.name
        tally.record(tasks[name], task)
        tasks[name] = task
    }

    mutating func saw(_ book: PriceBook) {
        prices = book.spec.prices.map {
            Price(
                from: $0.from?.seconds, until: $0.until?.seconds, hourly: $0.hourly.millionths * Int64(Self.gpus))
        }
    }

    /// A higher limit counts at once. A lower one counts after the controller has reconciled the policy.
    mutating func saw(_ policy: GuardPolicy) {
        let name = policy.metadata.name
        var new: [String: Int128] = [:]
        new["\(name) maxHourly"] = (policy.spec.budget?.maxHourly).map { Int128($0.millionths) }
        new["\(name) maxDaily"] = (policy.spec.budget?.maxDaily).map { Int128($0.millionths) * 3_600 }
        new["\(name) maxMonthly"] = (policy.spec.budget?.maxMonthly).map { Int128($0.millionths) * 3_600 }
        new["\(name) maxGPUs"] = (policy.spec.bounds?.maxGPUs).map { Int128($0) }
        for pool in pools.keys {
            new["\(name) maxNodesPerPool \(pool)"] = (policy.spec.bounds?.maxNodesPerPool).map { Int128($0) }
        }
        let isReconciled = policy.status.observedGeneration == policy.metadata.generation
        policies[name] = isReconciled
        if !isAlive || isReconciled && !isAdmitting(name) {
            coming[name] = nil
            limits.merge(new) { $1 }
        } else {
            coming[name] = new
            limits.merge(new) { max($0, $1) }
        }
    }

    /// Whether a policy has a reservation that is not admitted yet, and was decided with the old limits.
    private func isAdmitting(_ policy: String) -> Bool {
        let known = Set(
            tasks.values.compactMap(\.status.admission?.digest)
                + pools.values.compactMap(\.object.status.admittedBy?.digest))
        return books.values.contains { book in
            book.policy == policy && book.reservations.contains { !known.contains($0.digest) }
        }
    }

    private func isCurrent(_ target: AdmittedTarget) -> Bool {
        guard let status = pools[target.name]?.object.status else { return true }
        let bases = [status.base, status.admitted].compactMap { $0.map { ContentDigest.sha256($0.json) } }
        return target.before.map { bases.contains($0) } ?? true
    }

    static func name(_ task: String?) -> String? { task?.split(separator: "/").last.map(String.init) }

    func price(at second: Int64) -> Int64 {
        prices.first { ($0.from ?? .min) <= second && second < ($0.until ?? .max) }?.hourly ?? 0
    }

    /// Admitted changes that pools have not adopted yet. If the pool has changed since the plan, the task is planned
    /// again instead.
    var claims: [Claim] {
        tasks.values.compactMap { task in
            guard task.status.phase == .applying, let admission = task.status.admission,
                let target = admission.targets.first, let content = target.spec,
                task.status.steps.first(where: { $0.name == target.change })?.phase != .done, isCurrent(target),
                let spec = try? GPUNodePoolSpec(json: .object(content))
            else { return nil }
            // The admitted lease counts, even if the spec was edited since.
            let until = task.status.lease?.until?.seconds
            return Claim(pool: target.name, nodes: spec.desiredReplicas, until: until)
        }
    }
}

extension Timestamp {
    var seconds: Int64 { microseconds / 1_000_000 }
}
