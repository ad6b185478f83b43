import HTTP
import HTTPServer
import InterlockClient
import JSON
import Synchronization
import Testing

@testable import InterlockAgentTools
@testable import InterlockCheck

@Suite("Servers of models", .timeLimit(.minutes(10)))
struct ModelServerTests {
    private typealias Behaviour = @Sendable (_ body: JSONValue, _ number: Int) -> HTTPServer.Response

    /// Its time passes only by sleeping, which takes none.
    private final class SkippingClock: Clock, Sendable {
        private let start: ContinuousClock.Instant = .now
        let pauses: Mutex<[Duration]> = Mutex([])

        var now: ContinuousClock.Instant { start + pauses.withLock { $0.reduce(.zero, +) } }
        var minimumResolution: Duration { .zero }

        func sleep(until deadline: ContinuousClock.Instant, tolerance: Duration?) async throws {
            let pause = deadline - now
            pauses.withLock { $0.append(pause) }
        }
    }

    private final class Requests: Sendable {
        let all: Mutex<[HTTPServer.Request]> = Mutex([])
    }

    private struct Run {
        /// The number of nodes that was found, or why there is none.
        var end: String
        var requests: [HTTPServer.Request]
        var bodies: [JSONValue]
        var pauses: [Duration]
    }

    private static func scale(_ nodes: Int) -> String {
        #"{"reason":"r","changes":[{"target":{"kind":"GPUNodePool","name":"l4"},"spec":{"replicas":\#(nodes)}}]}"#
    }

    private static func answer(_ message: JSONValue, finish: JSONValue = "stop") -> HTTPServer.Response {
        let body: JSONValue = [
            "choices": [["finish_reason": finish, "message": message]], "usage": ["total_tokens": 900],
        ]
        return HTTPServer.Response(status: 200, body: .bytes(body.bytes()))
    }

    private static func proposal(_ nodes: Int) -> HTTPServer.Response { answer(["content": .string(scale(nodes))]) }

    private static func refusal(_ status: Int, _ error: JSONValue = "no", wait: String? = nil) -> HTTPServer.Response {
        var response = HTTPServer.Response(status: status, body: .bytes((["error": error] as JSONValue).bytes()))
        response.headers["Retry-After"] = wait
        return response
    }

    /// The gate allows at most 4 nodes.
    private func run(
        at path: String = "/v1", tokens: Int = 100_000, _ behaviour: @escaping Behaviour
    ) async throws -> Run {
        let (requests, clock) = (Requests(), SkippingClock())
        let server = HTTPServer(configuration: HTTPServer.Configuration()) { request in
            let number = requests.all.withLock {
                $0.append(request)
                return $0.count
            }
            return behaviour((try? JSONValue(parsing: request.body)) ?? .null, number)
        }
        let port = try await server.start().port
        let client = try ModelClient(
            address: "http://127.0.0.1:\(port)\(path)", model: "m", environment: ["OPENAI_API_KEY": "secret-key\n"],
            clock: clock)
        let allowed = CheckedChange(
            kind: "AgentTask", namespace: "n", name: "t", place: SourcePlace(source: ""), answer: .allowed)
        var planner = ModelPlanner(
            objective: "faster", agent: "helper", namespace: "n",
            ask: { try await client.answer(to: $0, progress: $1) },
            judge: { $0.pool?.replicas ?? .max <= 4 ? .passes(allowed) : .fails("at most 4 nodes") })
        planner.limits.tokens = tokens
        var end = ""
        do {
            switch try await planner.run(knowing: "Pools: l4") {
            case .found(let task, _): end = "\(task.pool?.replicas ?? -1) nodes"
            case .nothing(let reason): end = reason
            }
        } catch let error as ClientError {
            end = error.message
        }
        await server.shutdown()
        let all = requests.all.withLock { $0 }
        return Run(
            end: end, requests: all, bodies: try all.map { try JSONValue(parsing: $0.body) },
            pauses: clock.pauses.withLock { $0 })
    }

