import InterlockAPI
import JSON
import KubeCore
import Logging
import Planning
import Providers

/// Returns fields to the managers of their manifests, and keeps a target's managed fields from growing with the number
/// of tasks. It changes no values. See `docs/contributing/decisions/0005`.
struct FieldManagerCleanup: Sendable {
    let context: ControllerContext
    let client: any ClusterClient

    /// Conflicts are expected, because the target's own controller writes its status concurrently.
    private static let attempts: Int = 5

    /// A failure is only logged, because the next task on the target cleans up, too.
    ///
    /// - Parameters:
    ///   - object: the target as the API server has it.
    ///   - task: the task that has just written the target; nil if none has.
    ///   - before: the managed fields before that write.
    func clean(
        _ object: JSONValue, at reference: ResourceReference, writtenBy task: ObjectKey?, before: JSONValue? = nil
    ) async {
        let writer = task.map(TaskFieldManager.name)
        let besides = task ?? ObjectKey(namespace: reference.key.namespace, name: "")
        let uid: String? = object[path: "metadata", "uid"]?.stringValue
        let leased: [JSONObject] = context.cluster.workloadLeases.filter { $0.uid == uid && $0.endedAt == nil }
            .map(\.ending.patch)
        var latest: JSONValue? = object
        do {
            for _ in 0..<Self.attempts {
                var managed = latest?[path: "metadata", "managedFields"]
                if let writer {
                    managed = TakenFields.sharedWithManifests(managed, before: before, writer: writer, leased: leased)
                }
                let cleaned = TakenFields.cleaned(managed, writer: writer) {
                    context.cluster.isActive(manager: $0, besides: besides)
                }
                guard let cleaned, let version = latest?[path: "metadata", "resourceVersion"] else { return }
                do {
                    let patch: JSONValue = ["metadata": ["resourceVersion": version, "managedFields": cleaned]]
                    _ = try await client.merge(reference, patch, into: .object)
                    return
                } catch let answer as Status where answer.hasCode(.conflict) {
                    latest = try await client.get(reference)
                }
            }
        } catch {
            context.logger.warning(
                "the field managers of tasks could not be merged",
                metadata: ["target": "\(reference.kind.kind) \(reference.key)", "error": "\(error)"])
        }
    }
}
