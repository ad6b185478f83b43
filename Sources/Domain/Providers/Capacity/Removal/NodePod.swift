import Gate
import JSON
import KubeCore
import Text

/// A pod that a drain has to wait for.
public struct NodePod: Sendable, Hashable {
    public let key: ObjectKey
    public let uid: String
    /// Why it cannot be evicted now; nil if it can.
    public let obstacle: String?
    /// The accelerators that it requests, rounded up. A device that is not known to be something else counts as one.
    let gpus: Int
    let priority: Int
    let started: Timestamp?
    let owner: WorkOwner
    /// The UID of the object that replaces it.
    let controller: String?
    /// When that object started, if it is a job and was read. A pod on a replacement node is younger than its work.
    var jobStarted: Timestamp?
    /// The PodDisruptionBudget that its eviction counts against; nil if there is none.
    private(set) var budget: Budget?
    /// All running pods of its job or pod group; nil if it stops alone, or they were not read.
    var group: [NodePod]?

    struct Budget: Sendable, Hashable {
        let key: ObjectKey
        /// How many of its pods may be evicted now.
        let allowed: Int
    }

    /// Nil for pods that have ended, and for those that belong to the node: they go with it.
    ///
    /// - Parameters:
    ///   - budgets: the PodDisruptionBudgets of its namespace.
    ///   - prices: the PriceBooks describe devices, too.
    public init?(_ pod: JSONValue, budgets: [JSONValue], prices: PriceTable? = nil, at now: Timestamp) {
        let pod = PodView(pod)
        guard !pod.isFinished, !pod.object.owners.contains(where: { ["DaemonSet", "Node"].contains($0.kind) }) else {
            return nil
        }
        key = ObjectKey(namespace: pod.namespace, name: pod.name)
        uid = pod.uid ?? ""
        let devices = PodDevices(pod: pod.spec)
            .accelerators(claims: [:], prices: prices ?? PriceTable(books: [], at: now), gpuClass: nil)
        gpus = max(Accelerators.gpus(inUnits: devices.total), devices.unknown == nil ? 0 : 1)
        priority = pod.priority
        started = pod.startedAt
        owner = WorkOwner(of: pod)
        controller = pod.controller?.uid
        if pod.isBeingDeleted {
            obstacle = nil
        } else if Self.isProtected(pod, at: now) {
            obstacle = "pod \(key) has the annotation \(KarpenterKey.doNotDisrupt)"
        } else {
            let matching = pod.isPending ? [] : Self.budgets(of: pod, among: budgets)
            let names = matching.map { $0[path: "metadata", "name"]?.stringValue ?? "" }
            if let only = matching.first, matching.count == 1, let allowed = Self.evictions(of: pod, allowedBy: only) {
                budget = Budget(key: ObjectKey(namespace: key.namespace, name: names[0]), allowed: allowed)
            }
            // Kubernetes evicts no pod with two budgets.
            obstacle =
                names.count > 1
                ? "pod \(key) has several PodDisruptionBudgets (\(names[0]), \(names[1]))"
                : budget?.allowed == 0
                    ? "PodDisruptionBudget \(names[0]) does not allow the eviction of pod \(key)" : nil
        }
    }

    /// The value is `true`, or how long after its start the pod is protected.
    private static func isProtected(_ pod: PodView, at now: Timestamp) -> Bool {
        guard let value = pod.annotation(KarpenterKey.doNotDisrupt) else {
            return false
        }
        guard let time = DurationString(parsingWithoutDays: value) else { return value == "true" }
        return pod.startedAt.map { now - $0 < time.duration } ?? true
    }

    private static func budgets(of pod: PodView, among budgets: [JSONValue]) -> [JSONValue] {
        let labels: [String: String] = pod.labels
        return budgets.filter { budget in
            guard let selector = budget[path: "spec", "selector"] else { return false }
            // The API server has validated the selector. One that is unreadable here may match.
            return (try? LabelSelector(json: selector).matches(labels)) ?? true
        }
    }

    /// How many evictions a budget allows now; nil if that of this pod does not count, as in the eviction API.
    private static func evictions(of pod: PodView, allowedBy budget: JSONValue) -> Int? {
        func number(_ field: String) -> Int { ProviderConditions.count(budget[path: "status", field]) }
        let isHealthy = number("desiredHealthy") > 0 && number("currentHealthy") >= number("desiredHealthy")
        if !pod.isReady,
            isHealthy || budget[path: "spec", "unhealthyPodEvictionPolicy"] == "AlwaysAllow"
        {
            return nil
        }
        // After an edit, the status is still that of the earlier spec.
        let generation = budget[path: "metadata", "generation"]?.integerValue ?? 0
        let isCurrent = budget[path: "status", "observedGeneration"]?.integerValue ?? generation >= generation
        return isCurrent ? number("disruptionsAllowed") : 0
    }
}

/// The pods of a node, or why they are unknown. Unknown does not mean that there are none.
public enum NodePods: Sendable, Hashable {
    case known([NodePod])
    case unknown(String)

    /// Empty if they are unknown.
    public var pods: [NodePod] { if case .known(let pods) = self { pods } else { [] } }

    var isEmpty: Bool { self == .known([]) }

    /// What a drain stops; nil if the pods are unknown.
    var work: [Work]? { if case .known(let pods) = self { Work.all(of: pods) } else { nil } }

    /// The pods that lose their work in a drain, including those of the same jobs on other nodes.
    package var affected: [NodePod] { (work ?? []).flatMap(\.pods) }

    /// Why not all of them may be evicted now; nil if they may.
    var obstacle: String? { pods.lazy.compactMap(\.obstacle).first ?? budgetObstacle(beside: []) }

    /// The budget that does not allow the eviction of all these pods, together with those of other drains.
    ///
    /// Each eviction respects the budget by itself. But the deletion of a machine cannot be undone, and its grace period
    /// ends the pods that are left.
    func budgetObstacle(beside evicting: [NodePod]) -> String? {
        let own = Set(pods.map(\.key))
        for pod in pods {
            guard let budget = pod.budget else { continue }
            let here = pods.count { $0.budget?.key == budget.key }
            let elsewhere = Set(evicting.filter { $0.budget?.key == budget.key }.map(\.key)).subtracting(own).count
            guard here + elsewhere > budget.allowed else { continue }
            let allowed =
                "PodDisruptionBudget \(budget.key.name) allows \(NumberText.count(budget.allowed, "eviction"))"
            return here > budget.allowed
                ? "\(allowed), and the node has \(here) of its pods"
                : "\(allowed), and another node is being drained first"
        }
        return nil
    }
}

extension ResourceKind {
    /// Limits how many pods of a workload may be evicted at the same time.
    public static let podDisruptionBudget = ResourceKind(
        group: "policy", version: "v1", kind: "PodDisruptionBudget", plural: "poddisruptionbudgets")
}
