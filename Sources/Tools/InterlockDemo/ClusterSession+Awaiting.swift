import InterlockClient
import KubeClient
import KubeCore

extension ClusterSession {
    /// The controller first records that the admission policies are in force. Only later approvals count.
    func awaitAdmissionRecord() async throws {
        let label = "interlock.dev/admission-record"
        if try await awaitObject(.configMap, in: Manifests.defaultNamespace, labelled: label) { return }
        throw ClientError(.conflict, "the controller did not find the admission policies; see its log for the reason")
    }

    /// Watches until a namespace has an object with the label. Returns `false` at the time limit.
    private func awaitObject(
        _ kind: ResourceKind, in namespace: String, labelled label: String, limit: Duration = .seconds(30)
    ) async throws -> Bool {
        try await withThrowingTaskGroup(of: Bool.self) { group in
            group.addTask {
                let list = try await client.list(
                    kind, namespace: namespace, options: ListOptions(labelSelector: label))
                if !list.items.isEmpty { return true }
                let options = WatchOptions(labelSelector: label, resourceVersion: list.resourceVersion)
                for try await event in try await client.watch(kind, namespace: namespace, options: options) {
                    if case .added = event { return true }
                }
                return false
            }
            group.addTask {
                try await Task.sleep(for: limit)
                return false
            }
            defer { group.cancelAll() }
            return try await group.next() ?? false
        }
    }
}
