import JSON

/// Answers the messages of the Model Context Protocol for some tools. It reads and writes nothing itself.
///
/// Clients of revision 2026-07-28 name the revision in each request. Earlier ones begin with `initialize`. Both work at the
/// same time, because no request depends on an earlier one.
public struct MCPServer: Sendable {
    public static let revisions = ["2026-07-28"]
    public static let earlierRevisions = ["2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05"]
    /// For every transport.
    public static let maximumMessageBytes = 1 << 20
    /// The only revision with batches, and the one of a request over HTTP that names none.
    static let batchRevision = "2025-03-26"
    /// The calls of a batch run at the same time.
    static let maximumBatch = 32

    let name: String
    let version: String
    /// How an agent should use the tools.
    let instructions: String
    let tools: [MCPTool]
    /// What `tools/list` shows, if that is less than all that can be called.
    package var listed: [MCPTool]?

    public init(name: String, version: String, instructions: String, tools: [MCPTool]) {
        self.name = name
        self.version = version
        self.instructions = instructions
        self.tools = tools
    }

    /// The answer to a message or a batch; nil for notifications and for answers of the client.
    public func answer(_ message: JSONValue) async -> JSONValue? {
        guard let batch = message.arrayValue else { return await answer(one: message) }
        if let problem = Self.problem(withBatch: batch) { return Self.message(.null, error: problem) }
        let answers = await withTaskGroup(of: (Int, JSONValue?).self) { group in
            for (index, message) in batch.enumerated() { group.addTask { (index, await answer(one: message)) } }
            var answers = [JSONValue?](repeating: nil, count: batch.count)
            for await (index, answer) in group { answers[index] = answer }
            return answers.compactMap(\.self)
        }
        return answers.isEmpty ? nil : .array(answers)
    }

    private static func problem(withBatch batch: [JSONValue]) -> MCPError? {
        guard (1...maximumBatch).contains(batch.count) else {
            return MCPError(.invalidRequest, "a batch has 1 to \(maximumBatch) messages")
        }
        guard batch.allSatisfy({ MCPRequest.revision(of: $0) == nil && $0["method"] != "initialize" }) else {
            return MCPError(.invalidRequest, "only revision \(batchRevision) has batches, and only after initialize")
        }
        return nil
    }

    private func answer(one message: JSONValue) async -> JSONValue? {
        let id = MCPRequest.id(of: message)
        guard let method = message["method"]?.stringValue else {
            let isAnswer = message["result"] != nil || message["error"] != nil
            return isAnswer ? nil : Self.message(id, error: MCPError(.invalidRequest, "a request needs a method"))
        }
        guard message["id"] != nil else { return nil }
        guard !id.isNull, message["jsonrpc"] == "2.0" else {
            let rule = "a request needs jsonrpc 2.0, and a string or an integer as its id"
            return Self.message(id, error: MCPError(.invalidRequest, rule))
        }
        do throws(MCPError) {
            let request = try MCPRequest(method, message["params"])
            var result = try await result(of: request)
            if request.isCurrent {
                result["resultType"] = "complete"
                result["_meta"] = ["io.modelcontextprotocol/serverInfo": identity]
            }
            return ["jsonrpc": "2.0", "id": id, "result": .object(result)]
        } catch {
            return Self.message(id, error: error)
        }
    }

    public static func message(_ id: JSONValue, error: MCPError) -> JSONValue {
        ["jsonrpc": "2.0", "id": id, "error": error.json]
    }

    private var identity: JSONValue { ["name": .string(name), "version": .string(version)] }

    private func result(of request: MCPRequest) async throws(MCPError) -> JSONObject {
        switch request.method {
        case "server/discover" where request.isCurrent:
            return [
                "supportedVersions": .array(Self.revisions.map(JSONValue.string)), "capabilities": ["tools": [:]],
                "instructions": .string(instructions), "ttlMs": 3_600_000, "cacheScope": "private",
            ]
        case "initialize" where !request.isCurrent:
            let wanted = request.parameters["protocolVersion"]?.stringValue ?? ""
            return [
                "protocolVersion": .string(
                    Self.earlierRevisions.contains(wanted) ? wanted : Self.earlierRevisions[0]),
                "capabilities": ["tools": [:]], "serverInfo": identity, "instructions": .string(instructions),
            ]
        case "ping" where !request.isCurrent: return [:]
        case "tools/list":
            var result: JSONObject = ["tools": .array((listed ?? tools).map(\.json))]
            if request.isCurrent { (result["ttlMs"], result["cacheScope"]) = (3_600_000, "private") }
            return result
        case "tools/call": return try await call(request.parameters)
        default: throw MCPError(.unknownMethod, "there is no method \(request.method.prefix(80))")
        }
    }

    private func call(_ parameters: JSONObject) async throws(MCPError) -> JSONObject {
        guard let tool = tools.first(where: { $0.name == parameters["name"]?.stringValue }) else {
            let names = tools.map(\.name).joined(separator: ", ")
            throw MCPError(.invalidParameters, "there is no such tool; the tools are \(names)")
        }
        let arguments = try MCPRequest.object(parameters["arguments"], named: "arguments")
        if let problem = tool.problem(with: arguments) { return Self.failure(problem) }
        let trace = parameters["_meta"]?["traceparent"]?.stringValue
        switch await tool.call(MCPTool.Call(arguments: arguments, traceParent: trace)) {
        case .failure(let message): return Self.failure(message)
        case .result(let result):
            return [
                "content": [["type": "text", "text": .string(JSONValue.object(result).text())]],
                "structuredContent": .object(result), "isError": false,
            ]
        }
    }

    private static func failure(_ message: String) -> JSONObject {
        ["content": [["type": "text", "text": .string(message)]], "isError": true]
    }
}
