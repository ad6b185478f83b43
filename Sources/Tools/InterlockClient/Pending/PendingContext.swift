import Gate
import InterlockAPI
import KubeCore

/// What a list needs to know whose approvals count.
package struct PendingContext: Sendable {
    package var policies: [String: GuardPolicySpec]?
    /// Nil if the list does not show whether the caller can approve.
    package var caller: Caller?
    /// Whether the caller may approve, by kind and namespace.
    var permissions: [String: Permission] = [:]
    /// By agent, the people who are involved in its tasks.
    var involved: [ObjectKey: [InvolvedPerson]] = [:]

    package init(policies: [String: GuardPolicySpec]? = nil, caller: Caller? = nil) {
        self.policies = policies
        self.caller = caller
    }

    /// Call it for each agent before asking about tasks. Other objects change nothing.
    package mutating func note(_ object: GuardedObject) {
        if object.kind == AgentConfig.kind { involved[object.metadata.key] = object.involvedInTasks }
    }

    /// Whether the caller's approval of a waiting object would count; nil without a caller.
    func eligibility(for object: GuardedObject) -> ApproverEligibility? {
        guard let caller else { return nil }
        var object = object
        if object.kind == AgentTask.kind, let agent = object.agent {
            object.involvedPeople = involved[ObjectKey(namespace: object.metadata.namespace, name: agent)] ?? []
        }
        let permission = permissions[Self.place(object.kind, object.metadata.namespace)] ?? .unknown("not asked")
        return ApproverEligibility.of(caller, on: object, policies: policies, permission: permission)
    }

    static func place(_ kind: ResourceKind, _ namespace: String) -> String { "\(kind.plural)/\(namespace)" }

    /// The names of halted policies.
    package var halted: [String] { (policies ?? [:]).filter(\.value.halt).keys.sorted() }
}

extension ClusterSession {
    /// Whether the caller's approval of a waiting object would count; nil without a caller. The server is asked once for
    /// each kind and namespace whether the caller may approve there.
    package func eligibility(for object: GuardedObject, _ context: inout PendingContext) async throws
        -> ApproverEligibility?
    {
        let place = PendingContext.place(object.kind, object.metadata.namespace)
        if context.caller != nil, context.permissions[place] == nil {
            context.permissions[place] = try await permission(
                to: "approve", object.kind, namespace: object.metadata.namespace)
        }
        return context.eligibility(for: object)
    }
}
