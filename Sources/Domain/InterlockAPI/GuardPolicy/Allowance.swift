import KubeCore

/// What an allowance can permit.
package enum AllowedAction: String, SchemaEnum {
    case restart = "Restart"
    case scale = "Scale"
    case setImage = "SetImage"
    case setResources = "SetResources"
    /// Changes the environment, command or probes of pods, or the settings of a ConfigMap, Service or autoscaler.
    case reconfigure = "Reconfigure"
    case label = "Label"
    case create = "Create"
    /// Deletes a pod or a Job that has finished or never started.
    case cleanup = "Cleanup"
    /// Stops what the requester has recently created, or reverses its own recent change.
    case revert = "Revert"
    /// Moves a workload without a ready pod, runs a CronJob's unchanged template, or returns to the last ready revision.
    case repair = "Repair"
    case exec = "Exec"
    /// Sets or removes one of the allowance's `values`.
    case setValue = "SetValue"
    /// Deletes or evicts a pod that its owner replaces.
    case deletePod = "DeletePod"
    case undoRollout = "UndoRollout"
    case pauseRollout = "PauseRollout"
    case resumeRollout = "ResumeRollout"
    case suspend = "Suspend"
    case resume = "Resume"
    case cordon = "Cordon"
    case uncordon = "Uncordon"
    /// Every change, whatever its impact. The plan keeps that impact, and only the baseline approval is waived.
    case any = "Any"

    /// Nil for the actions that plans do not list under `routine`.
    package var operation: RoutineOperation? { RoutineOperation(rawValue: rawValue) }
}

/// One entry of `spec.allow`: what the requesters that a policy matches may do without approval.
package struct Allowance: SchemaObject {
    package var actions: [AllowedAction] = []
    package var kinds: [TargetKind] = []
    package var upTo: Ceilings?
    package var lease: DurationString?
    package var maxPerHour: Int?
    package var maxFactor: FixedDecimal?
    package var minReplicas: Int?
    package var maxReplicas: Int?
    package var repositories: [String] = []
    package var values: [HarmlessValue] = []
    package var commands: [String] = []
    package var serviceAccounts: [String] = []
    package var warmPools: [String] = []

    package init() {}

    private static let names: SchemaConstraint = .eachItem([.minimumLength(1), .maximumLength(253)])

    package static let fields: [Field<Self>] = [
        .collection(
            "actions", \.actions,
            "Actions that need no approval. Any is every change, including deletions. Without actions, the entry only opens its kinds.",
            .setItems, .maximumItems(32)),
        .collection(
            "kinds", \.kinds,
            "Kinds that the entry applies to, and that agents can therefore change. Default: match.kinds, or else the built-in kinds that have these actions.",
            .setItems, .maximumItems(64), .eachItem([.rule(TargetKind.isKnown)])),
        .optional("upTo", \.upTo, "Ceilings. A change that exceeds one requires approval."),
        .optional(
            "lease", \.lease,
            "Lease of the workloads to which these actions add GPUs, unless they ask for a shorter one. A longer lease, or none, requires approval."
        ),
        .optional(
            "maxPerHour", \.maxPerHour,
            "How often one agent or user may perform these actions per hour, on these kinds and in the policy's namespaces.",
            .minimum(1), .maximum(100)),
        .optional(
            "maxFactor", \.maxFactor,
            """
            For Scale: the factor by which the replicas may increase or decrease within an hour. For \
            SetResources: the factor by which one change may alter a value. Default for SetResources: 2, \
            or no limit for an increase within a ceiling in upTo.
            """,
            .pattern(#"^[1-9][0-9]{0,5}(\.[0-9]{1,6})?$"#)),
        .optional("minReplicas", \.minReplicas, "For Scale: the minimum number of replicas. Default: 1.", .minimum(0)),
        .optional("maxReplicas", \.maxReplicas, "For Scale: the maximum number of replicas.", .minimum(1)),
        .collection(
            "repositories", \.repositories,
            "For SetImage: repositories other than that of the current image. * matches any text.", .setItems,
            .maximumItems(32), names),
        .collection(
            "values", \.values, "For SetValue: the values that a change may set or remove.", .maximumItems(32),
            .atomicItems),
        .collection(
            "commands", \.commands,
            "For Exec: commands that may run without standard input. * matches any text within a word, and a last word ... any further arguments.",
            .setItems, .maximumItems(32), names),
        .collection(
            "serviceAccounts", \.serviceAccounts,
            "Service accounts other than default that a change may give to pods. * matches any text.", .setItems,
            .maximumItems(32), names),
        .collection(
            "warmPools", \.warmPools, "SandboxWarmPools from which a task may get a sandbox. * matches any text.",
            .setItems, .maximumItems(32), names),
    ]

    /// Fields that only some actions read. An entry that has one without such an action would not limit what it seems to.
    package static let settings: [(field: String, actions: [AllowedAction])] = [
        ("maxFactor", [.scale, .setResources]), ("minReplicas", [.scale]), ("maxReplicas", [.scale]),
        ("lease", [.create, .scale, .resume, .any]), ("repositories", [.setImage]), ("values", [.setValue]),
        ("commands", [.exec]),
    ]

    package static let rules: [SchemaRule] =
        settings.map { field, actions in
            let tests: String = actions.map { "'\($0.rawValue)' in self.actions" }.joined(separator: " || ")
            return SchemaRule(
                "!has(self.\(field)) || (has(self.actions) && (\(tests)))",
                message: "\(field) requires the action \(actions.map(\.rawValue).joined(separator: " or "))")
        } + [
            SchemaRule(
                "has(self.actions) || !(has(self.upTo) || has(self.maxPerHour))",
                message: "upTo and maxPerHour require actions"),
            SchemaRule(
                "!has(self.actions) || !('Any' in self.actions) || size(self.actions) == 1",
                message: "Any includes all other actions, so it needs an entry of its own"),
        ]
}

/// The most that an allowed change may add.
package struct Ceilings: SchemaObject {
    package var hourly: Money?
    package var dailyTotal: Money?
    package var gpus: Int?
    package var cpus: FixedDecimal?
    package var memory: String?
    package var pods: Int?

    package init() {}

    package static let fields: [Field<Self>] = [
        .optional(
            "hourly", \.hourly,
            "Increase of the cost per hour, in the currency of the PriceBooks. It includes the requester's recent changes that needed no approval."
        ),
        .optional(
            "dailyTotal", \.dailyTotal,
            "What GPU workloads can cost until their lease or deadline ends them, with the requester's other unapproved ones of the last 24 hours. Starting one without an end exceeds it."
        ),
        .optional("gpus", \.gpus, "GPUs of a workload or pool, after a change that adds some.", .minimum(0)),
        .optional("cpus", \.cpus, "CPUs that all pods of a workload request, after a change that adds some."),
        .optional(
            "memory", \.memory,
            "Memory that all pods of a workload request, after a change that adds some, such as 64Gi.",
            .pattern("^[0-9]{1,9}(Mi|Gi|Ti)$"), .maximumLength(11)),
        .optional("pods", \.pods, "Pods of a workload, after a change that adds some.", .minimum(0)),
    ]
}
