import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Planning
import Providers

extension TargetAccess {
    /// The spec that the gate judges: with the defaults and aliases of the API server, and what its webhooks add.
    func dryRun(job manifest: JSONValue, named name: String) async throws -> JSONObject {
        let stored = try await context.client.dryRun(
            jobReference(named: name), manifest, as: TaskFieldManager.name(of: task), isForced: true)
        return JobTemplate.judged(stored["spec"] ?? [:]).objectValue ?? [:]
    }

    func jobReference(named name: String) -> ResourceReference {
        ResourceReference(kind: .job, key: ObjectKey(namespace: task.namespace, name: name))
    }

    static func jobName(of change: TaskChange, task uid: String, session: String) -> String {
        let id: JSONValue = [.string(uid), .string(session), .string(change.name)]
        return ObjectName.derived(from: change.target.name, suffix: ContentDigest.sha256(id).suffix(10))
    }

    func jobManifest(of change: TaskChange, named name: String, task uid: String, metadata: JSONObject = [:])
        -> JSONValue
    {
        var pool: (key: ObjectKey, admitted: GPUNodePoolSpec)?
        if let name = change.pool,
            case .success(let known)? = context.cluster.pools.store[ObjectKey(namespace: task.namespace, name: name)]?
                .content, let admitted = known.status.admitted
        {
            pool = (known.key, admitted)
        }
        let spec = JobTemplate.identified(
            JobTemplate.prepared(change.spec ?? [:], on: pool), by: "\(uid)/\(change.name)")
        return Self.job(named: name, in: task.namespace, spec, metadata)
    }

    static func job(named name: String, in namespace: String, _ spec: JSONObject, _ metadata: JSONObject = [:])
        -> JSONValue
    {
        var metadata = metadata
        metadata["name"] = .string(name)
        metadata["namespace"] = .string(namespace)
        return [
            "apiVersion": .string(ResourceKind.job.apiVersion), "kind": .string(ResourceKind.job.kind),
            "metadata": .object(metadata), "spec": .object(spec),
        ]
    }
}
