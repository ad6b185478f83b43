import JSON

/// What a model answered, and what it used.
struct ModelReply: Sendable, Hashable {
    enum Ending: Sendable, Hashable {
        case complete
        /// At a limit of tokens.
        case cutOff
        /// By the model, or by a filter of its server.
        case refused(String)
    }

    /// It may begin with thoughts.
    var text: String
    /// Nil if the server does not say it.
    var tokens: Int?
    var ending: Ending = .complete
}

extension ModelReply {
    /// Nil if the document is no answer of a model.
    init?(completion: JSONValue) {
        guard let choice = completion["choices"]?[0], choice.objectValue != nil else { return nil }
        let message = choice["message"]
        let parts = (message?["content"]?.arrayValue ?? []).filter { $0["type"] == "text" }
        text = message?["content"]?.stringValue ?? parts.compactMap { $0["text"]?.stringValue }.joined()
        if text.allSatisfy(\.isWhitespace) {
            // Under a schema, a model cannot end its thoughts, and some servers then take the whole answer for one.
            let thoughts = message?["reasoning_content"]?.stringValue ?? message?["reasoning"]?.stringValue ?? ""
            text = AnswerText.isOneObject(thoughts) ? thoughts : ""
        }
        tokens = Self.tokens(in: completion["usage"])
        if let refusal = message?["refusal"]?.stringValue, !refusal.isEmpty {
            ending = .refused(refusal)
        } else {
            switch choice["finish_reason"]?.stringValue {
            case "length", "model_length": ending = .cutOff
            case "content_filter": ending = .refused("a content filter on its server blocked the response")
            default: ending = .complete
            }
        }
    }

    private static func tokens(in usage: JSONValue?) -> Int? {
        func number(_ name: String) -> Int { Int(max(0, Int32(clamping: usage?[name]?.integerValue ?? 0))) }
        let tokens = max(number("total_tokens"), number("prompt_tokens") + number("completion_tokens"))
        return tokens > 0 ? tokens : nil
    }
}
