import JSON
import MCP

/// Which tools a client is told about. It can call all of them by name in either case.
package enum ToolSet: String, Sendable, CaseIterable {
    /// What most agents need, in few tokens.
    case small
    case all

    /// Nil for all tools as they are.
    func listed(among tools: [MCPTool]) -> [MCPTool]? {
        guard self == .small else { return nil }
        return tools.filter { Self.smallNames.contains($0.name) }.map { tool in
            var short = tool
            // Results explain themselves, and their schemas are most of the text.
            (short.output, short.examples) = (nil, [])
            guard tool.arguments["changes"] != nil else { return short }
            short.arguments.removeAll { !["agent", "objective", "justification", "lease", "key"].contains($0.key) }
            short.arguments["changes"] = Self.changes
            short.description =
                tool.effect == .reads ? tool.description : "Requests a change that operate cannot express."
            return short
        }
    }

    private static let smallNames: Set<String> = [
        "whoami", "list_rules", "list_objects", "get_object", "operate", "check_change", "request_change",
        "wait_for_change",
        "cancel_change",
    ]

    private static let changes: JSONValue = [
        "type": "array", "description": "Each sets fields of one object's spec, or the data of a ConfigMap.",
        "items": [
            "type": "object", "required": ["target"],
            "properties": [
                "target": [
                    "type": "object", "required": ["kind", "name"],
                    "properties": [
                        "apiVersion": ["type": "string"], "kind": ["type": "string"], "name": ["type": "string"],
                    ],
                ],
                "operation": ["type": "string", "enum": ["Apply", "Delete", "Run"]], "spec": ["type": "object"],
                "data": ["type": "object"],
            ],
        ],
    ]
}
