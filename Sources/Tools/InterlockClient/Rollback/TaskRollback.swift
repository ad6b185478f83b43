import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// What `rollback` does with one change of a task.
package struct TaskRollback {
    package enum Action: Hashable {
        /// With a merge patch for the spec.
        case restore(JSONObject)
        case delete
        /// The earlier values are in effect already.
        case none
        /// With the reason.
        case keep(String)

        package var writes: Bool {
            switch self {
            case .restore, .delete: true
            case .none, .keep: false
            }
        }

        package var text: String {
            switch self {
            case .restore(let spec): "restores \(spec.keys.sorted().joined(separator: ", "))"
            case .delete: "deletes it, because the task created it"
            case .none: "is already in its previous state"
            case .keep(let reason): "is kept: it \(reason)"
            }
        }
    }

    let kind: ResourceKind
    /// The field that the patch changes: `spec`, or `data` of a ConfigMap.
    let field: String
    let name: String
    /// The version of the target for which the action is.
    let version: DeletePreconditions
    package let action: Action

    package var title: String { "\(kind.kind) \(name)" }

    /// The command that shows how the object fares after the rollback; nil if it is deleted.
    package func followUp(in namespace: String) -> String? {
        guard action != .delete else { return nil }
        let place = "\(printable(name)) -n \(printable(namespace))"
        return kind.group == InterlockGroup.name
            ? Invocation.command("why \(NamedKind(kind)?.rawValue ?? kind.kind)/\(place)")
            : "kubectl get \(printable(kind.qualifiedPlural))/\(place)"
    }

    /// - Parameters:
    ///   - changed: the fields that the change set.
    ///   - live: the target; nil if it does not exist.
    init(
        _ target: AdmittedTarget, _ kind: ResourceKind, changed: JSONObject, live: JSONValue?
    ) throws(DecodingFailure) {
        let (metadata, digest) = try Self.read(live, target)
        self.kind = kind
        field = target.kind.contentField
        name = target.name
        version = DeletePreconditions(uid: metadata?.uid, resourceVersion: metadata?.resourceVersion)
        let now = metadata.map {
            TargetRollback.Live(
                uid: $0.uid, specDigest: digest, isBeingDeleted: $0.isBeingDeleted,
                isKept: $0.annotations[InterlockKey.keep] != nil)
        }
        action =
            switch TargetRollback(of: target.unsealed(with: metadata?.annotations ?? [:]), live: now) {
            case .restore(let earlier):
                .restore(earlier.patch(over: changed, in: live?[target.kind.contentField] ?? [:]))
            case .delete: .delete
            case .restored, .deleting, .done: .none
            case .keep(let reason): .keep(reason)
            }
    }

    /// The digest is computed as by the controller, for `status.admission`.
    private static func read(
        _ live: JSONValue?, _ target: AdmittedTarget
    ) throws(DecodingFailure) -> (metadata: ObjectMeta?, digest: String) {
        guard let live else { return (nil, "") }
        guard target.kind.isOwn else {
            let content: JSONValue = live[target.kind.contentField] ?? [:]
            return (try ObjectMeta(json: live["metadata"] ?? [:]), target.digest(of: content))
        }
        if target.kind == .agentConfig {
            let agent = try AgentConfig(json: live)
            return (agent.metadata, ContentDigest.sha256(agent.spec.json))
        }
        let pool = try GPUNodePool(json: live)
        return (pool.metadata, ContentDigest.sha256(pool.spec.json))
    }
}
