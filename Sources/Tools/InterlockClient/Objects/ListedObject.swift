import InterlockAPI
import JSON
import KubeCore

/// A task, a pool or an agent as the server sent it. It needs far less memory than its decoded form, and its phase
/// is read without decoding.
package struct ListedObject: Sendable {
    package let kind: ResourceKind
    package let document: PackedJSON

    package init(_ document: PackedJSON, kind: ResourceKind) {
        self.kind = kind
        self.document = document
    }

    package var key: ObjectKey {
        ObjectKey(
            namespace: document.string(at: "metadata", "namespace") ?? "",
            name: document.string(at: "metadata", "name") ?? "")
    }

    /// Decodes it, each time. Nil if that fails: the controller reports such objects, and lists leave them out.
    package func decoded() -> GuardedObject? { try? GuardedObject(json: document.value, kind: kind) }

    /// Nil for a pool, an agent, and a task that the controller has not seen.
    package var phase: TaskPhase? {
        kind == AgentTask.kind ? document.string(at: "status", "phase").flatMap(TaskPhase.init) : nil
    }

    /// False only where `GuardedObject.attention` is nil. Most tasks have ended, and are never decoded.
    package var mayNeedPerson: Bool {
        kind != AgentTask.kind || phase == .awaitingApproval || phase == .stalled
            || document["status"]?["breakGlass"] != nil
    }

    /// Whether it has an `attention`. A task that waits for approval is not decoded for that.
    package var needsPerson: Bool {
        if phase == .awaitingApproval, document["status"]?["plan"]?.isObject == true { return true }
        return mayNeedPerson && decoded()?.attention != nil
    }

    /// Whether anybody has approved or denied one of its plans.
    package var hasApprovals: Bool { document["status"]?["approvals"]?["given"] != nil }
}
