import KubeCore

/// An everyday operation that Interlock recognizes in a change.
package enum RoutineOperation: String, SchemaEnum {
    case restart = "Restart"
    case scale = "Scale"
    case setImage = "SetImage"
    case setResources = "SetResources"
    /// Deletes or evicts a pod that its owner replaces.
    case deletePod = "DeletePod"
    case undoRollout = "UndoRollout"
    case pauseRollout = "PauseRollout"
    case resumeRollout = "ResumeRollout"
    case suspend = "Suspend"
    case resume = "Resume"
    case cordon = "Cordon"
    case uncordon = "Uncordon"
}

/// An operation that needs no approval within these bounds.
package struct RoutineRule: SchemaObject {
    package var operation: RoutineOperation = .restart
    package var kinds: [TargetKind] = []
    package var maxPerHour: Int?
    package var maxFactor: FixedDecimal?
    package var minReplicas: Int?
    package var maxReplicas: Int?
    package var repositories: [String] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("operation", \.operation, "Name of the operation."),
        .collection(
            "kinds", \.kinds, "Kinds on which the operation is routine. If empty, all that the policy matches.",
            .setItems,
            .maximumItems(16), .eachItem([.rule(TargetKind.isKnown)])),
        .optional(
            "maxPerHour", \.maxPerHour, "How often one agent or user may perform it per hour without approval.",
            .minimum(1), .maximum(100)),
        .optional(
            "maxFactor", \.maxFactor,
            """
            For Scale: the factor by which the replicas may increase or decrease within an hour. For \
            SetResources: the factor by which one change may alter a value. Default for SetResources: 2.
            """,
            .pattern(#"^[1-9][0-9]{0,5}(\.[0-9]{1,6})?$"#)),
        .optional("minReplicas", \.minReplicas, "For Scale: the minimum number of replicas. Default: 1.", .minimum(0)),
        .optional("maxReplicas", \.maxReplicas, "For Scale: the maximum number of replicas.", .minimum(1)),
        .collection(
            "repositories", \.repositories,
            "For SetImage: repositories other than that of the current image. * matches any text.", .setItems,
            .maximumItems(32), .eachItem([.minimumLength(1), .maximumLength(253)])),
    ]

    package static let rules: [SchemaRule] = [
        SchemaRule(
            "!has(self.maxFactor) || self.operation in ['Scale', 'SetResources']",
            message: "maxFactor is only for Scale and SetResources"),
        SchemaRule(
            "!(has(self.minReplicas) || has(self.maxReplicas)) || self.operation == 'Scale'",
            message: "minReplicas and maxReplicas are only for Scale"),
        SchemaRule(
            "!has(self.repositories) || self.operation == 'SetImage'", message: "repositories is only for SetImage"),
    ]
}

/// Values of one field that a change may set without approval.
package struct HarmlessValue: SchemaObject {
    package enum Place: String, SchemaEnum {
        case env = "Env"
        case label = "Label"
        case annotation = "Annotation"
        case imagePullSecret = "ImagePullSecret"
        case runtimeClassName = "RuntimeClassName"
        case priorityClassName = "PriorityClassName"
    }

    package var field: Place = .env
    package var name: String?
    package var values: [String] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required(
            "field", \.field, "Field of a pod or container. Label and Annotation are those of the target itself."),
        .optional(
            "name", \.name, "For Env, Label and Annotation: its name. * matches any text.", .minimumLength(1),
            .maximumLength(317)),
        .required(
            "values", \.values, "Harmless values. * matches any text.", .setItems, .minimumItems(1), .maximumItems(32),
            .eachItem([.maximumLength(253)])),
    ]

    package static let rules: [SchemaRule] = [
        SchemaRule(
            "has(self.name) == (self.field in ['Env', 'Label', 'Annotation'])",
            message: "Env, Label and Annotation need a name, and the other fields take none")
    ]
}
