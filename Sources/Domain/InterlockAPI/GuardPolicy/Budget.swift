/// The maximum cost of everything that a policy matches.
public struct Budget: SchemaObject {
    public var currency = ""
    public var maxHourly: Money?
    public var maxDaily: Money?
    public var maxMonthly: Money?
    public var timeZone: String?
    public var maxPerTask: Money?
    public var alertAt: [Int] = []
    /// The field `per`.
    public var division: BudgetDivision = .policy
    package var teamLabel: String?
    /// The field `onExhausted`.
    package var exhaustion: Exhaustion = .block
    /// Nil stands for `admitted`.
    public var charge: BudgetCharge?

    package static let defaultTeamLabel: String = "team"

    /// `division` without its case for teams, which reads as `namespace`.
    public var per: BudgetScope {
        get { BudgetScope(rawValue: division.rawValue) ?? .namespace }
        set { division = BudgetDivision(rawValue: newValue.rawValue) ?? .policy }
    }

    /// `exhaustion` without its case for workloads, which reads as `scaleToFloor`.
    public var onExhausted: OnExhausted {
        get { OnExhausted(rawValue: exhaustion.rawValue) ?? .scaleToFloor }
        set { exhaustion = Exhaustion(rawValue: newValue.rawValue) ?? .block }
    }

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "currency", \.currency,
            "Currency as an ISO 4217 code, such as USD. It must be the currency of the PriceBook.",
            .pattern("^[A-Z]{3}$"),
            .maximumLength(3)),
        .optional(
            "maxHourly", \.maxHourly, "Maximum cost per hour.", .pattern(Money.nonNegativePattern)),
        .optional(
            "maxDaily", \.maxDaily, "Maximum cost per calendar day.",
            .pattern(Money.nonNegativePattern)),
        .optional(
            "maxMonthly", \.maxMonthly, "Maximum cost per calendar month.",
            .pattern(Money.nonNegativePattern)),
        .optional(
            "timeZone", \.timeZone,
            "IANA time zone for the start of days and months, such as Europe/Berlin. Default: UTC.",
            .minimumLength(1), .maximumLength(64), .rule(ScheduleSyntax.timeZone)),
        .optional(
            "maxPerTask", \.maxPerTask, "Maximum that one task may add to the hourly cost.",
            .pattern(Money.nonNegativePattern)),
        .collection(
            "alertAt", \.alertAt, "Percentages of the budget at which Interlock sends an alert.", .setItems,
            .maximumItems(16),
            .eachItem([.minimum(1), .maximum(100)])),
        .defaulted(
            "per", \.division, to: .policy,
            "Scope of the amounts. With Policy, they apply to the total of all matching objects; otherwise to each team, namespace, agent or task."
        ),
        .optional(
            "teamLabel", \.teamLabel,
            """
            For per: Team, the namespace label that identifies the team. Namespaces without it share one amount. \
            Default: team.
            """,
            .minimumLength(1), .maximumLength(317)),
        .defaulted(
            "onExhausted", \.exhaustion, to: .block,
            """
            Action when a daily or monthly budget is exhausted. Block blocks changes that add cost. ScaleToFloor \
            also scales the matching pools down to their floor. EndWorkloads does both, and ends what agents have added to \
            workloads.
            """
        ),
        .optional(
            "charge", \.charge,
            """
            How an autoscaled pool counts toward daily and monthly budgets. Admitted reserves its full size. \
            Running counts the existing nodes, and Interlock closes the pool in time. Default: Admitted.
            """
        ),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "has(self.maxHourly) || has(self.maxDaily) || has(self.maxMonthly) || has(self.maxPerTask)",
            message: "set an amount: maxHourly, maxDaily, maxMonthly or maxPerTask"),
        SchemaRule("!has(self.teamLabel) || self.per == 'Team'", message: "teamLabel is only for per: Team"),
    ]
}

/// The scope of a budget's amounts.
public enum BudgetDivision: String, SchemaEnum {
    case policy = "Policy"
    case team = "Team"
    case namespace = "Namespace"
    case agent = "Agent"
    case task = "Task"
}

/// `BudgetDivision` as it was released. A further case would break the switches of programs that use the library.
public enum BudgetScope: String, SchemaEnum {
    case policy = "Policy"
    case namespace = "Namespace"
    case agent = "Agent"
    case task = "Task"
}

/// The reaction to a budget that is used up.
package enum Exhaustion: String, SchemaEnum {
    case block = "Block"
    case scaleToFloor = "ScaleToFloor"
    case endWorkloads = "EndWorkloads"
}

/// `Exhaustion` as it was released, for programs that use the library.
public enum OnExhausted: String, SchemaEnum {
    case block = "Block"
    case scaleToFloor = "ScaleToFloor"
}

/// What a budget charges for a pool that an autoscaler fills.
public enum BudgetCharge: String, SchemaEnum {
    case admitted = "Admitted"
    case running = "Running"
}
