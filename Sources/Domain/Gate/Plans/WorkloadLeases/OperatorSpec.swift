import InterlockAPI
import JSON

/// The containers and the pod counts in the spec of an operator's kind, such as a PyTorchJob or a RayCluster.
///
/// The definition of a kind computes its pods, but does not say which fields they come from, and field managers own fields.
struct OperatorSpec {
    private static let countFields: [String] = [
        "replicas", "minReplicas", "maxReplicas", "parallelism", "numNodes", "numOfHosts", "size",
    ]

    /// With their steps below the spec. Lists are often atomic, so one `*` stands for everything inside the outermost.
    private(set) var containers: [(steps: [String], value: JSONValue)] = []
    /// By their paths, summed over the items of a list.
    private(set) var counts: [String: Int] = [:]

    /// Empty for a kind with a single pod template in the usual place.
    init(_ spec: JSONValue?) {
        guard let spec, WorkloadEnding.pod(in: spec)?["containers"] == nil else { return }
        read(spec, at: [], isAutoscaled: false)
        // The container of a TrainJob.
        if let trainer = spec["trainer"] { containers.append((["trainer"], trainer)) }
    }

    private mutating func read(_ value: JSONValue, at steps: [String], isAutoscaled: Bool) {
        func below(_ step: String) -> [String] { steps.last == "*" ? steps : steps + [step] }
        for item in value.arrayValue ?? [] { read(item, at: below("*"), isAutoscaled: isAutoscaled) }
        if let own = value["containers"]?.arrayValue {
            containers += own.map { (steps.last == "*" ? steps : steps + ["containers", "*"], $0) }
            return
        }
        // Ray's autoscaler sets the replicas, and the next writer of the list becomes their owner.
        let isAutoscaled: Bool = isAutoscaled || value["enableInTreeAutoscaling"] == true
        for field in Self.countFields where field != "replicas" || !isAutoscaled {
            // Kubeflow runs one pod for a role without replicas.
            let fallback: Int64? = field == "replicas" && value["template"] != nil ? 1 : nil
            guard let count = value[field]?.integerValue ?? fallback else { continue }
            let path: String = "/" + (steps + [field]).joined(separator: "/")
            counts[path] = Int(Int32(clamping: (counts[path] ?? 0) + Int(Int32(clamping: count))))
        }
        for (key, member) in (value.objectValue ?? [:]).sorted(by: { $0.key < $1.key }) {
            read(member, at: below(key), isAutoscaled: isAutoscaled)
        }
    }
}
