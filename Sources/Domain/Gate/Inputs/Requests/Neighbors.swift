import InterlockAPI
import JSON
import KubeCore

/// Other objects of a target's namespace, as far as the effects of its change depend on them.
package struct Neighbors: Sendable, Hashable {
    /// The objects of one kind that have these labels.
    package struct Query: Sendable, Hashable {
        package let kind: ResourceKind
        package var labels: [String: String] = [:]
        package var isMetadataOnly: Bool = false
        /// Nil for that of the target.
        package var namespace: String?

        /// As in `PlannedEffect.affected`.
        func title(of object: JSONValue) -> String {
            "\(kind.kind) \(namespace.map { $0 + "/" } ?? "")\(PodView(object).name)"
        }

        /// For a built-in kind.
        package static func all(_ kind: TargetKind) -> Query { Query(kind: kind.inVersion1) }

        static func pods(_ labels: [String: String] = [:]) -> Query {
            Query(kind: ResourceKind(group: "", version: "v1", kind: "Pod", plural: "pods"), labels: labels)
        }

        static let services = Query(kind: ResourceKind(group: "", version: "v1", kind: "Service", plural: "services"))
        static let jobs = Query(kind: ResourceKind(group: "batch", version: "v1", kind: "Job", plural: "jobs"))
        static let cronJobs = Query(
            kind: ResourceKind(group: "batch", version: "v1", kind: "CronJob", plural: "cronjobs"))
        static let autoscalers = Query(
            kind: ResourceKind(
                group: "autoscaling", version: "v2", kind: "HorizontalPodAutoscaler", plural: "horizontalpodautoscalers"
            ))
        static let budgets = Query(
            kind: ResourceKind(
                group: "policy", version: "v1", kind: "PodDisruptionBudget", plural: "poddisruptionbudgets"))
        static let referenceGrants = Query(
            kind: ResourceKind(
                group: ServiceRoute.gatewayGroup, version: "v1beta1", kind: "ReferenceGrant", plural: "referencegrants")
        )
        static let networkPolicies = Query(
            kind: ResourceKind(
                group: "networking.k8s.io", version: "v1", kind: "NetworkPolicy", plural: "networkpolicies"))
    }

    package enum Answer: Sendable, Hashable {
        case found([JSONValue])
        case forbidden
    }

    /// The replicas that another change of the same request adds to a workload.
    struct PlannedPods: Sendable, Hashable {
        let labels: [String: String]
        let count: Int
    }

    /// The kinds that are read to see whether they will replace their pods.
    static let podOwners: [TargetKind] = [.deployment, .statefulSet, .daemonSet, .job]

    /// Empty for files, which have no cluster to ask.
    package var answers: [Query: Answer] = [:]
    var plannedPods: [PlannedPods] = []
    /// Whether they are read with the rights of an agent. What it may not list says nothing about the controller's verdict, so the
    /// preview names that beside its answer.
    package var areOfPreview: Bool = false

    package init() {}

    /// Empty unless all objects of the kind were read.
    func objects(of kind: TargetKind) -> [JSONValue] {
        guard case .found(let objects)? = answers[.all(kind)] else { return [] }
        return objects
    }

    /// The API server itself refuses an eviction that a disruption budget does not allow, and the client then retries.
    package static var ofEviction: Neighbors {
        var neighbors = Neighbors()
        neighbors.answers[.budgets] = .found([])
        return neighbors
    }
}

extension TargetKind {
    /// For a built-in kind with a namespace, whose resource is known without discovery.
    package var inVersion1: ResourceKind { ResourceKind(group: group, version: "v1", kind: name, plural: usualPlural) }
}

extension TargetChange {
    /// For a new Job: whether its namespace has a CronJob, of which it could be a run.
    package var isBesideCronJobs: Bool { !state.neighbors.objects(of: .cronJob).isEmpty }

    /// The PodDisruptionBudget as the change leaves it; nil for a deletion, and for other kinds.
    package var resultingDisruptionBudget: JSONValue? {
        let budgets: ResourceKind = Neighbors.Query.budgets.kind
        guard kind.name == budgets.kind, kind.group == budgets.group, operation == .apply, let after else { return nil }
        return ["metadata": ["name": .string(target)], "spec": after, "status": state.status ?? [:]]
    }

    /// The change with further budgets among its neighbors; nil if its effects depend on no budget.
    package func held(byDisruptionBudgets further: [JSONValue]) -> TargetChange? {
        guard case .found(let stored)? = state.neighbors.answers[.budgets] else { return nil }
        var change: TargetChange = self
        change.state.neighbors.answers[.budgets] = .found(stored + further)
        return change
    }
}
