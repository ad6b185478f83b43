import DevCluster
import InterlockAPI
import InterlockCheck
import InterlockClient
import JSON
import KubeCore
import MCP

/// The AgentTask that an agent describes, with the fields of its spec.
package struct RequestedTask {
    package var json: JSONValue

    /// - Throws: `ClientError` of the kind `invalid` for all that the API server would refuse in the spec.
    init(_ call: MCPTool.Call, agent: String?, namespace: String) throws {
        var arguments = call.arguments
        arguments[RequestIdentity.argument] = nil
        var spec = try TaskSchema.spec(from: arguments)
        spec["agent"] = spec["agent"] ?? agent.map(JSONValue.string)
        guard spec["agent"]?.stringValue?.isEmpty == false else {
            throw ClientError(.invalid, "argument agent is missing; name your AgentConfig, which whoami lists")
        }
        guard let changes = spec["changes"]?.arrayValue, !changes.isEmpty else {
            throw ClientError(.invalid, "changes must be a list with at least one change")
        }
        spec["changes"] = .array(changes.enumerated().map { Self.completed($1, number: $0 + 1) })
        for member in ["objective", "justification"] where spec[member] == nil { spec[member] = "not given" }
        let prefix = spec["agent"]?.stringValue ?? ""
        var metadata: JSONObject = ["generateName": .string("\(prefix)-"), "namespace": .string(namespace)]
        if let trace = call.traceParent { metadata["annotations"] = [InterlockKey.traceParent: .string(trace)] }
        json = [
            "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
            "metadata": .object(metadata), "spec": .object(spec),
        ]
        let faults = ManifestSet.schemas.readExplaining(json)?.faults ?? []
        guard faults.isEmpty else {
            let sentences = faults.prefix(5).map { "\(Self.argument(at: $0.field)): \($0.message)" }
            throw ClientError(.invalid, printable(sentences.joined(separator: "; ")))
        }
    }

    private static func completed(_ change: JSONValue, number: Int) -> JSONValue {
        guard var members = change.objectValue else { return change }
        members["name"] = members["name"] ?? .string("change-\(number)")
        members["target"] =
            members["target"]?.objectValue.map { .object(CommonKinds.completed($0)) } ?? members["target"]
        if change[path: "target", "kind"] == "Job" { members["operation"] = members["operation"] ?? "Run" }
        return .object(members)
    }

    /// The agent has written the members of the spec, and no spec.
    private static func argument(at field: String) -> Substring {
        field.hasPrefix("spec.") ? field.dropFirst("spec.".count) : "the request"
    }

    var spec: AgentTaskSpec {
        get throws { try AgentTaskSpec(json: json["spec"] ?? [:]) }
    }

    /// The same with another number of nodes; nil if the task does something else than to scale one pool.
    func scaled(to replicas: Int) -> RequestedTask? {
        guard let pool else { return nil }
        var task = self
        var spec = json["spec"]?.objectValue ?? [:]
        var change = pool.change
        var target = change["spec"]?.objectValue ?? [:]
        target["replicas"] = replicas.json
        change["spec"] = .object(target)
        spec["changes"] = [.object(change)]
        task.json["spec"] = .object(spec)
        return task
    }

    /// The pool that the task scales, and to how many nodes.
    var pool: (name: String, replicas: Int, change: JSONObject)? {
        guard let changes = json[path: "spec", "changes"]?.arrayValue, changes.count == 1,
            let change = changes[0].objectValue, changes[0][path: "target", "kind"] == "GPUNodePool",
            let name = changes[0][path: "target", "name"]?.stringValue,
            let replicas = changes[0][path: "spec", "replicas"]?.integerValue
        else { return nil }
        return (name, Int(clamping: replicas), change)
    }
}
