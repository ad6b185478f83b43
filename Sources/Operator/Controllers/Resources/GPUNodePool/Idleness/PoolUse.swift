import InterlockAPI
import KubeCore
import Prometheus
import Providers

/// The GPU utilization of a pool, from 0 to 1, or why it is unknown.
enum PoolUse: Sendable, Hashable {
    /// With the name of the busiest node, if the query returns one value per node.
    case used(Double, by: String?)
    /// Unknown utilization is never treated as idle.
    case unknown(String)

    /// The utilization from the answer to one query.
    ///
    /// - Parameter nodes: the nodes that must all have a value; nil if the query returns one value for the whole pool.
    init(_ samples: [PrometheusSample], nodes: [PoolMachine]?) {
        if let sample = samples.first(where: { !(0...1).contains($0.value) }) {
            self = .unknown("the query returned \(sample.value); make it return a number from 0 to 1")
            return
        }
        self = nodes.map { Self.ofNodes(samples, $0) } ?? Self.ofPool(samples)
    }

    private static func ofPool(_ samples: [PrometheusSample]) -> PoolUse {
        guard samples.count == 1, let only = samples.first else {
            return .unknown(
                "the query returned \(samples.count) values; make it return a single value, for example with max(…)"
            )
        }
        return .used(only.value, by: nil)
    }

    private static func ofNodes(_ samples: [PrometheusSample], _ nodes: [PoolMachine]) -> PoolUse {
        var uses: [String: Double] = [:]
        for sample in samples {
            for name in IdlenessCriteria.nodeLabels.compactMap({ sample.labels[$0] }) {
                uses[name] = max(sample.value, uses[name] ?? 0)
            }
        }
        let missing = nodes.map(\.name).filter { uses[$0] == nil }.sorted()
        if let first = missing.first {
            let others = missing.count == 1 ? "" : " and \(missing.count - 1) more"
            return .unknown(
                "Prometheus has no GPU utilization for node \(first)\(others); check that it scrapes the node's exporter"
            )
        }
        // A scale-down can remove any node, so one busy node makes the pool busy.
        let busiest = nodes.compactMap { node in uses[node.name].map { (node.name, $0) } }.max { $0.1 < $1.1 }
        guard let busiest else { return .unknown("the pool has no nodes") }
        return .used(busiest.1, by: busiest.0)
    }

    /// The higher utilization; unknown if one of both is.
    func orMore(_ other: PoolUse) -> PoolUse {
        switch (self, other) {
        case (.unknown, _): self
        case (_, .unknown): other
        case (.used(let one, _), .used(let two, _)): one >= two ? self : other
        }
    }
}
