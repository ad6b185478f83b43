import JSON
import MCP

/// How much a client is told about the tools. Both list every tool, because some clients can call only those that are listed.
package enum ToolSet: String, Sendable, CaseIterable {
    /// In few tokens: without result schemas, examples, and the details of rare arguments.
    case small
    case all

    /// Nil for all tools as they are.
    func listed(among tools: [MCPTool]) -> [MCPTool]? {
        guard self == .small else { return nil }
        return tools.map { tool in
            var short = tool
            // Results explain themselves, and their schemas are most of the text.
            (short.output, short.examples) = (nil, [])
            if tool.name == "request_grant" {
                short.arguments = JSONObject(tool.arguments.map { ($0.key, Self.outline(of: $0.value)) })
                // Few grants need these.
                for name in ["actions", "actionsOnly", "maxReplicas", "cpus"] { short.arguments[name] = nil }
            }
            guard let changes = tool.arguments["changes"] else { return short }
            for (name, schema) in tool.arguments where !Self.describedArguments.contains(name) {
                short.arguments[name] = Self.outline(of: schema)
            }
            // Only Interlock and `interlock submit` can make these.
            short.arguments["writes"] = nil
            short.arguments["changes"] = Self.changes(changes)
            short.description =
                tool.effect == .reads ? tool.description : "Requests a change that operate cannot express."
            return short
        }
    }

    private static let describedArguments: Set<String> = ["objective", "justification", "lease"]

    /// Only the type of a value. Some model APIs reject an array without `items`.
    private static func outline(of schema: JSONValue) -> JSONValue {
        var short: JSONValue = [:]
        short["type"] = schema["type"]
        short["enum"] = schema["enum"]
        short["items"] = schema["items"].map(outline(of:))
        return short
    }

    private static func changes(_ schema: JSONValue) -> JSONValue {
        let fields: JSONObject = schema[path: "items", "properties"]?.objectValue ?? [:]
        var properties = JSONObject(fields.map { ($0.key, outline(of: $0.value)) })
        properties["target"] = [
            "type": "object", "required": ["kind", "name"],
            "properties": ["apiVersion": ["type": "string"], "kind": ["type": "string"], "name": ["type": "string"]],
        ]
        return [
            "type": "array", "description": "Each sets fields of one object's spec, or the data of a ConfigMap.",
            "items": ["type": "object", "required": ["target"], "properties": .object(properties)],
        ]
    }
}
