import Evidence
import JSON
import KubeCore

extension ClusterSession {
    /// What the controller wrote into the cluster after each checkpoint.
    package func journalHeads(in namespace: String) async throws -> [KnownHead] {
        let name = "interlock-journal"
        guard let map = try await find(.configMap, namespace: namespace, name: name) else {
            throw ClientError(
                .notFound,
                "ConfigMap \(namespace)/\(name) does not exist; the controller writes it a minute after it starts. Specify the controller's namespace with -n"
            )
        }
        return (map["data"]?.objectValue ?? [:]).compactMap { file, text in
            text.stringValue.flatMap { JournalHead(file: file, text: $0) }
                .map { KnownHead($0, from: "ConfigMap \(namespace)/\(name)") }
        }
    }
}
