import InterlockAPI
import JSON
import KubeCore

/// The fields of an AgentTask as the JSON Schema of a request, and the way back from a request to these fields.
///
/// In the strict mode of a client, a model must give every member and can give no other. So each optional member can be
/// null, and an object without fixed members has one that takes it as text.
enum TaskSchema {
    /// The member of a free-form object that holds the whole object as text.
    static let textMember = "asJSON"

    /// What a request may leave out although a task needs it, by its path without indexes.
    private static let completed: Set<String> = ["agent", "objective", "justification", "changes.name"]

    /// What only an agent needs to know, after the field's own description.
    private static let hints: [String: String] = [
        "agent": "Not needed if the server knows it.",
        "objective": "Such as: checkout p95 under 800 ms.",
        "justification": "Such as an incident or a measurement.",
        "changes.name": "Default: change-1, change-2 and so on.",
        "changes.operation": "For a Job, the default is Run.",
        "changes.spec": "Only the fields to change, such as {\"replicas\": 4} of a GPUNodePool or a Deployment.",
        "lease": "For more replicas, or a new workload.",
        "suspend": "Only a human can resume it.",
    ]

    private static let spec: JSONObject = AgentTaskSpec.schema.json

    /// The schema of each argument.
    ///
    /// - Parameter required: the arguments that cannot be null.
    static func arguments(requiring required: [String]) -> JSONObject {
        var arguments = properties(of: spec, at: [], required: required)
        arguments["grant"] = nil
        arguments["changes"]?["minItems"] = 1
        arguments["changes"]?["description"] =
            "The changes, applied in this order. A change with dependsOn waits for the changes that it names."
        return arguments
    }

    /// The fields of a grant, which has its own tool.
    static var grantArguments: JSONObject {
        var arguments: JSONObject = properties(of: Grant.schema.json, at: ["grant"], required: ["duration"])
        arguments["accepted"] = nil
        arguments["objective"] = ["type": "string", "description": "The piece of work. Approvers read it."]
        return arguments
    }

    private static func properties(of node: JSONObject, at path: [String], required: [String]) -> JSONObject {
        JSONObject(
            (node["properties"]?.objectValue ?? [:]).map { name, field in
                (name, offered(field.objectValue ?? [:], at: path + [name], isOptional: !required.contains(name)))
            })
    }

    private static func required(in node: JSONObject, at path: [String]) -> [String] {
        (node["required"]?.arrayValue ?? []).compactMap(\.stringValue)
            .filter { !completed.contains((path + [$0]).joined(separator: ".")) }
    }

    /// Only keywords that strict modes accept. The descriptions name the defaults and limits.
    private static func offered(_ node: JSONObject, at path: [String], isOptional: Bool) -> JSONValue {
        var schema = node
        schema.removeAll { !["type", "description", "enum", "pattern", "maxItems"].contains($0.key) }
        var sentences = [node["description"]?.stringValue, hints[path.joined(separator: ".")]].compactMap(\.self)
        if node["x-kubernetes-validations"] == DurationString.schema.json["x-kubernetes-validations"] {
            sentences.append("A duration such as 90s, 10m or 1h30m.")
        }
        if node["description"] != nil { schema["description"] = .string(sentences.joined(separator: " ")) }
        if let items = node["items"]?.objectValue { schema["items"] = offered(items, at: path, isOptional: false) }
        if node["properties"] != nil {
            let required = required(in: node, at: path)
            schema["properties"] = .object(properties(of: node, at: path, required: required))
            schema["required"] = required.json
            schema["additionalProperties"] = false
        } else if isFreeForm(node) {
            let text = "Only if you cannot write other members here: the whole object as JSON text."
            schema["properties"] = [textMember: ["type": "string", "description": .string(text)]]
        }
        if isOptional {
            schema["type"] = [node["type"] ?? "string", "null"]
            schema["enum"] = node["enum"]?.arrayValue.map { .array($0 + [.null]) }
        }
        return .object(schema)
    }

    static func isFreeForm(_ node: JSONObject) -> Bool { node["x-kubernetes-preserve-unknown-fields"] == true }
}
