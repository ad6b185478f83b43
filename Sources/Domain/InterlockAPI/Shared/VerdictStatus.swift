import JSON

/// The strictest decision of all rules, and the decision of each rule.
public struct VerdictStatus: SchemaObject {
    public var decision = Decision.allow
    public var rules: [RuleVerdict] = []
    public var warnings: [RuleVerdict] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("decision", \.decision, "Strictest decision of all rules."),
        .collection("rules", \.rules, "Decision of each rule that applies.", .atomicItems),
        .collection(
            "warnings", \.warnings, "Decisions of policies with enforcement Warn. They do not block changes.",
            .atomicItems),
    ]

    /// What tells one verdict from another in the journal. Without kinds and codes, so that it is the same as in
    /// releases that stored none.
    package var identity: JSONValue {
        var identity = json
        for (field, verdicts) in [("rules", rules), ("warnings", warnings)] where !verdicts.isEmpty {
            identity[field] = .array(
                verdicts.map { verdict in
                    var json = verdict.json
                    for later in ["kind", "code", "values"] { json[later] = nil }
                    return json
                })
        }
        return identity
    }
}
