import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import MCP

/// What a tool takes. Each argument that is not required can be null, for clients in strict mode.
struct ToolArguments: Sendable {
    var schemas: JSONObject = [:]
    var required: [String] = []
    var examples: [JSONObject] = []

    static let check = ToolArguments(ofTaskRequiring: ["changes"])
    static let request = ToolArguments(ofTaskRequiring: ["objective", "justification", "changes"])

    static let object = ToolArguments(
        schemas: [
            "apiVersion": [
                "type": ["string", "null"],
                "description": "Such as apps/v1. Not needed for GPUNodePool and AgentConfig.",
            ],
            "kind": ["type": "string", "description": "Such as Deployment."],
            "name": ["type": "string", "description": "Name of the object."],
        ], required: ["kind", "name"])

    static let listing = ToolArguments(schemas: [
        "kind": ["type": ["string", "null"], "description": "Such as Deployment or Pod. Default: all kinds but Pod."]
    ])

    static let operation = ToolArguments(
        schemas: [
            "operation": ["type": "string", "enum": RoutineOperation.allCases.json],
            "kind": ["type": "string", "description": "Such as Deployment, CronJob, Pod, Node or GPUNodePool."],
            "name": ["type": "string", "description": "Name of the object."],
            "reason": ["type": "string", "description": "Why it is needed. Approvers read it."],
            "replicas": ["type": ["integer", "null"], "description": "For Scale: the new number."],
            "image": ["type": ["string", "null"], "description": "For SetImage: the full new image."],
            "cpu": ["type": ["string", "null"], "description": "For SetResources: the new limit, such as 500m."],
            "memory": ["type": ["string", "null"], "description": "For SetResources: the new limit, such as 1Gi."],
            "container": ["type": ["string", "null"], "description": "Needed if the pod has several."],
            "lease": ["type": ["string", "null"], "description": "For Scale and Resume: how long, such as 2h."],
            "dryRun": [
                "type": ["boolean", "null"], "description": "Only report the cost and whether it would pass.",
            ],
        ], required: ["operation", "kind", "name", "reason"])

    static let grant: ToolArguments = ToolArguments(
        schemas: TaskSchema.grantArguments,
        required: ["objective", "duration"])

    static let task = ToolArguments(schemas: ["name": name], required: ["name"])
    static let wait = ToolArguments(schemas: ["name": name, "seconds": WaitingTime.schema], required: ["name"])

    static let withdrawal = ToolArguments(
        schemas: [
            "name": name,
            "endLease": [
                "type": ["boolean", "null"],
                "description": "Must be true if the task has a lease. Its nodes are then drained, even if pods run.",
            ],
        ], required: ["name"])

    static let renewal = ToolArguments(
        schemas: [
            "name": name,
            "lease": ["type": "string", "description": "How long, such as 2h. It counts from the new admission."],
            "justification": [
                "type": "string", "description": "Why you need more time. Give a new one for each renewal.",
            ],
        ], required: ["name", "lease", "justification"])

    private static let name: JSONValue = [
        "type": "string", "description": "The name that operate or request_change returned.",
    ]

    static func name(in call: MCPTool.Call) throws(ClientError) -> String {
        guard let name = call.arguments["name"]?.stringValue, name.wholeMatch(of: /[a-z0-9][-a-z0-9.]{0,252}/) != nil
        else {
            throw ClientError(.invalid, "name must be the name that request_change returned")
        }
        return name
    }

    static func text(_ argument: String, in call: MCPTool.Call) throws(ClientError) -> String {
        guard let text = call.arguments[argument]?.stringValue, !text.isEmpty else {
            throw ClientError(.invalid, "\(argument) must be a non-empty string")
        }
        return text
    }
}

extension ToolArguments {
    fileprivate init(ofTaskRequiring required: [String]) {
        self.init(schemas: TaskSchema.arguments(requiring: required), required: required, examples: RequestExamples.all)
        schemas[RequestIdentity.argument] = RequestIdentity.schema
    }
}
