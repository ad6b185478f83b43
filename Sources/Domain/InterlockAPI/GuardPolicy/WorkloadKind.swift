/// Describes which pods the objects of one kind run. Interlock's built-in definitions have the same form.
package struct WorkloadKind: SchemaObject {
    package var kind: TargetKind = .job
    package var version: String?
    package var creates: [TargetKind] = []
    package var createdLabel: String?
    package var references: String?
    package var variables: [RuleVariable] = []
    package var replicas: String?
    package var podSets: [WorkloadPodSet] = []
    package var unknown: [WorkloadCondition] = []
    package var suspended: String?
    package var finished: String?
    package var deadline: String?
    package var schedule: WorkloadSchedule?
    package var autoscaler: WorkloadAutoscaler?
    package var notReady: [WorkloadCondition] = []
    package var scaleFields: [String] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("kind", \.kind, "Kind with its API group, such as RayCluster.ray.io."),
        .optional(
            "version", \.version,
            "API version in which Interlock lists existing objects, such as v1. Required by podSets and autoscaler.",
            .maximumLength(63), .pattern("^[a-z][a-z0-9]*$")),
        .collection(
            "creates", \.creates, "Ignored, because pods are measured whatever owns them.", .maximumItems(16),
            .setItems),
        .optional(
            "createdLabel", \.createdLabel, "Ignored, because pods are measured whatever owns them.",
            .minimumLength(1), .maximumLength(317)),
        .optional(
            "references", \.references,
            "CEL expression for a list of maps with apiVersion, kind and name. The other expressions read these objects as references['Kind/name'].",
            .minimumLength(1), .maximumLength(8192)),
        .collection(
            "variables", \.variables, "Named expressions. Each can use those before it.", .maximumItems(32),
            .itemsByKey(["name"])),
        .optional(
            "replicas", \.replicas,
            "CEL expression for the number of copies of all pod sets. An autoscaler's range replaces it. Default: one copy, and an autoscaler makes the number unknown.",
            .minimumLength(1), .maximumLength(8192)),
        .collection(
            "podSets", \.podSets, "Groups of identical pods. Without any, the kind runs no pods and costs nothing.",
            .maximumItems(16), .itemsByKey(["name"])),
        .collection(
            "unknown", \.unknown, "Conditions under which the pods of an object are unknown.", .maximumItems(16),
            .atomicItems),
        .optional(
            "suspended", \.suspended, "CEL expression that is true if the object is stopped and runs no pods.",
            .minimumLength(1), .maximumLength(8192)),
        .optional(
            "finished", \.finished, "CEL expression that is true if the object has ended.", .minimumLength(1),
            .maximumLength(8192)),
        .optional(
            "deadline", \.deadline,
            "CEL expression for the seconds after which all pods are stopped, or 0. With a schedule, it applies to each run.",
            .minimumLength(1), .maximumLength(8192)),
        .optional("schedule", \.schedule, "When the pod sets run, for a kind that starts them repeatedly."),
        .optional("autoscaler", \.autoscaler, "What an object scales, for a kind that sets the replicas of workloads."),
        .collection(
            "notReady", \.notReady,
            "Conditions under which a task still waits for the object. Default: the conditions Ready, Reconciling and Stalled decide.",
            .maximumItems(16), .atomicItems),
        .collection(
            "scaleFields", \.scaleFields,
            """
            Fields that only set a number of pods, such as /spec/workers/*/replicas. A small change to them \
            needs no approval.
            """,
            .maximumItems(32), .setItems, .eachItem([.maximumLength(253), .pattern("^/spec(/[^/ ]+)+$")])),
    ]
}

/// Pods of a workload that are alike.
package struct WorkloadPodSet: SchemaObject {
    package var name: String = ""
    package var forEach: String?
    package var pod: String = ""
    package var minCount: String?
    package var maxCount: String?
    package var currentCount: String?
    package var unlimited: [WorkloadCondition] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the pod set.", .minimumLength(1), .maximumLength(63)),
        .optional(
            "forEach", \.forEach,
            "CEL expression for a list. The pod set exists once for each element, which its expressions read as item.",
            .minimumLength(1), .maximumLength(8192)),
        .required(
            "pod", \.pod, "CEL expression for a PodSpec, or for a list of partial PodSpecs that are merged in order.",
            .minimumLength(1), .maximumLength(8192)),
        .optional(
            "minCount", \.minCount, "CEL expression for the minimum number of pods. Default: maxCount.",
            .minimumLength(1), .maximumLength(8192)),
        .optional(
            "maxCount", \.maxCount, "CEL expression for the maximum number of pods. Default: 1.", .minimumLength(1),
            .maximumLength(8192)),
        .optional(
            "currentCount", \.currentCount,
            "Ignored, because spend is measured from pods.",
            .minimumLength(1), .maximumLength(8192)),
        .collection(
            "unlimited", \.unlimited, "Conditions under which the number of pods has no maximum.", .maximumItems(8),
            .atomicItems),
    ]
}

/// The times at which a workload starts its pods.
package struct WorkloadSchedule: SchemaObject {
    package var cron: String = ""
    package var overlaps: String?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required(
            "cron", \.cron, "CEL expression for a schedule with five fields, as in a CronJob.", .minimumLength(1),
            .maximumLength(8192)),
        .optional(
            "overlaps", \.overlaps,
            "CEL expression that is true if a run can start before the previous one has ended. Default: true.",
            .minimumLength(1), .maximumLength(8192)),
    ]
}

/// The workload that an autoscaler scales, and the replicas that it can set.
package struct WorkloadAutoscaler: SchemaObject {
    package var target: String = ""
    package var minReplicas: String?
    package var maxReplicas: String = ""

    package init() {}

    package static let fields: [Field<Self>] = [
        .required(
            "target", \.target,
            "CEL expression for a map with the apiVersion (default: apps/v1), kind (default: Deployment) and name of the workload. An empty map means none.",
            .minimumLength(1), .maximumLength(8192)),
        .optional(
            "minReplicas", \.minReplicas, "CEL expression for the minimum number of replicas. Default: 0.",
            .minimumLength(1), .maximumLength(8192)),
        .required(
            "maxReplicas", \.maxReplicas, "CEL expression for the maximum number of replicas.", .minimumLength(1),
            .maximumLength(8192)),
    ]
}

/// A condition on a workload, with its explanation.
package struct WorkloadCondition: SchemaObject {
    package var when: String = ""
    package var message: String?
    package var messageExpression: String?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required(
            "when", \.when, "CEL expression that is true if the condition applies.", .minimumLength(1),
            .maximumLength(8192)),
        .optional("message", \.message, "Human-readable explanation.", .minimumLength(1), .maximumLength(1024)),
        .optional(
            "messageExpression", \.messageExpression, "CEL expression for the explanation, instead of message.",
            .minimumLength(1), .maximumLength(8192)),
    ]
}
