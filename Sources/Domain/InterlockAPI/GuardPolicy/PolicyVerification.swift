import KubeCore

/// Checks for all tasks that a policy matches.
public struct PolicyVerification: SchemaObject {
    public var checks: [Verification] = []
    public var onFailure = OnFailure.rollback
    public var onMissingData: OnMissingData?

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection(
            "checks", \.checks, "Checks after each change of a task, in addition to its own.", .maximumItems(16),
            .itemsByKey(["name"])),
        .defaulted(
            "onFailure", \.onFailure, to: .rollback,
            """
            What happens when one of these checks fails. Rollback restores the earlier values, regardless of the \
            task's settings. Hold defers to the task's onFailure.
            """
        ),
        .optional(
            "onMissingData", \.onMissingData, "What happens to a task whose checks have no data for a long time."),
    ]
}

/// What happens to a task whose checks have no data for a long time.
public struct OnMissingData: SchemaObject {
    public var after = DurationString.minutes(30)
    public var action = OnFailure.hold

    public init() {}

    public static let fields: [Field<Self>] = [
        .defaulted("after", \.after, to: .minutes(30), "How long a check may have no data."),
        .defaulted(
            "action", \.action, to: .hold,
            "Hold keeps the changes and waits for data or a human. Rollback restores the earlier values."),
    ]
}
