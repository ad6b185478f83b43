import Gate
import InterlockAPI
import KubeCore
import Metrics

/// The state of each pool as gauges. An unknown value has no series, and neither has a deleted pool.
struct PoolMetrics {
    private static let ready = "interlock_pool_ready"
    private static let admitted = "interlock_pool_admitted_size"
    private static let existing = "interlock_pool_existing_size"
    /// The metrics registry would merge any further series into one.
    static let mostPools = 500

    static let help = [
        // gauge: namespace, pool
        ready: "1 if the pool is Ready. Pool gauges cover the first 500 pools by namespace and name.",
        // gauge: namespace, pool
        admitted: "The admitted nodes of the pool, or its GPUs with sizeIn GPUs.",
        // gauge: namespace, pool
        existing: "The existing nodes of the pool, or their GPUs with sizeIn GPUs.",
    ]

    private struct Series: Hashable {
        let name: String
        let pool: ObjectKey
    }

    private let factory: any MetricsFactory
    private var gauges: [Series: Meter] = [:]

    init(factory: any MetricsFactory) { self.factory = factory }

    mutating func record(_ pools: [GPUNodePool]) {
        var values: [Series: Int] = [:]
        for pool in pools {
            let isReady = pool.status.conditions[ConditionType.ready]?.status == .yes
            values[Series(name: Self.ready, pool: pool.key)] = isReady ? 1 : 0
            values[Series(name: Self.admitted, pool: pool.key)] = pool.status.admitted?.desiredReplicas
            values[Series(name: Self.existing, pool: pool.key)] = pool.status.existingSize
        }
        for series in gauges.keys where values[series] == nil { gauges.removeValue(forKey: series)?.destroy() }
        for (series, value) in values {
            let labels = [("namespace", series.pool.namespace), ("pool", series.pool.name)]
            let gauge = gauges[series] ?? Meter(label: series.name, dimensions: labels, factory: factory)
            gauge.set(value)
            gauges[series] = gauge
        }
    }
}
