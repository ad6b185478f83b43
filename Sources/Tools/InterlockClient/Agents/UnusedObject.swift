import ClusterAccess
import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// An object that serves an unused model or index.
package struct UnusedObject {
    package let part: UnusedPart
    package let target: ChangeTarget

    /// The task with which `agent` asks to delete these objects.
    package static func task(of agent: String, deleting objects: [UnusedObject]) -> AgentTask {
        var spec = AgentTaskSpec()
        spec.agent = agent
        spec.objective = "Retire what no session uses"
        spec.justification = objects.map { "\($0.part.kind.rawValue) \($0.part.name)" }.joined(separator: ", ")
        spec.changes = objects.enumerated().map { index, object in
            var change = TaskChange()
            (change.name, change.target, change.operation) = ("delete-\(index + 1)", object.target, .delete)
            return change
        }
        let digits = String(UInt32.random(in: .min ... .max), radix: 36)
        return AgentTask(metadata: ObjectMeta(name: "retire-\(digits)"), spec: spec)
    }
}

extension ClusterSession {
    package func unusedObjects(of name: String, kinds: [String]) async throws -> [UnusedObject] {
        let agent = try AgentConfig(
            json: try await named(AgentConfig.kind, ObjectKey(namespace: namespace, name: name)))
        let unused = UnusedLabels(of: agent)
        var found: [UnusedObject] = []
        for part in agent.status.unused {
            guard let selector = unused.selector(for: part) else { continue }
            for text in kinds {
                let (version, kindName) = try Self.kind(text)
                guard let kind = try await APIClusterClient(client).resourceKind(kindName, apiVersion: version) else {
                    throw ClientError(.conflict, "the API server does not serve \(printable(text))")
                }
                let list = try await client.list(
                    kind, namespace: namespace, options: ListOptions(labelSelector: selector))
                for object in list.objects {
                    let metadata = try ObjectMeta(json: object["metadata"] ?? [:])
                    let target = ChangeTarget(apiVersion: version, kind: kindName, name: metadata.name)
                    if unused.areAll(in: metadata.labels), !found.contains(where: { $0.target == target }) {
                        found.append(UnusedObject(part: part, target: target))
                    }
                }
            }
        }
        return found
    }

    private static func kind(_ text: String) throws -> (version: String, kind: String) {
        guard let slash = text.lastIndex(of: "/") else {
            throw ClientError(
                .invalid, "\"\(printable(text))\" is not a valid kind; use a value such as apps/v1/Deployment")
        }
        return (String(text[..<slash]), String(text[text.index(after: slash)...]))
    }
}
