import InterlockAPI
import KubeCore
import KubeRuntime

extension GuardPolicy {
    /// Nil if the policy has no `escalateTo`.
    var route: EscalationRoute? { spec.escalationRoute(of: metadata.name) }

    /// One escalation each time that the policy halts changes.
    func escalations(to routes: [EscalationRoute], now: Timestamp) -> [EscalationOccasion] {
        guard spec.halt else { return [] }
        var escalation = EscalationMessage(
            .halted, of: ObjectReference(Self.kind, metadata), at: now,
            message:
                """
                spec.halt of GuardPolicy \(metadata.name) is true: agents cannot request changes, and no change that it \
                matches is admitted
                """
        )
        escalation.command = "kubectl interlock resume \(metadata.name)"
        return [EscalationOccasion(escalation, topic: "halt", routes: routes) { _ in now }]
    }
}

extension GuardPolicySpec {
    func escalationRoute(of policy: String) -> EscalationRoute? {
        guard let target = escalateTo ?? autonomy?.escalateTo, let source = target.webhook.source else { return nil }
        return EscalationRoute(
            policy: policy, destination: EscalationDestination(source: source, format: target.webhook.messageFormat),
            after: target.after.duration,
            afterBlockedDrain: min(
                target.statedDelay?.duration ?? EscalationRoute.longestBlockedDrain, EscalationRoute.longestBlockedDrain
            ))
    }
}

extension EscalationWebhook {
    /// Nil if neither `url` nor `urlFrom` is set, which the schema forbids.
    fileprivate var source: EscalationDestination.Source? {
        if let urlFrom { return .file(urlFrom.file) }
        return url.map { .url($0) }
    }
}
