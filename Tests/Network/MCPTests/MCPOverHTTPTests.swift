import JSON
import MCP
import Testing

@Suite("What a POST gets, by the revision of the protocol")
struct MCPOverHTTPTests {
    private let server = MCPServer(
        name: "test", version: "1", instructions: "ask",
        tools: [MCPTool("one", "Says one") { _ in .result(["number": 1]) }])

    private static let ping: JSONValue = ["jsonrpc": "2.0", "id": 1, "method": "ping"]
    private static let notice: JSONValue = ["jsonrpc": "2.0", "method": "notifications/initialized"]

    private static func message(_ method: String, tool: String = "one", isCurrent: Bool = false) -> JSONValue {
        var parameters: JSONObject = ["name": .string(tool)]
        if isCurrent {
            parameters["_meta"] = [
                "io.modelcontextprotocol/protocolVersion": "2026-07-28",
                "io.modelcontextprotocol/clientCapabilities": [:],
            ]
        }
        return ["jsonrpc": "2.0", "id": 7, "method": .string(method), "params": .object(parameters)]
    }

    /// The status, and the code of the error or 0.
    private func outcome(_ message: JSONValue, _ headers: [String: String] = [:]) async -> [Int64] {
        let reply = await server.reply(to: message.bytes()) { headers[$0] }
        return [Int64(reply.status), reply.message?[path: "error", "code"]?.integerValue ?? 0]
    }

    @Test("earlier revisions get errors with status 200", arguments: MCPServer.earlierRevisions)
    func earlier(_ revision: String) async {
        let headers = ["mcp-protocol-version": revision]
        #expect(await outcome(Self.message("resources/list"), headers) == [200, -32_601])
        #expect(await outcome(Self.message("tools/call", tool: "two"), headers) == [200, -32_602])
        #expect(await outcome(Self.notice, headers) == [202, 0])
    }

    @Test("the current revision gets 404 for a method and 400 for a tool that does not exist, and needs its metadata")
    func current() async {
        func send(_ method: String, _ tool: String, header: String? = nil, isCurrent: Bool = true) async -> [Int64] {
            await outcome(
                Self.message(method, tool: tool, isCurrent: isCurrent),
                ["mcp-protocol-version": "2026-07-28", "mcp-method": method, "mcp-name": header ?? tool])
        }
        #expect(await send("resources/list", "one") == [404, -32_601])
        #expect(await send("tools/call", "two") == [400, -32_602])
        #expect(await send("tools/call", "one", header: "=?base64?b25l?=") == [200, 0])
        #expect(await send("tools/call", "one", header: "=?base64?=") == [400, -32_020])
        #expect(await send("tools/call", "one", isCurrent: false) == [400, -32_602])
    }

    @Test("a header that lies, or names an unknown revision, gets 400 in every revision")
    func headers() async {
        let call = Self.message("tools/call")
        #expect(await outcome(call) == [200, 0])
        #expect(await outcome(call, ["mcp-name": "two"]) == [400, -32_020])
        #expect(await outcome([Self.ping, call], ["mcp-method": "ping"]) == [400, -32_020])
        #expect(await outcome(call, ["mcp-protocol-version": "1999-01-01"]) == [400, -32_022])
    }

    @Test("revision 2025-03-26 has batches, and later ones have none")
    func batches() async {
        let batch: JSONValue = [Self.ping, Self.notice, Self.message("tools/call")]
        let reply = await server.reply(to: batch.bytes()) { _ in nil }
        #expect(reply.status == 200 && reply.message?.arrayValue?.map { $0["id"] } == [1, 7])
        #expect(await outcome([Self.notice], ["mcp-protocol-version": "2025-03-26"]) == [202, 0])
        #expect(await outcome(batch, ["mcp-protocol-version": "2025-06-18"]) == [400, -32_600])
        for wrong in [[], [Self.message("initialize")], Array(repeating: Self.ping, count: 33)] {
            #expect(await outcome(.array(wrong)) == [400, -32_600])
        }
    }

    @Test("what is no request of JSON-RPC gets 400")
    func malformed() async {
        #expect(await server.reply(to: Array("{".utf8)) { _ in nil }.status == 400)
        #expect(await outcome(["jsonrpc": "2.0", "id": .null, "method": "ping"]) == [400, -32_600])
        #expect(await outcome(["id": 1, "method": "ping"]) == [400, -32_600])
    }
}
