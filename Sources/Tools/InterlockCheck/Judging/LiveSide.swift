import Controllers
import InterlockAPI
import InterlockClient
import JSON
import KubeCore

/// What a check reads from a cluster.
package struct LiveSide: Sendable {
    package var snapshot: ClusterSnapshot
    /// The current objects of the manifests, by kind and key.
    var objects: [String: JSONValue] = [:]
    /// What the workloads that tasks change depend on, by namespace.
    package var others: [String: [JSONValue]] = [:]
    /// For a check of one task: its targets as they are, with the owners of their fields.
    package var targets: [ChangeTarget: JSONValue] = [:]
    /// What a verdict may miss, because the user may not read all namespaces.
    package var caveat: String?
}

extension LiveSide {
    /// The input of the gate, as a previewer has read it.
    package init(_ previewer: PlanPreviewer) throws {
        self.init(snapshot: previewer.snapshot(), caveat: previewer.caveat)
        if let problem = snapshot.problem { throw ClientError(.invalid, problem) }
    }

    /// Reads the input of the gate, and every object of `subjects`.
    package static func read(_ session: ClusterSession, for subjects: [ManifestSet.Subject]) async throws -> LiveSide {
        var live = try await PlanPreviewer.run(
            client: session.client, requester: .caller(""), namespace: try await session.namespaceOfController(),
            within: session.onlyNamespace(among: subjects.map(\.key.namespace))
        ) { try LiveSide($0) }
        for subject in subjects {
            let kind: ResourceKind
            switch subject.content {
            case .task(let task):
                let reader = WorkloadReader(client: APIClusterClient(session.client), in: subject.key.namespace)
                live.others[subject.key.namespace, default: []] += try await reader.objects(for: task.spec.changes)
                continue
            case .pool: kind = GPUNodePool.kind
            case .agent: kind = AgentConfig.kind
            }
            let key = subject.key
            live.objects[subject.title] = try await session.find(kind, namespace: key.namespace, name: key.name)
        }
        return live
    }
}
