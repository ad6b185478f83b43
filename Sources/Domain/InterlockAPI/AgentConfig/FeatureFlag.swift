import KubeCore

/// A feature that some sessions of an agent have.
public struct FeatureFlag: SchemaObject {
    public var name = ""
    public var percentage = 100
    public var until: Timestamp?
    public var isDangerous = false

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "name", \.name, "Name of the feature.", .pattern("^[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?$"),
            .maximumLength(63)),
        .defaulted("percentage", \.percentage, to: 100, "Percentage of sessions.", .minimum(0), .maximum(100)),
        .optional("until", \.until, "When the feature is turned off for all sessions."),
        .defaulted(
            "dangerous", \.isDangerous, to: false,
            "Whether Interlock turns the feature off while the agent is disabled or halted, or its circuit breaker is open."
        ),
    ]
}

/// Who changed a feature flag last.
public struct FlagChange: SchemaObject {
    /// Flags that were removed stay on record until newer changes need the room.
    public static let maximumKept = 128

    public var name = ""
    public var setting = ""
    public var changedBy: String?
    public var changedAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the feature."),
        .required("setting", \.setting, "New setting, as in: 25% of sessions."),
        .optional("changedBy", \.changedBy, "User who requested the change."),
        .optional("changedAt", \.changedAt, "When Interlock admitted the change."),
    ]
}
