import KubeCore

/// A plan in words, for the people who decide on it. The digest does not cover it.
public struct PlanExplanation: SchemaObject {
    /// A release without explanations leaves an earlier one in the status when it writes another plan.
    public var digest: String = ""
    public var cause: String = ""
    package var advice: String?
    public var changes: [ExplainedChange] = []
    public var lease: DurationString?
    public var onFailure: OnFailure?
    public var hourlyOfJobs: Money?
    public var totalOfJobs: Money?
    public var currency: String?
    public var worstCasePeriod: DurationString?
    public var rules: [ExplainedRule] = []
    public var budgets: [BudgetEffect] = []
    public var budgetsAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("digest", \.digest, "Digest of the plan that is explained."),
        .required("cause", \.cause, "Why the plan has its impact."),
        .optional("advice", \.advice, "How an administrator can let such a change pass without the baseline approval."),
        .collection("changes", \.changes, "What each change does, in order.", .atomicItems),
        .optional("lease", \.lease, "How long the changes last. Omitted if the task has no lease."),
        .optional("onFailure", \.onFailure, "What the task does after a failure. Omitted for a direct edit."),
        .optional("hourlyOfJobs", \.hourlyOfJobs, "Part of the added hourly cost that ends with the Jobs."),
        .optional(
            "totalOfJobs", \.totalOfJobs,
            "Maximum cost of all Jobs until their deadlines, with their share of the nodes of pools."),
        .optional("currency", \.currency, "Currency of totalOfJobs."),
        .optional("worstCasePeriod", \.worstCasePeriod, "Time for which the worst case counts the added hourly cost."),
        .collection("rules", \.rules, "Why CEL rules require approval, warn or deny.", .atomicItems),
        .collection("budgets", \.budgets, "Limits of the matching budgets, before and after the plan.", .atomicItems),
        .optional("budgetsAt", \.budgetsAt, "When the amounts of the budgets were computed."),
    ]
}

/// What one change does, in words.
public struct ExplainedChange: SchemaObject {
    public var name: String = ""
    public var action: String = ""
    /// It follows the action and the namespace without a separator of its own: ` from 2 to 6 nodes`, `, 14 nodes`.
    public var detail: String = ""
    public var loss: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the change."),
        .required("action", \.action, "The action and its object, such as Scale up pool h100."),
        .observed("detail", \.detail, "Rest of the sentence, with sizes and fields."),
        .optional("loss", \.loss, "What cannot be restored by a later change. Omitted if the change is reversible."),
    ]
}

/// Why a rule in CEL asks, warns or denies.
public struct ExplainedRule: SchemaObject {
    public var rule: String = ""
    public var message: String?
    public var facts: [String] = []
    public var expression: String = ""

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("rule", \.rule, "Rule, as policy/rule."),
        .optional("message", \.message, "The rule's own message. Omitted if it has none."),
        .collection(
            "facts", \.facts, "Parts of the expression that determined the result, with their values.", .atomicItems),
        .required("expression", \.expression, "Expression of the rule. A long one is shortened."),
    ]
}

/// What a plan does to one limit of a budget.
public struct BudgetEffect: SchemaObject {
    public var policy: String = ""
    public var window: String = ""
    public var scope: String?
    public var currency: String = ""
    public var limit: Money = .zero
    public var before: Money?
    public var after: Money?
    public var lasting: Money?
    public var unreservedHourly: Money?
    public var closedUntil: Timestamp?
    public var problem: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("policy", \.policy, "GuardPolicy with the budget."),
        .required("window", \.window, "What is limited: Task, Hour, Day or Month."),
        .optional("scope", \.scope, "Namespace, agent or task that has the limit. Omitted if all share it."),
        .required("currency", \.currency, "Currency of the amounts."),
        .required("limit", \.limit, "Amount of the budget."),
        .optional("before", \.before, "Amount that is spent and committed without the plan."),
        .optional("after", \.after, "Amount that is spent and committed with the plan."),
        .optional("lasting", \.lasting, "Cost of a whole day or month with the plan, if that exceeds the limit."),
        .optional(
            "unreservedHourly", \.unreservedHourly,
            "For a budget that charges for running nodes: the maximum that autoscaled pools add per hour."),
        .optional("closedUntil", \.closedUntil, "Until when that budget has closed these pools."),
        .optional("problem", \.problem, "Why the amounts are unknown."),
    ]
}
