import JSON
import KubeCore

/// An action that nobody approved. Rates and scale factors count those of the last hour.
package struct RecentOperation: SchemaObject {
    package static let maximumKept: Int = 512

    package var operation: AllowedAction = .restart
    package var kind: TargetKind?
    package var requester: String?
    package var agent: String?
    package var namespace: String = ""
    package var at: Timestamp?
    package var count: Int = 1
    package var field: String?
    package var lowest: Int?
    package var highest: Int?
    package var added: Int?
    package var restoredGPUs: Int?
    package var restoredReplicas: Int?
    package var restoredStrategy: JSONObject?
    package var restoredPodGPUs: Int?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("operation", \.operation, "Name of the operation."),
        .optional("kind", \.kind, "Kind of its target."),
        .optional("requester", \.requester, "User who requested it."),
        .optional("agent", \.agent, "Agent that requested it."),
        .required("namespace", \.namespace, "Namespace of its target."),
        .optional("at", \.at, "When Interlock admitted it last."),
        .required("count", \.count, "Number of operations that the entry combines."),
        .optional("field", \.field, "For Scale: the target and its field."),
        .optional("lowest", \.lowest, "For Scale: the lowest replica count before it."),
        .optional("highest", \.highest, "For Scale: the highest replica count before it."),
        .optional("added", \.added, "For Scale: the replicas that it added, less those that it removed."),
        .optional(
            "restoredGPUs", \.restoredGPUs,
            "For Scale: the most GPUs of the target while a sync tool reverts the change. The field is then only the target's name."
        ),
        .optional("restoredReplicas", \.restoredReplicas, "For Scale: the replicas that a sync tool will restore."),
        .optional("restoredStrategy", \.restoredStrategy, "For Scale: the rollout strategy that it will restore."),
        .optional(
            "restoredPodGPUs", \.restoredPodGPUs, "For Scale: the GPUs of each pod, if its sync will replace the pods."),
    ]
}