    @Test(
        "a server gets a request that it takes, with the schema and a limit where it can, and is not taught twice",
        arguments: [
            ([], 400, ["max_tokens", "response_format"]),
            (["temperature", "max_tokens"], 400, ["max_completion_tokens", "response_format"]),
            (["temperature", "response_format"], 400, ["max_tokens"]),
            (["max_completion_tokens", "response_format"], 422, ["max_tokens"]),
            (["max_tokens", "response_format"], 400, ["max_completion_tokens"]),
            (["max_tokens", "max_completion_tokens"], 400, ["response_format"]),
            (["max_tokens", "max_completion_tokens", "response_format"], 400, []),
        ] as [([String], Int, [String])])
    func dialects(refused: [String], status: Int, sent: [String]) async throws {
        let run = try await run { body, _ in
            if refused.contains(where: { body[$0] != nil }) { return Self.refusal(status) }
            return Self.proposal(body["messages"]?.arrayValue?.count == 1 ? 9 : 3)
        }
        #expect(run.end == "3 nodes")
        #expect(run.bodies.count { $0["messages"]?.arrayValue?.count == 3 } == 1)
        #expect(run.bodies.last?.objectValue.map { Set($0.keys) } == Set(sent + ["model", "messages"]))
    }

    @Test("a request that is refused in each form ends with the server's words, and without the key")
    func refused() async throws {
        #expect(
            try await run { _, _ in Self.refusal(400, ["message": "too long"]) }.end
                == "the model server responded 400: too long")
        let wrongKey = try await run { _, _ in Self.refusal(401, ["message": "secret-key is wrong"]) }
        #expect(wrongKey.end == "the model server responded 401: *** is wrong; check the key in OPENAI_API_KEY")
        #expect(wrongKey.requests.count == 1)
        #expect(try await run { _, _ in Self.refusal(200, "no credit") }.end.hasSuffix("message: no credit"))
    }

    @Test("a busy server is asked again when it says so, but not for ever")
    func busy() async throws {
        let once = try await run { _, number in number == 1 ? Self.refusal(429, wait: "7") : Self.proposal(3) }
        #expect(once.end == "3 nodes" && once.pauses == [.seconds(7)])
        let always = try await run { _, _ in Self.refusal(503, wait: "nan") }
        #expect(always.pauses == [1, 2, 4, 8, 16].map { .seconds($0) } && always.end.contains("called 6 times"))
        for wait in ["3600", "1e99", "Fri, 01 Jan 2100 00:00:00 GMT"] {
            let late = try await run { _, _ in Self.refusal(429, wait: wait) }
            #expect(late.pauses.isEmpty && late.end.hasSuffix("would exceed --max-time"))
        }
        #expect(try await run { _, _ in Self.refusal(429, ["code": "insufficient_quota"]) }.requests.count == 1)
    }

    @Test("the proposal is found among thoughts and prose, in parts, and where the server took it for a thought")
    func forms() async throws {
        let (draft, good) = (Self.scale(2), Self.scale(3))
        let texts = [
            "<think>I could say \(draft).</think>\n\(good)", "Or {this\"? \(draft)</think>\(good)",
            "First \(draft), but better:\n```json\n\(good)\n```\nThat is {\"replicas\": 3}, as in {x}.",
            good.dropLast() + #","lease":null}"#, good.dropLast() + #","lease":""}"#,
            #"{"reason":"a } and <think>""# + good.dropFirst(#"{"reason":"r""#.count),
        ]
        let others: [JSONValue] = [
            ["content": [["type": "thinking", "text": .string(draft)], ["type": "text", "text": .string(good)]]],
            ["content": .string(good), "reasoning_content": .string(draft)],
            ["content": .null, "reasoning_content": .string(good)],
        ]
        for message in texts.map({ ["content": .string($0)] as JSONValue }) + others {
            let run = try await run { _, _ in Self.answer(message) }
            #expect(run.end == "3 nodes" && run.requests.count == 1, "\(message.text())")
        }
    }

    @Test("a draft is no proposal, and the model is asked again without its thoughts or an empty message")
    func drafts() async throws {
        let draft = Self.scale(2)
        let texts = [
            "<think>\(draft)</think>No.", "<think>\(draft)", "\(draft) Better: \(Self.scale(4).dropLast())",
            #"{"reason":"r","changes":{"target":{}}}"#, String(repeating: #"{""#, count: 5_000),
        ]
        let others: [JSONValue] = [["content": .null, "reasoning": .string("Maybe \(draft)")], [:]]
        for message in texts.map({ ["content": .string($0)] as JSONValue }) + others {
            let run = try await run { _, number in number == 1 ? Self.answer(message) : Self.proposal(3) }
            #expect(run.end == "3 nodes", "\(message.text().prefix(200))")
            let repeated = try #require(run.bodies.last?["messages"]?[1]?["content"]?.stringValue)
            #expect(!repeated.isEmpty && !repeated.contains("<think>"))
        }
    }

    @Test("an answer that is cut off or refused is called so")
    func endings() async throws {
        let cut = try await run { _, _ in Self.answer(["content": .null], finish: "length") }
        #expect(cut.end.hasPrefix("the model's answer was cut off twice, with 8192 tokens allowed; raise --max-answer"))
        let once = try await run { _, number in
            number == 1 ? Self.answer(["content": .string(Self.scale(2))], finish: "length") : Self.proposal(3)
        }
        #expect(once.end == "3 nodes")
        #expect(try await run { _, _ in Self.answer(["refusal": "I will not"]) }.end == "the model refused: I will not")
    }

    @Test("an answer may use only the tokens that are left")
    func limit() async throws {
        let run = try await run(tokens: 2_000) { _, _ in Self.proposal(9) }
        #expect(run.bodies.map { $0["max_tokens"] } == [2_000, 1_100, 200])
    }

    @Test("a deployment at Azure keeps its query, and gets the key in its own field")
    func azure() async throws {
        let run = try await run(at: "/openai/deployments/d/?api-version=2024-10-21") { _, _ in Self.proposal(3) }
        let request = try #require(run.requests.first)
        #expect(request.target == "/openai/deployments/d/chat/completions?api-version=2024-10-21")
        #expect(request.headers["api-key"] == "secret-key" && request.headers["Authorization"] == nil)
    }

    @Test("addresses are completed, and Azure's key goes only to Azure")
    func addresses() throws {
        let keys = ["OPENAI_API_KEY": "eyJ.token", "AZURE_OPENAI_API_KEY": "azure"]
        let resource = try ModelAddress("https://shop.openai.azure.com/", environment: keys)
        #expect(resource.url == "https://shop.openai.azure.com/openai/v1/chat/completions")
        #expect(resource.headers["api-key"] == "azure")
        let other = try ModelAddress("https://models.example/openai/v1/chat/completions", environment: keys)
        #expect(other.url == "https://models.example/openai/v1/chat/completions")
        #expect(other.headers["api-key"] == nil && other.headers["Authorization"] == "Bearer eyJ.token")
        let entra = try ModelAddress("https://shop.openai.azure.com", environment: ["OPENAI_API_KEY": "eyJ.token"])
        #expect(entra.headers["Authorization"] == "Bearer eyJ.token")
        for wrong in ["", "localhost:8000", "http://", "http:///v1", "ftp://models.example"] {
            #expect(throws: ClientError.self) { try ModelAddress(wrong, environment: [:]) }
        }
    }

    @Test("the examples in the prompt are valid under the schema that is sent, in its order")
    func examples() async throws {
        func follows(_ value: JSONValue, _ schema: JSONValue) -> Bool {
            switch schema["type"]?.stringValue {
            case "array": return value.arrayValue?.allSatisfy { follows($0, schema["items"] ?? .null) } ?? false
            case "string": return value.stringValue != nil
            default:
                guard let members = value.objectValue else { return false }
                guard let known = schema["properties"]?.objectValue else { return true }
                return known.keys.filter { members[$0] != nil } == Array(members.keys)
                    && (schema["required"]?.arrayValue ?? []).allSatisfy { members[$0.stringValue ?? ""] != nil }
                    && members.keys.allSatisfy { follows(members[$0] ?? .null, known[$0] ?? .null) }
            }
        }
        let body = try #require(try await run { _, _ in Self.proposal(3) }.bodies.first)
        let schema = try #require(body[path: "response_format", "json_schema", "schema"])
        for example in [Proposal.example, Proposal.emptyExample] {
            #expect(body["messages"]?[0]?["content"]?.stringValue?.contains(example) == true)
            #expect(follows(try JSONValue(parsing: Array(example.utf8)), schema))
        }
        #expect(!follows(["changes": [], "reason": "r"], schema))
    }
}
