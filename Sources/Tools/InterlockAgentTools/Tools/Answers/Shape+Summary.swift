import JSON

extension Shape.Member {
    /// The summary as the command line prints it, too. The schema names its members, and leaves their inside open.
    static func summary(_ summary: @escaping @Sendable (Root) -> JSONValue?) -> Self {
        let types: [(String, JSONValue)] = [
            ("sentence", "string"), ("headline", "string"), ("impact", "string"), ("impactCause", "string"),
            ("digest", "string"), ("admitted", "boolean"), ("changes", "array"), ("cost", "object"), ("term", "object"),
            ("undo", "object"), ("budgets", "array"), ("rules", "array"), ("approvals", "object"),
            ("evictions", "array"), ("owners", "array"),
        ]
        let schema: JSONObject = [
            "type": "object", "properties": .object(JSONObject(types.map { ($0.0, ["type": $0.1]) })),
            "required": ["sentence", "impact"],
        ]
        return Self(
            "summary", "The plan as approvers see it. Omitted if there is no plan.", schema: schema, isAlways: false,
            value: summary)
    }
}
