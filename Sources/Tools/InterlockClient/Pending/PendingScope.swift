import KubeClient

/// The namespaces that `pending` lists: with `-A`, those that the user may read.
package struct PendingScope: Sendable {
    /// The empty name stands for all.
    package let namespaces: [String]
    /// As in `in shop, search`; nil if the user gets what they asked for.
    package let limit: String?

    package init(of session: ClusterSession) async throws {
        // A user who may not list namespaces can still have a role in that of their context.
        let own = session.inNamespace(session.client.configuration.namespace)
        guard session.namespace.isEmpty, case .only(let names) = try await own.readableNamespaces()
        else {
            namespaces = [session.namespace]
            limit = nil
            return
        }
        guard !names.isEmpty else {
            throw ClientError(
                .forbidden,
                """
                you do not have permission to list the whole cluster, and no namespace that you can list was found; \
                specify one with -n, or ask an admin for the ClusterRole interlock-reader
                """)
        }
        let place = "in \(printable(names.joined(separator: ", ")))"
        namespaces = names
        limit = place
    }
}
