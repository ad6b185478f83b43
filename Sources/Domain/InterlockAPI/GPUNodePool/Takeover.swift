import KubeCore

/// A pool has taken over the provider's object of an earlier pool, such as after a restore.
///
/// The earlier pool may have had more nodes, for a lease or a change of which this pool knows nothing. Those are kept
/// until a change of `spec.replicas` is admitted.
package struct Takeover: SchemaObject {
    /// A backup tool restores objects one by one, so machines can appear this long after their pool.
    private static let settlingTime: Duration = .seconds(3_600)

    package var at: Timestamp?
    package var replicas: Int?
    package var size: Int = 0
    package var kept: Int?

    package init() {}

    package static let fields: [Field<Self>] = [
        .optional("at", \.at, "When the pool took the object over."),
        .optional("replicas", \.replicas, "Admitted spec.replicas at that time. Another value ends the takeover."),
        .required("size", \.size, "Admitted size at that time, with leases and scale-downs."),
        .optional("kept", \.kept, "Nodes that Interlock keeps, if they exceed the admitted size."),
    ]

    package init(by status: GPUNodePoolStatus, at now: Timestamp) {
        at = now
        replicas = (status.base ?? status.admitted)?.replicas
        size = status.admitted?.desiredReplicas ?? 0
    }

    /// The takeover with the nodes that exist now; nil if it has ended.
    package func following(_ status: GPUNodePoolStatus, existing: Int, at now: Timestamp) -> Takeover? {
        let current = Takeover(by: status, at: now)
        let isSettling = current.size == size && now - (at ?? now) < Self.settlingTime
        guard current.replicas == replicas else { return nil }
        // Nodes that appear later are not those of the earlier pool.
        let nodes = isSettling ? existing : min(existing, kept ?? 0)
        var next = self
        next.kept = nodes > current.size ? nodes : nil
        return isSettling || next.kept != nil ? next : nil
    }
}
