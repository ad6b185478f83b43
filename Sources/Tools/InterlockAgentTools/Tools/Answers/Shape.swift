import InterlockAPI
import JSON
import KubeCore

/// The members of an answer. Its JSON and its JSON Schema come from the same list, so they cannot differ.
struct Shape<Root>: Sendable {
    struct Member: Sendable {
        let name: String
        let schema: JSONObject
        let isAlways: Bool
        let value: @Sendable (Root) -> JSONValue?

        init(
            _ name: String, _ description: String, schema: JSONObject, isAlways: Bool,
            value: @escaping @Sendable (Root) -> JSONValue?
        ) {
            var schema = schema
            schema["description"] = .string(description)
            (self.name, self.schema, self.isAlways, self.value) = (name, schema, isAlways, value)
        }

        static func always<Value: SchemaValue>(
            _ name: String, _ description: String, _ value: @escaping @Sendable (Root) -> Value
        ) -> Member {
            Member(name, description, schema: Value.schema.plain, isAlways: true) { value($0).json }
        }

        /// Missing where the value is nil.
        static func optional<Value: SchemaValue>(
            _ name: String, _ description: String, _ value: @escaping @Sendable (Root) -> Value?
        ) -> Member {
            Member(name, description, schema: Value.schema.plain, isAlways: false) { value($0)?.json }
        }

        static func list<Item>(
            _ name: String, _ description: String, of shape: Shape<Item>, _ items: @escaping @Sendable (Root) -> [Item]
        ) -> Member {
            Member(name, description, schema: ["type": "array", "items": .object(shape.schema)], isAlways: true) {
                .array(items($0).map(shape.json))
            }
        }

        /// The same member, which is missing where it would be an empty list.
        var unlessEmpty: Member {
            Member(name, schema["description"]?.stringValue ?? "", schema: schema, isAlways: false) { [value] root in
                value(root).flatMap { $0.arrayValue?.isEmpty == true ? nil : $0 }
            }
        }
    }

    let members: [Member]

    init(_ members: [Member]) { self.members = members }

    var schema: JSONObject {
        [
            "type": "object", "properties": .object(JSONObject(members.map { ($0.name, .object($0.schema)) })),
            "required": members.filter(\.isAlways).map(\.name).json,
        ]
    }

    func object(_ root: Root) -> JSONObject {
        JSONObject(members.compactMap { member in member.value(root).map { (member.name, $0) } })
    }

    func json(_ root: Root) -> JSONValue { .object(object(root)) }
}

extension Schema {
    /// Only the structure. Limits are for what is written, and the keywords of Kubernetes are no JSON Schema.
    fileprivate var plain: JSONObject {
        func plain(_ node: JSONValue) -> JSONValue { .object(Schema(node.objectValue ?? [:]).plain) }
        var schema = json
        schema.removeAll { !["type", "enum", "required"].contains($0.key) }
        schema["properties"] = json["properties"]?.objectValue.map { .object($0.mapValues(plain)) }
        for keyword in ["items", "additionalProperties"] { schema[keyword] = json[keyword].map(plain) }
        return schema
    }
}
