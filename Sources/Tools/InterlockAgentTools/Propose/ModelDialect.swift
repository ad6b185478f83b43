import JSON

/// One form of a request. All servers take a model and messages; for each further field, there is one that refuses it.
struct ModelDialect: Sendable, Hashable {
    /// In the order in which they are tried, until a server takes one.
    ///
    /// Servers word their refusals as they like, and a refused request costs nothing, so none is interpreted. The old name
    /// of the limit comes first: servers that want the new one say so, while some that want the old one ignore the new.
    static let all: [ModelDialect] = [
        ModelDialect(hasSchema: true, limit: "max_tokens"),
        ModelDialect(hasSchema: true, limit: "max_completion_tokens"),
        ModelDialect(hasSchema: false, limit: "max_tokens"),
        ModelDialect(hasSchema: false, limit: "max_completion_tokens"),
        ModelDialect(hasSchema: true, limit: nil),
        ModelDialect(hasSchema: false, limit: nil),
    ]

    let hasSchema: Bool
    /// The name of the field that limits the answer.
    let limit: String?

    func body(of question: ModelQuestion, model: String) -> JSONValue {
        var body: JSONObject = ["model": .string(model), "messages": .array(question.messages.map(\.json))]
        if let limit { body[limit] = .integer(Int64(question.maximumTokens)) }
        if hasSchema {
            // It cannot be `strict`, which forbids an object with any fields, as the spec of a change is.
            body["response_format"] = [
                "type": "json_schema", "json_schema": ["name": "proposal", "schema": question.schema],
            ]
        }
        return .object(body)
    }
}
