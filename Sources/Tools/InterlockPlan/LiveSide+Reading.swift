import Controllers
import Gate
import InterlockAPI
import InterlockCheck
import InterlockClient
import JSON
import KubeCore
import Planning

extension LiveSide {
    /// The input of the gate, as a previewer has read it.
    package init(_ previewer: PlanPreviewer) throws {
        self.init(snapshot: try previewer.snapshot(), caveat: previewer.caveat)
        if let problem = snapshot.problem { throw ClientError(.invalid, problem) }
    }

    /// Reads the input of the gate, and every object that `set` changes.
    package static func read(_ session: ClusterSession, for set: ManifestSet = ManifestSet(defaultNamespace: ""))
        async throws -> LiveSide
    {
        let subjects = set.subjects
        var live = try await PlanPreviewer.run(
            client: session.client, requester: .caller(""), namespace: try await session.namespaceOfController(),
            within: session.onlyNamespace(among: subjects.map(\.key.namespace) + set.candidates.map(\.namespace))
        ) { try LiveSide($0) }
        let own = Set(set.policies.map(\.name))
        let policies = PolicySet(set.policies + live.snapshot.policies.filter { !own.contains($0.name) })
        func read(_ changes: [TaskChange], in namespace: String) async throws -> [JSONValue] {
            try await WorkloadReader(client: APIClusterClient(session.client), in: namespace, policies.workloadKinds)
                .objects(for: changes)
        }
        let workloads = Dictionary(grouping: WorkloadManifest.all(in: set, under: policies), by: \.namespace)
        for (namespace, manifests) in workloads {
            live.others[namespace] = try await read(manifests.map(\.asChange), in: namespace)
        }
        for subject in subjects {
            let kind: ResourceKind
            switch subject.content {
            case .task(let task):
                let objects = try await read(task.spec.changes, in: subject.key.namespace)
                live.others[subject.key.namespace, default: []] += objects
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
