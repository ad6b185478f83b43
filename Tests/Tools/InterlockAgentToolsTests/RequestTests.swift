import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import MCP
import Testing

@testable import InterlockAgentTools

@Suite("What an agent can request")
struct RequestTests {
    private static let schema: JSONValue = [
        "type": "object", "properties": .object(ToolArguments.request.schemas),
        "required": ToolArguments.request.required.json, "additionalProperties": false,
    ]

    private static func task(_ arguments: JSONObject) throws -> RequestedTask {
        try RequestedTask(MCPTool.Call(arguments: arguments), agent: "keeper", namespace: "shop")
    }

    private static func nodes(_ schema: JSONValue, at path: String = "") -> [(path: String, schema: JSONValue)] {
        let members = (schema["items"] ?? schema)["properties"]?.objectValue ?? [:]
        return [(path, schema["items"] ?? schema)] + members.flatMap { nodes($0.value, at: "\(path).\($0.key)") }
    }

    /// What a model in strict mode has to write: every member, and no other.
    private static func strict(_ value: JSONValue, _ schema: JSONValue) -> JSONValue {
        if let items = value.arrayValue { return .array(items.map { strict($0, schema["items"] ?? [:]) }) }
        guard value.objectValue != nil, let members = schema["properties"]?.objectValue else { return value }
        if members.keys == ["asJSON"] { return ["asJSON": .string(value.text())] }
        return .object(JSONObject(members.map { ($0.key, strict(value[$0.key] ?? .null, $0.value)) }))
    }

    @Test("every field of a task is offered, and only the key beside them")
    func complete() {
        let fields = Set(Self.nodes(.object(AgentTaskSpec.schema.json)).map(\.path))
        // A grant has its own tool.
        let withheld = fields.filter { $0.hasPrefix(".grant") }
        let offered = Set(Self.nodes(Self.schema).map(\.path).filter { !$0.hasSuffix(".asJSON") })
        #expect(fields.subtracting(offered) == withheld && offered.subtracting(fields) == [".key"])
        #expect(fields.contains(".changes.verify.job.spec"))
    }

    @Test("strict modes can take the schema: each object names members, and each member has a type and a description")
    func strictSchema() {
        for (path, node) in Self.nodes(Self.schema) {
            let types = node["type"].map { $0.arrayValue ?? [$0] } ?? []
            #expect(!types.isEmpty && types.contains("object") == (node["properties"] != nil), "\(path)")
            #expect(node["properties"]?.objectValue?.values.allSatisfy { $0["description"] != nil } ?? true, "\(path)")
        }
        #expect(!Self.schema.text().contains("x-kubernetes"))
    }

    @Test("each example is valid, and means the same task in strict mode", arguments: RequestExamples.all)
    func examples(_ example: JSONObject) throws {
        let filled = Self.strict(.object(example), Self.schema)
        #expect(JSONValue.object(example).faults(under: Self.schema) == [] && filled.faults(under: Self.schema) == [])
        #expect(try Self.task(try #require(filled.objectValue)).spec == Self.task(example).spec)
    }

    @Test("empty values are left out, but stay in what a change writes")
    func blanks() throws {
        let change: JSONValue = [
            "target": ["apiVersion": "v1", "kind": "ConfigMap", "name": "settings"], "name": "", "spec": [:],
            "data": ["empty": ""],
        ]
        let spec = try Self.task([
            "agent": "", "lease": "", "sandbox": ["warmPool": "", "timeout": .null], "bounds": ["maxTotal": 12.5],
            "changes": [change],
        ]).spec
        #expect(spec.agent == "keeper" && spec.lease == nil && spec.sandbox == nil)
        #expect(spec.changes.first?.data == ["empty": ""] && spec.bounds?.maxTotal == Money(parsing: "12.5"))
    }

    @Test(
        "a mistake is an error that names its place",
        arguments: [
            (#""spek":{"replicas":3}"#, "changes[0].spek"), (#""spec":{"asJSON":"{"}"#, "changes[0].spec is not valid"),
            (#""spec":{"asJSON":"{}","replicas":3}"#, "either"), (#""spec":{}"#, "need a spec"),
            (#""spec":{"replicas":3},"timeout":"1w""#, "changes[0].timeout"),
        ])
    func mistakes(_ members: String, _ words: String) throws {
        let change = try JSONValue(parsing: Array(#"{"target":{"kind":"GPUNodePool","name":"a"},\#(members)}"#.utf8))
        let error = #expect(throws: ClientError.self) { try Self.task(["changes": [change]]) }
        #expect(error?.kind == .invalid && error?.message.contains(words) == true, "\(String(describing: error))")
    }

    @Test("the name of a task follows from user and key, or else from the content and the task before")
    func names() throws {
        func name(_ key: JSONValue?, user: String = "bot", example: Int = 0, after uid: String? = nil) throws -> String
        {
            let spec = try Self.task(RequestExamples.all[example]).spec
            var earlier = uid.map { _ in AgentTask(metadata: ObjectMeta(name: "earlier"), spec: spec) }
            earlier?.metadata.uid = uid ?? ""
            return try RequestIdentity(key: key, spec: spec, user: user).name(after: earlier)
        }
        #expect(try name("INC 4211/ü").wholeMatch(of: /keeper-inc-4211-[0-9a-f]{10}/) != nil)
        #expect(try name("a") == name("a", example: 1) && name(nil) == name(""))
        let others = try [
            name("a"), name("A"), name("a", user: "b"), name(nil), name(nil, example: 1), name(nil, after: "1"),
        ]
        #expect(Set(others).count == others.count)
        #expect(try name(.string(String(repeating: "k-", count: 100))).count <= 63)
    }
}
