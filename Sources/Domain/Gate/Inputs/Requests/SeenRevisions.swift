import KubeCore

/// What the controller has seen of a workload's pods. Kubernetes keeps no history of readiness.
package struct SeenRevisions: Sendable, Hashable {
    /// Enough to look past the present revision and its restarts.
    static let historyLimit: Int = 4

    /// The revisions that have had a ready pod. The last one has become ready most recently.
    var ready: [String] = []
    var readySince: Timestamp = Timestamp(seconds: 0)
    /// Those whose pod had been ready for a while at its deletion. Without a probe, a crashing pod is ready for moments too.
    var healthy: [String] = []
    /// When one of the lists has last changed.
    var changedAt: Timestamp = Timestamp(seconds: 0)
}
