import Evidence
import JSON
import KubeCore
import Logging
import Providers

/// Records the length of each journal file in the cluster, so that a truncated journal can be detected.
struct JournalHeads: Sendable {
    static let name = "interlock-journal"
    /// One file for each term of a leader.
    private static let maximum = 64

    let client: any ClusterClient
    let namespace: String

    var reference: ResourceReference {
        ResourceReference(kind: .configMap, key: ObjectKey(namespace: namespace, name: Self.name))
    }

    /// The ConfigMap without content.
    var manifest: JSONValue {
        [
            "apiVersion": "v1", "kind": "ConfigMap",
            "metadata": [
                "name": .string(Self.name), "namespace": .string(namespace),
                "labels": ["app.kubernetes.io/name": "interlock", "app.kubernetes.io/part-of": "interlock"],
            ],
        ]
    }

    /// Another process may write at the same time. Then the next checkpoint is remembered.
    ///
    /// - Parameter head: nil only creates the ConfigMap, so that readers can tell a young journal from none.
    func remember(_ head: JournalHead?, _ logger: Logger) async {
        do {
            let existing = try await client.get(reference)
            var data = existing?["data"]?.objectValue ?? [:]
            if let head { data[head.file] = .string(head.text) } else if existing != nil { return }
            for old in data.keys.sorted().dropLast(Self.maximum) { _ = data.removeValue(forKey: old) }
            let manifest: JSONValue = self.manifest.merging(patch: ["data": .object(data)])
            _ = try await client.apply(
                reference, existing.map { OwnedObjects.conditional(manifest, on: $0) } ?? manifest,
                as: "interlock-journal", mode: ApplyMode(isForced: true))
        } catch let status as Status where status.hasCode(.conflict) {
            return
        } catch {
            logger.warning("cannot store the journal's latest position in the cluster", metadata: ["error": "\(error)"])
        }
    }
}
