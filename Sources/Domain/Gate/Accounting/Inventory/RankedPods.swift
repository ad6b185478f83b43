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
    let namespace: String

    /// Whether its anti-affinity selects a pod.
    func avoids(_ labels: [String: String], in namespace: String) -> Bool {
        PodDemand.terms(demand.avoided, in: self.namespace, select: labels, in: namespace)
    }
}
