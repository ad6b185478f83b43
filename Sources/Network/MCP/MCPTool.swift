import JSON

/// A tool that an agent can call.
public struct MCPTool: Sendable {
    /// What an agent sends.
    public struct Call: Sendable, Hashable {
        public var arguments: JSONObject
        /// The agent's span, if it is traced.
        public var traceParent: String?

        public init(arguments: JSONObject, traceParent: String? = nil) {
            self.arguments = arguments
            self.traceParent = traceParent
        }
    }

    /// The answer of a tool.
    public enum Answer: Sendable, Hashable {
        case result(JSONObject)
        /// Why it did not work, and what to do. The agent reads it.
        case failure(String)
    }

    /// What a call can do. Clients decide by it whether to ask a person first, and whether to repeat a call.
    public enum Effect: Sendable, Hashable {
        case reads
        /// It can change or remove what exists. A call is idempotent if a repetition has no further effect.
        case writes(isIdempotent: Bool)
    }

    public var name: String
    public var description: String
    /// The JSON Schema of each argument.
    public var arguments: JSONObject
    public var required: [String]
    /// The arguments of some valid calls.
    public var examples: [JSONObject]
    /// The JSON Schema of every result.
    public var output: JSONObject?
    public var effect: Effect
    let call: @Sendable (Call) async -> Answer

    public init(
        _ name: String, _ description: String, arguments: JSONObject = [:], required: [String] = [],
        examples: [JSONObject] = [], output: JSONObject? = nil, effect: Effect = .reads,
        _ call: @escaping @Sendable (Call) async -> Answer
    ) {
        self.name = name
        self.description = description
        self.arguments = arguments
        self.required = required
        self.examples = examples
        self.output = output
        self.effect = effect
        self.call = call
    }

    var json: JSONValue {
        var input: JSONObject = [
            "type": "object", "properties": .object(arguments), "required": .array(required.map(JSONValue.string)),
            "additionalProperties": false,
        ]
        if !examples.isEmpty { input["examples"] = .array(examples.map(JSONValue.object)) }
        var tool: JSONObject = [
            "name": .string(name), "description": .string(description), "inputSchema": .object(input),
        ]
        tool["outputSchema"] = output.map(JSONValue.object)
        tool["annotations"] = [
            "readOnlyHint": .bool(effect == .reads), "destructiveHint": .bool(effect != .reads),
            "idempotentHint": .bool(effect != .writes(isIdempotent: false)), "openWorldHint": false,
        ]
        return .object(tool)
    }

    /// What is wrong with the names of some arguments; nil if nothing is. Each tool checks its values.
    func problem(with given: JSONObject) -> String? {
        if let missing = required.first(where: { given[$0]?.isNull != false }) {
            return "argument \(missing) is missing"
        }
        guard let unknown = given.first(where: { arguments[$0.key] == nil })?.key else { return nil }
        let known = arguments.map(\.key).joined(separator: ", ")
        return "there is no argument \(unknown.prefix(80)); \(name) has \(known.isEmpty ? "none" : known)"
    }
}
