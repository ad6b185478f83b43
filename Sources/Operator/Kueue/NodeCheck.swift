import InterlockAPI
import JSON
import KubeCore

/// An AdmissionCheck that asks for nodes of a GPUNodePool or, without a pool, for the permission to start a Job.
struct NodeCheck: Sendable, Hashable {
    static let controllerName = "interlock.dev/nodes"
    private static let defaultAgent = "kueue"
    private static let defaultLease = DurationString.hours(24)

    enum Annotation {
        static let namespace = "interlock.dev/namespace"
        static let agent = "interlock.dev/agent"
        static let lease = "interlock.dev/lease"
    }

    var name: String
    var generation: Int
    /// Nil if it checks only limits and budgets.
    var pool: String?
    /// Of the pool and the tasks; nil for that of each workload.
    var namespace: String?
    var agent: String
    var lease: DurationString
    /// Why it cannot be used; nil if it can.
    var problem: String?
    /// The state and message of its condition Active.
    var active: [String]

    /// Nil if it belongs to another controller.
    init?(json: JSONValue) throws(DecodingFailure) {
        guard json[path: "spec", "controllerName"]?.stringValue == Self.controllerName else { return nil }
        let metadata = try ObjectMeta(json: json["metadata"] ?? .null)
        name = metadata.name
        generation = metadata.generation
        let parameters = json[path: "spec", "parameters"]
        pool = parameters?["name"]?.stringValue
        namespace = metadata.annotations[Annotation.namespace]
        agent = metadata.annotations[Annotation.agent] ?? Self.defaultAgent
        let length = metadata.annotations[Annotation.lease]
        lease = length.flatMap { DurationString(parsing: $0) } ?? Self.defaultLease
        if parameters == nil {
            // Such a check was probably meant to have a pool, and would start workloads without their nodes.
            if namespace != nil || length != nil {
                problem =
                    "the annotations \(Annotation.namespace) and \(Annotation.lease) need a GPUNodePool in spec.parameters"
            }
        } else if parameters?["apiGroup"]?.stringValue != InterlockGroup.name
            || parameters?["kind"]?.stringValue != GPUNodePool.kind.kind || (pool ?? "").isEmpty
        {
            problem = "spec.parameters must name a GPUNodePool of \(InterlockGroup.name)"
        } else if let length, DurationString(parsing: length) == nil {
            problem = "the annotation \(Annotation.lease) must be a duration such as 24h"
        }
        let condition = json.condition("Active")
        active = [condition?.status?.rawValue ?? "", condition?.message ?? ""]
    }

    func poolKey(for workload: ObjectKey) -> ObjectKey? {
        pool.map { ObjectKey(namespace: namespace ?? workload.namespace, name: $0) }
    }

    /// Queues with a check that is not active start nothing.
    var condition: Condition {
        let purpose =
            pool.map { "workloads get nodes from GPUNodePool \($0)" } ?? "Jobs start within limits and budgets"
        return Condition(
            type: "Active", status: problem == nil ? .yes : .no, reason: problem == nil ? "Active" : "BadParameters",
            message: problem ?? purpose, observedGeneration: generation)
    }
}
