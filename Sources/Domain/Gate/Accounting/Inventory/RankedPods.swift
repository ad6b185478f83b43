/// Pods that a change starts beside those that run, and for which the scheduler can stop others.
struct RankedPods: Sendable {
    /// The same for a write that is repeated.
    var origin: String = ""
    var count: Int = 0
    let workload: WorkloadID?
    let selection: NodeSelection
    let priority: PodPriority
    var demand: PodDemand
    let labels: [String: String]
}
