import InterlockAPI
import JSON
import KubeCore

extension ClusterClient {
    /// The objects in a namespace that can serve a model or an index; nil if none of their kinds can be read.
    ///
    /// It throws nothing, because a rollback must not fail for the sake of a warning.
    package func servers(in namespace: String) async -> [JSONValue]? {
        var lists: [[JSONValue]] = []
        for kind in ServedPart.serverKinds {
            if let found = try? await list(kind, in: namespace, labelled: nil) { lists.append(found) }
        }
        return lists.isEmpty ? nil : lists.flatMap { $0 }
    }
}
