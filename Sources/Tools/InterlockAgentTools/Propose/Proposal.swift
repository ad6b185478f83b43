import JSON
import MCP

/// What a model proposes: a task, or the reason why it has none.
enum Proposal {
    case task(RequestedTask)
    case none(String)

    /// Some servers enforce the order of the members, too. The reason comes first, so that the changes follow from it,
    /// and the changes are required, so that a model cannot end after the reason by mistake.
    static let schema: JSONValue = [
        "type": "object",
        "properties": [
            "reason": ["type": "string", "description": "Why these changes meet the objective, or why none do."],
            "changes": ["type": "array", "description": "Empty if no change can help.", "items": change],
            "lease": ["type": "string", "description": "How long the changes are needed, such as 2h."],
        ],
        "required": ["reason", "changes"], "additionalProperties": false,
    ]

    private static let change: JSONValue = [
        "type": "object",
        "properties": [
            "target": [
                "type": "object",
                "properties": [
                    "kind": ["type": "string"], "name": ["type": "string"], "apiVersion": ["type": "string"],
                ],
                "required": ["kind", "name"], "additionalProperties": false,
            ],
            "operation": ["type": "string", "enum": ["Apply", "Delete"]],
            "spec": ["type": "object", "description": "Only the fields that change.", "additionalProperties": true],
        ],
        "required": ["target"], "additionalProperties": false,
    ]

    /// What the model is shown: with changes, and without.
    static let example: String = """
        {"reason": "WHY", "changes": [{"target": {"kind": "GPUNodePool", "name": "NAME"}, "spec": {"replicas": 4}}], \
        "lease": "2h"}
        """
    static let emptyExample: String = #"{"reason": "WHY", "changes": []}"#

    init(_ answer: AnswerText, objective: String, agent: String?, namespace: String) throws(ProposalError) {
        let document = try answer.lastObject(withOneOf: ["reason", "changes"])
        if let changes = document["changes"], changes != .null, changes.arrayValue == nil {
            throw ProposalError(message: "changes must be a list")
        }
        let reason = document["reason"]?.stringValue ?? ""
        guard let changes = document["changes"]?.arrayValue, !changes.isEmpty else {
            guard !reason.isEmpty else { throw ProposalError(message: "give changes, or a reason why there are none") }
            self = .none(reason)
            return
        }
        var arguments: JSONObject = [
            "objective": .string(objective), "justification": .string(reason.isEmpty ? objective : reason),
            "changes": .array(changes),
        ]
        // Models fill in what they mean to leave out.
        arguments["lease"] = document["lease"].flatMap { $0 == .null || $0 == "" ? nil : $0 }
        do {
            self = .task(
                try RequestedTask(MCPTool.Call(arguments: arguments), agent: agent, namespace: namespace))
        } catch {
            throw ProposalError(message: "\(error)")
        }
    }
}

/// Why an answer of a model is no proposal. The model reads it.
struct ProposalError: Error {
    let message: String
}
