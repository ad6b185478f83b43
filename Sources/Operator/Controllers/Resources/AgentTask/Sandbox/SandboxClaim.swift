import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// The claim for a task's sandbox, of kubernetes-sigs/agent-sandbox.
enum SandboxClaim {
    static let kind = ResourceKind(
        group: "extensions.agents.x-k8s.io", version: "v1beta1", kind: "SandboxClaim", plural: "sandboxclaims")
    static let timeout = DurationString.minutes(10)

    enum State: Sendable, Hashable {
        case ready(name: String, addresses: [String])
        case waiting(String)
    }

    static func name(of task: AgentTask) -> String {
        ObjectName.derived(from: task.metadata.name, suffix: task.metadata.uid.prefix(8))
    }

    static func reference(of task: AgentTask) -> ResourceReference {
        ResourceReference(kind: kind, key: ObjectKey(namespace: task.metadata.namespace, name: name(of: task)))
    }

    /// The claim has its own expiry, so that a forgotten one does not exist forever.
    static func manifest(_ request: SandboxRequest, of task: AgentTask, until end: Timestamp) -> JSONValue {
        [
            "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind),
            "metadata": [
                "name": .string(name(of: task)), "namespace": .string(task.metadata.namespace),
                "annotations": [InterlockKey.task: .string(task.key.description)],
                "ownerReferences": [
                    OwnerReference(
                        to: task.metadata, of: AgentTask.kind, isController: false, blocksOwnerDeletion: false
                    ).json
                ],
            ],
            "spec": [
                "warmPoolRef": ["name": .string(request.warmPool)],
                "lifecycle": ["shutdownTime": .string(end.description), "shutdownPolicy": "DeleteForeground"],
            ],
        ]
    }

    static func state(of claim: JSONValue) -> State {
        let ready = claim.condition("Ready")
        let sandbox = claim[path: "status", "sandbox"]
        guard ready?.status == .yes, let name = sandbox?["name"]?.stringValue, !name.isEmpty else {
            let reason = ready?.message ?? ready?.reason ?? ""
            return .waiting(reason.isEmpty ? "it is not ready yet" : reason)
        }
        return .ready(name: name, addresses: sandbox?["podIPs"]?.arrayValue?.compactMap(\.stringValue) ?? [])
    }
}
