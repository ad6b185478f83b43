import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Planning
import Providers

/// Merges the field managers that ended tasks have left on the objects of a namespace, once after each start.
struct FieldManagerReconciler: Reconciler {
    let context: ControllerContext

    /// The key of an agent's namespace. Nil for a new agent, which has had no tasks.
    static func key(for agent: CachedObject<AgentConfig>) -> ObjectKey? {
        agent.document["status"]?["admitted"] == nil ? nil : ObjectKey(namespace: agent.key.namespace, name: "targets")
    }

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        guard context.role.contains(.carryingOut) else { return .done }
        let policies = context.cluster.policySetNow.policies.filter { $0.enforcement == .enforce }
        guard policies.allSatisfy({ $0.spec?.halt == false }) else { return .after(.seconds(60)) }
        let cleanup = FieldManagerCleanup(context: context, client: context.client(of: self))
        let opened = Set(policies.flatMap(\.namedKinds)).filter { !$0.isOwn }
        for kind in [GPUNodePool.kind, AgentConfig.kind] + (try await resourceKinds(of: opened)) {
            for object in try await objects(of: kind, in: key.namespace) where Self.tasks(on: object) > 1 {
                let name = object[path: "metadata", "name"]?.stringValue ?? ""
                let reference = ResourceReference(kind: kind, key: ObjectKey(namespace: key.namespace, name: name))
                await cleanup.clean(object, at: reference, writtenBy: nil)
            }
        }
        return .done
    }

    /// Policies name no version. Objects of a kind without `v1` are cleaned up by their next task.
    private func resourceKinds(of kinds: Set<TargetKind>) async throws -> [ResourceKind] {
        var found: [ResourceKind] = []
        for kind in kinds {
            let version = kind.group.isEmpty ? "v1" : "\(kind.group)/v1"
            if let served = try await context.client.resourceKind(kind.name, apiVersion: version) {
                found.append(served)
            }
        }
        return found.filter(\.isNamespaced)
    }

    private func objects(of kind: ResourceKind, in namespace: String) async throws -> [JSONValue] {
        do {
            return try await context.client.list(kind, in: namespace, labelled: nil)
        } catch let answer as Status where answer.hasCode(.forbidden) {
            context.logger.info(
                "the controller is not allowed to list a kind, so only later tasks merge its field managers",
                metadata: ["kind": "\(kind.kind)", "namespace": "\(namespace)"])
            return []
        }
    }

    /// How many single tasks own fields of the object.
    private static func tasks(on object: JSONValue) -> Int {
        (object[path: "metadata", "managedFields"]?.arrayValue ?? []).compactMap { $0["manager"]?.stringValue }
            .count { $0.hasPrefix(TaskFieldManager.prefix) && $0 != TaskFieldManager.merged }
    }
}
