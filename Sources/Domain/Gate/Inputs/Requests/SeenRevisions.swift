import KubeCore

/// What the controller has seen of a workload's pods since its start. Kubernetes keeps no history of readiness.
package struct SeenRevisions: Sendable, Hashable {
    /// The revision whose pod has become ready most recently.
    var lastReady: String?
    var readySince: Timestamp = Timestamp(seconds: 0)
    /// The last one whose pod was still ready at its deletion. Without a probe, a crashing pod is ready for moments too.
    var lastHealthy: String?
}
