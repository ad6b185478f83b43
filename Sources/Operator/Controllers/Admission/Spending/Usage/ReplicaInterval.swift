import InterlockAPI
import KubeCore

/// A time during which one number of nodes was admitted for a pool.
struct ReplicaInterval: Sendable, Hashable {
    var from: Timestamp
    var until: Timestamp
    var nodes: Int

    /// Splits the interval at those of `times` that are within it.
    func cut(at times: [Timestamp]) -> [ReplicaInterval] {
        let edges = [from] + Set(times.filter { from < $0 && $0 < until }).sorted() + [until]
        return zip(edges, edges.dropFirst()).map { ReplicaInterval(from: $0, until: $1, nodes: nodes) }
    }
}

extension GPUNodePoolStatus {
    /// The admitted numbers of nodes from `start` to `end`, the earliest first. `scaling` records the changes, back
    /// from what is admitted now.
    func intervals(from start: Timestamp, to end: Timestamp) -> [ReplicaInterval] {
        guard start < end, let admitted else { return [] }
        var intervals: [ReplicaInterval] = []
        func add(_ from: Timestamp, _ until: Timestamp, _ nodes: Int) {
            let (from, until) = (max(from, start), min(until, end))
            if from < until, nodes > 0 { intervals.append(ReplicaInterval(from: from, until: until, nodes: nodes)) }
        }
        var (later, nodes) = (end, max(0, admitted.desiredReplicas))
        for record in scaling {
            guard let at = record.at else { continue }
            add(at, later, nodes)
            // If the clock was set back, do not count any interval twice.
            later = min(later, at)
            nodes = max(0, record.from)
        }
        // Before the oldest record: since the first admission, or since `start` if its time is unknown.
        add(admittedBy?.since ?? (scaling.isEmpty ? admittedBy?.at : nil) ?? start, later, nodes)
        return intervals.reversed()
    }
}
