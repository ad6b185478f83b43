import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// All objects of the guarded kinds, kept current by updates.
package struct PendingList: Sendable {
    package enum Update: Sendable {
        case listed([GuardedObject])
        case changed(GuardedObject)
        case deleted(ObjectKey)
        /// The caller may not read the kind, or the cluster does not have it.
        case unreadable(String)
        /// Only the ages changed.
        case tick
    }

    package static let kinds = [AgentTask.kind, GPUNodePool.kind, AgentConfig.kind]

    private var objects: [ResourceKind: [ObjectKey: GuardedObject]] = [:]
    package private(set) var unreadable: [ResourceKind: String] = [:]

    package init() {}

    /// - Parameter namespace: the one that a list is of; empty for all.
    package mutating func apply(_ update: Update, of kind: ResourceKind, in namespace: String = "") {
        switch update {
        case .listed(let all):
            let others = (objects[kind] ?? [:]).filter { !namespace.isEmpty && $0.key.namespace != namespace }
            objects[kind] = others.merging(all.map { ($0.metadata.key, $0) }) { _, last in last }
            unreadable[kind] = nil
        case .changed(let object): objects[kind, default: [:]][object.metadata.key] = object
        case .deleted(let key): objects[kind]?[key] = nil
        case .unreadable(let reason):
            objects[kind] = [:]
            unreadable[kind] = reason
        case .tick: break
        }
    }

    package var waiting: [GuardedObject] {
        objects.values.flatMap(\.values).filter(\.isWaiting).map { object in
            guard object.kind == AgentTask.kind, let agent = object.agent else { return object }
            var object = object
            let key = ObjectKey(namespace: object.metadata.namespace, name: agent)
            object.involvedPeople = objects[AgentConfig.kind]?[key]?.involvedInTasks ?? []
            return object
        }
    }

    /// What needs a person for something other than an approval.
    package var others: [GuardedObject] {
        objects.values.flatMap(\.values).filter { $0.attention != nil && !$0.isWaiting }
            .sorted { ($0.metadata.key, $0.kind.kind) < ($1.metadata.key, $1.kind.kind) }
    }

    /// The number of tasks that wait for something other than an approval.
    package var otherWaitingTasks: Int {
        (objects[AgentTask.kind] ?? [:]).values.count { $0.state == TaskPhase.planning.rawValue }
    }
}

extension ClusterSession {
    /// Lists one kind.
    func list(_ kind: ResourceKind) async throws -> (update: PendingList.Update, version: String) {
        do throws(APIError) {
            let list = try await client.listAll(
                kind, namespace: namespace, options: ListOptions(limit: 500, dropsManagedFields: true))
            return (.listed(GuardedObject.decodable(among: list.objects, kind: kind)), list.resourceVersion)
        } catch {
            guard error.isForbidden || error.isNotFound else { throw error }
            let reason =
                error.isNotFound
                ? "this cluster does not have \(kind.qualifiedPlural); \(Invocation.command("install")) installs them"
                : "\(error)"
            return (.unreadable(printable(reason)), "")
        }
    }

    /// Lists one kind in several namespaces. If one of them refuses, the kind is unreadable.
    package func list(_ kind: ResourceKind, in namespaces: [String]) async throws -> PendingList.Update {
        var all: [GuardedObject] = []
        for namespace in namespaces {
            let update = try await inNamespace(namespace).list(kind).update
            guard case .listed(let objects) = update else { return update }
            all += objects
        }
        return .listed(all)
    }

    /// Watches one kind until the task is cancelled. After a lost connection, it lists again.
    func follow(_ kind: ResourceKind, onUpdate: @escaping @Sendable (PendingList.Update) -> Void) async throws {
        while !Task.isCancelled {
            let (update, version) = try await list(kind)
            onUpdate(update)
            if case .unreadable = update { return }
            do throws(APIError) {
                let options = WatchOptions(resourceVersion: version, dropsManagedFields: true)
                let stream = try await client.watch(kind, namespace: namespace, options: options)
                for try await event in stream {
                    if let update = PendingList.Update(event, of: kind) { onUpdate(update) }
                }
            } catch {
                guard error.isTransient || error.isGone else { throw error }
            }
            try await Task.sleep(for: .seconds(1))
        }
    }
}

extension PendingList.Update {
    fileprivate init?(_ event: WatchEvent, of kind: ResourceKind) {
        guard let json = event.object?.value, let object = try? GuardedObject(json: json, kind: kind) else {
            return nil
        }
        switch event {
        case .added, .modified: self = .changed(object)
        case .deleted: self = .deleted(object.metadata.key)
        case .bookmark, .error: return nil
        }
    }
}
