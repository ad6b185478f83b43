import Gate
import JSON
import KubeCore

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

    /// Nil for pods that have ended, and for those that belong to the node: they go with it.
    ///
    /// - Parameters:
    ///   - budgets: the PodDisruptionBudgets of its namespace.
    ///   - prices: the PriceBooks describe devices, too.
    public init?(_ pod: JSONValue, budgets: [JSONValue], prices: PriceTable? = nil, at now: Timestamp) {
        let metadata = pod["metadata"]
        let owners = pod.owners.map(\.kind)
        let phase = pod[path: "status", "phase"]?.stringValue
        guard phase != "Succeeded", phase != "Failed", !owners.contains("DaemonSet"), !owners.contains("Node") else {
            return nil
        }
        key = ObjectKey(
            namespace: metadata?["namespace"]?.stringValue ?? "", name: metadata?["name"]?.stringValue ?? "")
        uid = metadata?["uid"]?.stringValue ?? ""
        let devices = PodDevices(pod: pod["spec"] ?? [:])
            .accelerators(claims: [:], prices: prices ?? PriceTable(books: [], at: now), gpuClass: nil)
        gpus = max(Accelerators.gpus(inUnits: devices.total), devices.unknown == nil ? 0 : 1)
        priority = Int(clamping: pod[path: "spec", "priority"]?.integerValue ?? 0)
        started = pod[path: "status", "startTime"]?.stringValue.flatMap(Timestamp.init(parsing:))
        if metadata?["deletionTimestamp"] != nil {
            obstacle = nil
        } else if Self.isProtected(pod, at: now) {
            obstacle = "pod \(key) has the annotation \(KarpenterKey.doNotDisrupt)"
        } else {
            obstacle = phase == "Pending" ? nil : Self.obstacle(to: pod, key, in: budgets)
        }
    }

    /// The value is `true`, or how long after its start the pod is protected.
    private static func isProtected(_ pod: JSONValue, at now: Timestamp) -> Bool {
        guard let value = pod[path: "metadata", "annotations", KarpenterKey.doNotDisrupt]?.stringValue else {
            return false
        }
        guard let time = DurationString(parsingWithoutDays: value) else { return value == "true" }
        let start = pod[path: "status", "startTime"]?.stringValue.flatMap(Timestamp.init(parsing:))
        return start.map { now - $0 < time.duration } ?? true
    }

    private static func obstacle(to pod: JSONValue, _ key: ObjectKey, in budgets: [JSONValue]) -> String? {
        var labels: [String: String] = [:]
        for (name, value) in pod[path: "metadata", "labels"]?.objectValue ?? [:] { labels[name] = value.stringValue }
        let matching = budgets.filter { budget in
            guard let selector = budget[path: "spec", "selector"] else { return false }
            // The API server has validated the selector. One that is unreadable here may match.
            return (try? LabelSelector(json: selector).matches(labels)) ?? true
        }
        let names = matching.map { $0[path: "metadata", "name"]?.stringValue ?? "" }
        // Kubernetes evicts no pod with two budgets.
        if names.count > 1 { return "pod \(key) has several PodDisruptionBudgets (\(names[0]), \(names[1]))" }
        guard let budget = matching.first, ProviderConditions.count(budget[path: "status", "disruptionsAllowed"]) == 0
        else { return nil }
        let isExempt =
            budget[path: "spec", "unhealthyPodEvictionPolicy"] == "AlwaysAllow"
            && !pod.isTrue(condition: "Ready")
        return isExempt ? nil : "PodDisruptionBudget \(names[0]) does not allow the eviction of pod \(key)"
    }
}

/// The pods of a node, or why they are unknown. Unknown does not mean that there are none.
public enum NodePods: Sendable, Hashable {
    case known([NodePod])
    case unknown(String)

    /// Empty if they are unknown.
    public var pods: [NodePod] { if case .known(let pods) = self { pods } else { [] } }

    var isEmpty: Bool { self == .known([]) }

    /// What a drain would cost, to be compared from the first number on: the highest priority of the pods with GPUs, their
    /// GPU seconds, their GPUs, and the number of all pods. Other pods are often system pods with a high priority.
    func loss(at now: Timestamp) -> [Int] {
        guard case .known(let pods) = self else { return [.max, .max, .max, .max] }
        let users = pods.filter { $0.gpus > 0 }
        let work = users.reduce(Int128(0)) {
            $0 + Int128($1.gpus) * Int128(max(0, (now - ($1.started ?? now)).components.seconds))
        }
        return [users.map(\.priority).max() ?? .min, Int(clamping: work), users.reduce(0) { $0 + $1.gpus }, pods.count]
    }

    var obstacle: String? { pods.lazy.compactMap(\.obstacle).first }
}

extension ResourceKind {
    /// Limits how many pods of a workload may be evicted at the same time.
    public static let podDisruptionBudget = ResourceKind(
        group: "policy", version: "v1", kind: "PodDisruptionBudget", plural: "poddisruptionbudgets")
}
