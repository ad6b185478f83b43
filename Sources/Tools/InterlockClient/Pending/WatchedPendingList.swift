import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// A list that updates keep current. A change of one task costs the time for that task.
package struct WatchedPendingList: Sendable {
    package enum Update: Sendable {
        case listed([ListedObject])
        case changed(ListedObject)
        case deleted(ObjectKey)
        /// The caller may not read the kind, or the cluster does not have it.
        case unreadable(String)
        /// Only the time has changed.
        case tick
    }

    package private(set) var list: PendingList
    /// Those that concern the list. Whose approval counts depends on other objects and the time, so they are read again.
    private var objects: [ResourceKind: [ObjectKey: ListedObject]] = [:]
    /// By namespace; nil for a list that has succeeded.
    private var refusals: [ResourceKind: [String: String?]] = [:]

    package init(_ context: PendingContext, as form: ListForm) { list = PendingList(context, as: form) }

    /// - Parameter namespace: the one that a list is of; empty for all.
    package mutating func apply(
        _ update: Update, of kind: ResourceKind, in namespace: String, asking session: ClusterSession
    ) async throws {
        let involved = list.context.involved
        switch update {
        case .listed(let all):
            note(refusal: nil, of: kind, in: namespace)
            for object in all { try await add(object, asking: session) }
        case .changed(let object):
            remove(object.key, of: kind)
            try await add(object, asking: session)
        case .deleted(let key): remove(key, of: kind)
        case .unreadable(let reason): note(refusal: reason, of: kind, in: namespace)
        case .tick: return try await askAgain(session)
        }
        if kind == AgentConfig.kind, list.context.involved != involved { try await askAgain(session) }
    }

    /// The answer to a list replaces all that was known of its kind in its namespace.
    private mutating func note(refusal: String?, of kind: ResourceKind, in namespace: String) {
        for key in objects[kind, default: [:]].keys where namespace.isEmpty || key.namespace == namespace {
            remove(key, of: kind)
        }
        refusals[kind, default: [:]][namespace] = .some(refusal)
        list.unreadable[kind] = refusals[kind]?.values.compactMap(\.self).min()
        list.hasReadAny = refusals.values.contains { $0.values.contains(nil) }
    }

    private mutating func add(_ object: ListedObject, asking session: ClusterSession) async throws {
        guard PendingList.concerns(object) else { return }
        objects[object.kind, default: [:]][object.key] = object
        try await list.add(object, asking: session)
    }

    private mutating func remove(_ key: ObjectKey, of kind: ResourceKind) {
        objects[kind]?[key] = nil
        list.remove(key, of: kind)
    }

    /// Finds again for each object whether the caller's approval would count.
    private mutating func askAgain(_ session: ClusterSession) async throws {
        guard list.context.caller != nil else { return }
        list.removeObjects()
        for kind in PendingList.readingOrder {
            for object in objects[kind, default: [:]].values { try await list.add(object, asking: session) }
        }
    }
}

extension ClusterSession {
    /// Watches one kind until the task is cancelled. After a lost connection, it lists again.
    func follow(_ kind: ResourceKind, onUpdate: @escaping @Sendable (WatchedPendingList.Update) -> Void) async throws {
        while !Task.isCancelled {
            let version: String
            do {
                let list = try await reduce(kind, in: namespace, into: [ListedObject]()) { all, item in
                    let listed = ListedObject(item, kind: kind)
                    if PendingList.concerns(listed) { all.append(listed) }
                }
                onUpdate(.listed(list.result))
                version = list.version
            } catch {
                return onUpdate(.unreadable(try Self.reason(whyUnreadable: kind, error)))
            }
            do throws(APIError) {
                let options = WatchOptions(resourceVersion: version, dropsManagedFields: true)
                let stream = try await client.watch(kind, namespace: namespace, options: options)
                for try await event in stream {
                    if let update = WatchedPendingList.Update(event, of: kind) { onUpdate(update) }
                }
            } catch {
                guard error.isTransient || error.isGone else { throw error }
            }
            try await Task.sleep(for: .seconds(1))
        }
    }
}

extension WatchedPendingList.Update {
    fileprivate init?(_ event: WatchEvent, of kind: ResourceKind) {
        guard let document = event.object else { return nil }
        let object = ListedObject(document, kind: kind)
        switch event {
        case .added, .modified: self = .changed(object)
        case .deleted: self = .deleted(object.key)
        case .bookmark, .error: return nil
        }
    }
}
