import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// Nil if the caller may not read the namespaces.
    package func namespaceLabels() async throws -> [String: [String: String]]? {
        do {
            let list = try await client.listAll(.namespace, options: ListOptions(limit: 500, dropsManagedFields: true))
            let metadata = try list.objects.map { try ObjectMeta(json: $0["metadata"] ?? .null) }
            return Dictionary(metadata.map { ($0.name, $0.labels) }) { first, _ in first }
        } catch let error as APIError where error.isForbidden {
            return nil
        }
    }
}
