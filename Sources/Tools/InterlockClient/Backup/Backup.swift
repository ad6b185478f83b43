import InterlockAPI
import JSON
import KubeCore
import Text

/// Interlock's objects with their statuses, and the namespaces that contain them.
package struct Backup: Sendable {
    struct Item: Sendable {
        let kind: ResourceKind
        let metadata: ObjectMeta
        let object: JSONValue

        var title: String { printable("\(kind.kind) \(metadata.key)") }
    }

    /// In the order of creation. Schedules own tasks, and a policy with a halt refuses new tasks.
    static let kinds: [ResourceKind] = [
        .namespace, ScheduledTask.kind, AgentConfig.kind, GPUNodePool.kind, AgentTask.kind, SpendLedger.kind,
        PriceBook.kind, GuardPolicy.kind,
    ]

    private(set) var items: [Item] = []

    /// Ignores other kinds, and namespaces without an object of Interlock.
    ///
    /// - Parameter namespace: keeps only the objects in it; nil keeps all.
    package init(_ objects: [JSONValue], namespace: String? = nil) throws {
        var seen: Set<String> = []
        for kind in Self.kinds {
            for object in objects
            where object["kind"] == .string(kind.kind) && object["apiVersion"] == .string(kind.apiVersion) {
                let item = try Self.item(object, of: kind)
                guard seen.insert(item.title).inserted else {
                    throw ClientError(.invalid, "the backup contains \(item.title) twice")
                }
                if namespace == nil || kind == .namespace || item.metadata.namespace == namespace { items.append(item) }
            }
        }
        let used = Set(items.map(\.metadata.namespace))
        items.removeAll { $0.kind == .namespace && !used.contains($0.metadata.name) }
    }

    package var isEmpty: Bool { items.isEmpty }

    package var json: JSONValue { ["apiVersion": "v1", "kind": "List", "items": .array(items.map(\.object))] }

    /// Such as `1 Namespace, 2 GPUNodePools`.
    package var summary: String { Self.summary(of: items) }

    static func summary(of items: [Item]) -> String {
        let parts = kinds.compactMap { kind -> String? in
            let count = items.count { $0.kind == kind }
            let plural = kind == GuardPolicy.kind ? "GuardPolicies" : kind.kind + "s"
            return count == 0 ? nil : NumberText.count(count, kind.kind, plural: plural)
        }
        return parts.isEmpty ? "no objects" : parts.joined(separator: ", ")
    }

    private static func item(_ object: JSONValue, of kind: ResourceKind) throws -> Item {
        let item: Item
        do {
            item = Item(kind: kind, metadata: try ObjectMeta(json: object["metadata"] ?? [:]), object: object)
        } catch {
            throw ClientError(.invalid, printable("a \(kind.kind) in the backup has invalid metadata: \(error)"))
        }
        let metadata = item.metadata
        guard !metadata.uid.isEmpty, !metadata.name.isEmpty, kind.isNamespaced != metadata.namespace.isEmpty else {
            throw ClientError(
                .invalid,
                "\(item.title) lacks its name, namespace or UID, so it is not from a backup; apply manifests with kubectl"
            )
        }
        return item
    }
}
