import KubeCore

/// The people who can admit a change in an emergency, without approvals and despite freezes.
public struct BreakGlass: SchemaObject {
    public var from = BreakGlassSet()
    public var validFor = DurationString.minutes(15)
    public var reviewWithin = DurationString.hours(24)

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("from", \.from, "Users and groups who can use break-glass."),
        .defaulted(
            "validFor", \.validFor, to: .minutes(15),
            "How long a break-glass approval is valid after Interlock first saw it. Maximum: 1h."),
        .defaulted(
            "reviewWithin", \.reviewWithin, to: .hours(24),
            "Time within which another user must review the change. From 1m to 720h."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            """
            !\(DurationString.isWritten("self.validFor")) \
            || \(DurationString.isWritten("self.validFor", from: DurationString(milliseconds: 1), to: .hours(1)))
            """,
            message: "validFor must be longer than 0s and at most 1h"),
        SchemaRule(
            """
            !\(DurationString.isWritten("self.reviewWithin")) \
            || \(DurationString.isWritten("self.reviewWithin", from: .minutes(1), to: .hours(720)))
            """,
            message: "reviewWithin must be between 1m and 720h"),
    ]
}

/// Users of the API server, by name or by group.
public struct BreakGlassSet: SchemaObject {
    public var groups: [String] = []
    public var users: [String] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection(
            "groups", \.groups, "Kubernetes groups.", .setItems, .minimumItems(1), .maximumItems(64),
            .eachItem([.minimumLength(1), .maximumLength(253)])),
        .collection(
            "users", \.users, "Kubernetes user names.", .setItems, .minimumItems(1), .maximumItems(256),
            .eachItem([.minimumLength(1), .maximumLength(253)])),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule("has(self.groups) || has(self.users)", message: "set groups or users")
    ]
}
