import InterlockAPI
import KubeCore

/// Adds up workloads for one measure. The backlog of a queue counts only as far as its quota lets it run.
struct WorkloadSum {
    private struct Queued {
        let value: Int128
        let gpus: Int128
        let time: WorkloadTime
        let isWaiting: Bool
    }

    private let context: GateContext
    private let isJudgedLater: Bool
    private var unqueued: HourlyCost = .nothing
    /// By the name of the ClusterQueue.
    private var queued: [String: [Queued]] = [:]

    init(for policy: CompiledPolicy, _ scope: SpendScope, in context: GateContext) {
        self.context = context
        // The admission check requests as its own agent, so it meets no limit that is about another requester.
        isJudgedLater = !policy.content.match.isAboutRequesters && ![.agent, .task].contains(scope.per)
    }

    /// - Parameters:
    ///   - value: GPUs, or millionths per hour.
    ///   - queue: the name of its LocalQueue.
    ///   - isRequested: whether an agent or a task has asked for it.
    mutating func add(
        _ value: Int128, gpus: Int128, _ time: WorkloadTime, queue: String?, isWaiting: Bool, isRequested: Bool,
        in namespace: String
    ) {
        guard value > 0 else { return }
        let queues = context.commitments.existing.queues
        // A missing queue starts nothing, but creating it later would start an agent's work without any verdict.
        guard let name = queue.map({ queues.clusterQueue(of: $0, in: namespace) }), gpus > 0,
            queues.exists(name) || !isRequested
        else { return unqueued.add(time.cost(of: value, at: context.now)) }
        queued[name, default: []].append(Queued(value: value, gpus: gpus, time: time, isWaiting: isWaiting))
    }

    var total: HourlyCost {
        var total = unqueued
        for (name, all) in queued {
            let quota = context.commitments.existing.queues.quota(
                of: name, isJudgedLater: isJudgedLater, prices: context.prices)
            total.add(sum(of: all, quota: quota))
        }
        return total
    }

    private func sum(of all: [Queued], quota: Int?) -> HourlyCost {
        let active = all.filter { !$0.isWaiting }
        guard let quota, active.count < all.count, all.reduce(0, { $0 + $1.gpus }) > Int128(quota) else {
            return plainSum(of: all)
        }
        let peak = max(active.reduce(0) { $0 + $1.value }, Self.dearest(Int128(quota), of: all))
        guard quota > 0, peak > 0 else { return plainSum(of: active) }
        let now = context.now
        let lasting = min(peak, all.filter { $0.time.end(from: now) == nil }.reduce(0) { $0 + $1.value })
        // Work with a deadline runs one job after the other, so it costs the same in total at a lower rate.
        let work = all.reduce(Int128(0)) { sum, part in
            sum + part.value * Int128(min(max(0, (part.time.end(from: now)?.second ?? 0) - now.second), 1 << 31))
        }
        let seconds = peak > lasting ? Int64(min(work / (peak - lasting) + 1, 1 << 31)) : 0
        return HourlyCost(mostOf: [(amount: lasting, until: nil), (amount: peak, until: now + .seconds(seconds))])
    }

    private func plainSum(of parts: [Queued]) -> HourlyCost {
        parts.reduce(into: .nothing) { $0.add($1.time.cost(of: $1.value, at: context.now)) }
    }

    /// The highest value that this many of their GPUs can have.
    private static func dearest(_ gpus: Int128, of all: [Queued]) -> Int128 {
        var room = gpus
        return all.sorted { $0.value * $1.gpus > $1.value * $0.gpus }.reduce(0) { sum, part in
            let taken = min(room, part.gpus)
            room -= taken
            return sum + part.value * taken / part.gpus
        }
    }
}
