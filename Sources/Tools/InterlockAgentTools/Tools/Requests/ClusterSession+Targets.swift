import Controllers
import DevCluster
import InterlockAPI
import InterlockCheck
import InterlockClient
import JSON
import KubeCore

extension ClusterSession {
    /// An object in the session's namespace, of any kind but Secret; nil if it does not exist.
    ///
    /// - Parameter target: valid by its schema, because its parts become the path of a request.
    func object(_ target: ChangeTarget) async throws -> JSONValue? {
        // Whatever roles the agent has: what it reads goes to a model, and into that model's logs.
        guard target.kind.name.lowercased() != "secret" else {
            throw ClientError(.forbidden, "Interlock neither reads nor changes Secrets for agents")
        }
        let version = target.apiVersion ?? AgentTask.kind.apiVersion
        guard let kind = try await APIClusterClient(client).resourceKind(target.kind.name, apiVersion: version) else {
            throw ClientError(
                .invalid,
                "\(version) has no kind \(printable(target.kind.name)); write both as in a manifest, such as apps/v1 and Deployment"
            )
        }
        guard kind.isNamespaced else {
            throw ClientError(
                .invalid, "\(kind.kind) is cluster-scoped, and you can work only in namespace \(namespace)")
        }
        return try await find(kind, namespace: namespace, name: target.name)
    }
}

extension ChangeTarget {
    /// The target that the arguments of a call name, by the rules for the target of a change.
    init(arguments: JSONObject) throws {
        var members = arguments
        members.removeAll { $0.value.isNull || $0.value == "" }
        members = CommonKinds.completed(members)
        let change: JSONValue = ["name": "read", "operation": "Delete", "target": .object(members)]
        let task: JSONValue = [
            "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
            "metadata": ["name": "read"],
            "spec": ["agent": "any", "objective": "read", "justification": "read", "changes": [change]],
        ]
        if let fault = ManifestSet.schemas.readExplaining(task)?.faults.first {
            let field = fault.field.split(separator: ".").last.flatMap { $0 == "target" ? nil : "\($0): " } ?? ""
            throw ClientError(.invalid, printable(field + fault.message))
        }
        try self.init(json: .object(members))
    }
}
