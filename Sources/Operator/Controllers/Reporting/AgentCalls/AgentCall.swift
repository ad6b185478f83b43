import Cryptography
import Evidence
import Gate
import JSON
import KubeCore
import OpenTelemetry
import Text

/// A call of a model or a tool, as one span of an agent reports it.
///
/// It is the agent's own word: nothing proves it, and a missing one proves nothing.
struct AgentCall: Sendable, Hashable {
    enum Kind: Sendable, Hashable {
        case model
        case tool

        var act: String { self == .model ? ActName.modelCalled : ActName.toolCalled }
    }

    var kind: Kind
    var trace: String
    var span: String
    var parent: String
    /// The instrumentation that made the span.
    var library: String
    /// In nanoseconds since 1970.
    var time: ClosedRange<UInt64>
    /// The model that answered, or the tool.
    var name: String
    /// The model that was asked for.
    var requested: String?
    /// What the provider calls its answer.
    var answerID: String?
    var provider: String?
    var tokens: TokenCount?
    var hasFailed: Bool
    /// Prompts, answers, arguments and results. Most programs do not send them.
    var texts: [AgentText]
    var sender = SpanSettings.Sender.anyAgent

    /// Names go into the status, and a status that is too large would lose the cost.
    private static let maximumNameBytes = 256

    /// Nil for other spans.
    init?(_ span: ReceivedSpan) {
        guard Self.isIdentifier(span.trace, digits: 32), Self.isIdentifier(span.id, digits: 16),
            let kind = span.callKind
        else { return nil }
        self.kind = kind
        trace = span.trace
        self.span = span.id
        parent = Self.isIdentifier(span.parent, digits: 16) ? span.parent : ""
        library = Self.short(span.scope) ?? ""
        time = span.start...max(span.start, span.end)
        hasFailed = span.hasFailed
        answerID = Self.short(span.answerID)
        provider = Self.short(span.providerName)
        texts = span.texts(of: kind)
        switch kind {
        case .model:
            requested = Self.short(span.requestedModel)
            name = Self.short(span.answeringModel) ?? requested ?? "unknown"
            tokens = span.tokenCount
        case .tool: name = Self.short(span.toolName) ?? "unknown"
        }
    }

    private static func isIdentifier(_ text: String, digits: Int) -> Bool {
        text.utf8.count == digits && text.utf8.allSatisfy { (0x30...0x39).contains($0) || (0x61...0x66).contains($0) }
    }

    private static func short(_ name: String?) -> String? {
        name.map {
            $0.utf8.count > maximumNameBytes ? String(decoding: $0.utf8.prefix(maximumNameBytes), as: UTF8.self) : $0
        }
    }

    /// The act on the record of the task that the agent asked for.
    ///
    /// - Parameter repetition: for a call that is on record already, what this span adds. The lines then add up.
    func entry(
        of object: JournalObject, by agent: String, recordsText: Bool, repetition: DistinctCalls.Addition? = nil,
        at now: Timestamp
    ) -> JournalEntry {
        var details: JSONObject = ["trace": .string(trace), "span": .string(span), "isClaim": true]
        details["provider"] = provider.map(JSONValue.string)
        if let repetition {
            details["isRepeated"] = true
            details["inputTokens"] = tokens.map { _ in .integer(repetition.input) }
            details["outputTokens"] = tokens.map { _ in .integer(repetition.output) }
        } else if let tokens {
            details["inputTokens"] = .integer(tokens.input)
            details["cachedInputTokens"] = tokens.cachedInput > 0 ? .integer(tokens.cachedInput) : nil
            details["cacheWriteTokens"] = tokens.cacheWrite > 0 ? .integer(tokens.cacheWrite) : nil
            details["outputTokens"] = .integer(tokens.output)
        }
        for text in texts {
            details[text.name] = .string(text.digest)
            if recordsText { details["\(text.name)Text"] = .string(text.beginning) }
        }
        let count =
            repetition == nil
            ? tokens.map { ", \($0.input) input tokens, \($0.output) output tokens" } ?? ""
            : ", additional data for the same call"
        return JournalEntry(
            act: kind.act, at: now, id: "\(object.uid)/\(kind.act)/\(span)", object: object, by: agent,
            message: "\(name)\(count)\(hasFailed ? ", failed" : "")", details: details)
    }
}

/// A text of an agent: its digest, and as much of it as the journal takes.
struct AgentText: Sendable, Hashable {
    private static let maximumBytes = 16_384

    let name: String
    let digest: String
    let beginning: String

    init?(_ name: String, _ text: String?) {
        guard let text else { return nil }
        self.name = name
        digest = "sha256:" + Hexadecimal.text(Digest.sha256(text.utf8))
        beginning = String(decoding: text.utf8.prefix(Self.maximumBytes), as: UTF8.self)
    }
}
