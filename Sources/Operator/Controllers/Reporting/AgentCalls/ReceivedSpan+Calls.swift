import Gate
import JSON
import OpenTelemetry

/// What a span says about a call, in the names of OpenTelemetry's GenAI conventions, OpenLLMetry and OpenInference.
///
/// The names have changed, and programs send old and new ones.
extension ReceivedSpan {
    /// Longer parameters are not searched for the model's name.
    private static let maximumParameterBytes: Int = 16_384

    /// Nil for other spans. Spans of whole agents repeat the tokens of their model calls, so they do not count.
    var callKind: AgentCall.Kind? {
        let operation =
            text("gen_ai.operation.name", "openinference.span.kind", "llm.request.type", "traceloop.span.kind")
            ?? String(decoding: name.utf8.prefix(32).prefix { $0 != UInt8(ascii: " ") }, as: UTF8.self)
        switch operation {
        case "chat", "text_completion", "generate_content", "embeddings", "LLM", "EMBEDDING": return .model
        case "completion", "embedding": return text("llm.request.type") == nil ? nil : .model
        case "execute_tool", "TOOL": return .tool
        case "tool": return text("traceloop.span.kind") == nil ? nil : .tool
        default: return nil
        }
    }

    var answeringModel: String? {
        text("gen_ai.response.model", "llm.response.model_name", "llm.model_name", "embedding.model_name")
            .flatMap { $0.isEmpty ? nil : $0 }
    }

    var requestedModel: String? {
        if let name = text("gen_ai.request.model", "llm.request.model_name") { return name }
        guard let parameters = text("llm.invocation_parameters"), parameters.utf8.count <= Self.maximumParameterBytes
        else { return nil }
        // Libraries cut long values off. The model that answered is still known.
        return (try? JSONValue(parsing: Array(parameters.utf8)))?["model"]?.stringValue
    }

    var toolName: String? { text("gen_ai.tool.name", "tool.name", "traceloop.entity.name") }
    var providerName: String? { text("gen_ai.provider.name", "gen_ai.system", "llm.provider", "llm.system") }
    var answerID: String? { text("gen_ai.response.id", "gen_ai.tool.call.id").flatMap { $0.isEmpty ? nil : $0 } }

    var tokenCount: TokenCount? {
        let input = integer("gen_ai.usage.input_tokens", "gen_ai.usage.prompt_tokens", "llm.token_count.prompt")
        let output = integer(
            "gen_ai.usage.output_tokens", "gen_ai.usage.completion_tokens", "llm.token_count.completion")
        guard input != nil || output != nil else { return nil }
        let read = Self.bounded(
            integer(
                "gen_ai.usage.cache_read.input_tokens", "gen_ai.usage.cache_read_input_tokens",
                "llm.token_count.prompt_details.cache_read"))
        let written = Self.bounded(
            integer(
                "gen_ai.usage.cache_write.input_tokens", "gen_ai.usage.cache_creation.input_tokens",
                "gen_ai.usage.cache_creation_input_tokens", "llm.token_count.prompt_details.cache_write"))
        // The conventions count the cache as part of the input. Some libraries pass on Anthropic's number without it.
        let whole = read + written > input ?? 0 ? Self.bounded(input) + read + written : input ?? 0
        return TokenCount(input: whole, cachedInput: read, cacheWrite: written, output: output ?? 0)
    }

    func texts(of kind: AgentCall.Kind) -> [AgentText] {
        let texts =
            switch kind {
            case .model:
                [
                    AgentText("prompt", content("gen_ai.input.messages", "gen_ai.prompt", "input.value")),
                    AgentText("answer", content("gen_ai.output.messages", "gen_ai.completion", "output.value")),
                ]
            case .tool:
                [
                    AgentText(
                        "arguments", content("gen_ai.tool.call.arguments", "input.value", "traceloop.entity.input")),
                    AgentText("result", content("gen_ai.tool.call.result", "output.value", "traceloop.entity.output")),
                ]
            }
        return texts.compactMap(\.self)
    }

    /// An agent can report any number, and three of these can be added.
    private static func bounded(_ tokens: Int64?) -> Int64 { min(max(0, tokens ?? 0), .max / 4) }
}
