import KubeCore

/// When the GPUs of a pool are idle.
public struct Idleness: SchemaObject {
    public var retireAfter: DurationString?
    public var query: String?
    public var below: FixedDecimal?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "retireAfter", \.retireAfter,
            """
            Pools scale down to their floor after their GPUs have been idle for this long. Autoscaled pools keep \
            their size. If a pool has its own retireAfterIdle, the shorter time applies.
            """
        ),
        .optional(
            "query", \.query,
            """
            Prometheus query that returns the GPU utilization of a pool as one number from 0 to 1. Interlock \
            replaces $namespace, $pool, $nodes and $window. Default: the utilization from NVIDIA's DCGM exporter.
            """,
            .minimumLength(1), .maximumLength(4096)),
        .optional(
            "below", \.below, "GPUs are idle below this utilization, from 0 to 1. Default: 0.05.",
            .pattern(#"^[01](\.[0-9]{1,6})?$"#)),
    ]
}
