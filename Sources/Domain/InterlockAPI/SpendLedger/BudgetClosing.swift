import KubeCore

/// When a budget that charges what runs has closed its pools in a day or month, or expects to.
public struct BudgetClosing: SchemaObject {
    public static let maximumKept: Int = 256

    public var window: String = ""
    public var of: String?
    public var isClosed: Bool = false
    public var at: Timestamp?
    public var until: Timestamp?
    public var amount: Money?
    public var warnedAt: Timestamp?
    public var message: String = ""

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("window", \.window, "Day or Month."),
        .optional("of", \.of, "Namespace, agent or task of the amount. If empty, the total."),
        .required(
            "closed", \.isClosed,
            """
            Whether the closing time has been reached. Only a policy with enforcement Enforce then scales its \
            pools down.
            """),
        .optional("at", \.at, "When the pools closed, or will close if the same nodes keep running."),
        .optional("until", \.until, "End of the day or month."),
        .optional(
            "amount", \.amount,
            "Amount of the budget at that time; a higher one reopens the pools."
        ),
        .optional("warnedAt", \.warnedAt, "When Interlock warned of it."),
        .required("message", \.message, "Human-readable explanation."),
    ]
}
