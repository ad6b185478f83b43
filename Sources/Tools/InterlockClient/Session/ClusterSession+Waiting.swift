import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// The object at the end of a wait.
    package struct Found: Sendable {
        package let object: JSONValue?
        package let isSatisfied: Bool
    }

    /// Watches one object until it satisfies `holds`, or until the time limit.
    package func wait(
        for kind: ResourceKind, namespace: String?, name: String, limit: Duration = .seconds(30),
        until holds: @escaping @Sendable (JSONValue?) -> Bool
    ) async throws -> Found {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await follow(kind, namespace: namespace ?? "", name: name, until: holds) }
            group.addTask { try await Task.sleep(for: limit) }
            defer { group.cancelAll() }
            try await group.next()
        }
        // This read decides, because on a busy machine the time can be up before the watch has reported a change.
        let object = try await find(kind, namespace: namespace, name: name)
        return Found(object: object, isSatisfied: holds(object))
    }

    private func follow(
        _ kind: ResourceKind, namespace: String, name: String, until holds: @Sendable (JSONValue?) -> Bool
    ) async throws {
        while true {
            let list = try await client.list(
                kind, namespace: namespace, options: ListOptions(fieldSelector: "metadata.name=\(name)"))
            if holds(list.items.first?.value) { return }
            let options = WatchOptions(
                fieldSelector: "metadata.name=\(name)", resourceVersion: list.resourceVersion)
            for try await event in try await client.watch(kind, namespace: namespace, options: options) {
                switch event {
                case .added(let object), .modified(let object):
                    if holds(object.value) { return }
                case .deleted:
                    if holds(nil) { return }
                case .bookmark: break
                case .error: break
                }
            }
        }
    }
}
