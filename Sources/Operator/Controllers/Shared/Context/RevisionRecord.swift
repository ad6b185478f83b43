import Gate
import JSON
import KubeCore
import Providers

/// A ConfigMap with the revisions that were ready. It tells a new process to which of them a workload without ready pods may return.
enum RevisionRecord {
    static let name: String = "interlock-revisions"

    static func reference(in cluster: ClusterCache) -> ResourceReference {
        ResourceReference(kind: .configMap, key: ObjectKey(namespace: cluster.signerFilesNow.namespace, name: name))
    }

    static func text(in record: JSONValue?) -> String { record?[path: "data", "ready"]?.stringValue ?? "" }

    static func data(with text: String) -> JSONObject { ["ready": .string(text)] }
}

extension ControllerContext {
    /// Reads the record once in each process.
    func restoreReadyRevisions() async throws {
        guard !cluster.workloads.readyRevisions.isRestored else { return }
        let record: JSONValue?
        do { record = try await client.get(RevisionRecord.reference(in: cluster)) } catch let status as Status
            where status.hasCode(.forbidden)
        {
            // A preview runs with the rights of its user. Like a new installation, it then goes by Kubernetes' records.
            return
        }
        cluster.workloads.restoreReadyRevisions(RevisionRecord.text(in: record))
    }
}
