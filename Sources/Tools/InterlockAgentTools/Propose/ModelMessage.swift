import JSON

/// One message of a conversation with a model.
struct ModelMessage: Sendable, Hashable {
    /// There is none for the system, because the templates of some models refuse it.
    enum Role: String, Sendable {
        case user, assistant
    }

    var role: Role
    var text: String

    var json: JSONValue { ["role": .string(role.rawValue), "content": .string(text)] }
}

/// A conversation, and the limits of its next answer.
struct ModelQuestion: Sendable {
    var messages: [ModelMessage]
    /// Servers may ignore it, so each answer is checked anyway.
    var schema: JSONValue
    /// Of the answer, with its thoughts.
    var maximumTokens: Int
    /// For all attempts, and the pauses between them.
    var time: Duration
}
