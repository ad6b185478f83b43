import InterlockAPI
import KubeCore

/// What reports say about an object beside its plan.
extension GuardedObject {
    /// Nil if there is no request that somebody would want to know about.
    package var askedBy: String? {
        if let requester { return requester + (agent.map { " through agent \($0)" } ?? "") }
        if let agent { return "agent \(agent)" }
        if metadata.isBeingDeleted { return "unknown: Kubernetes does not record who deletes an object" }
        return hasUnknownEditor ? "unknown: writes such as kubectl scale do not record a user" : nil
    }

    /// Whether the message only repeats the plan's rules, approvals or denials.
    package var isMessageCoveredByPlan: Bool {
        guard plan != nil, !metadata.isBeingDeleted else { return false }
        if isWaiting {
            // The message has the remedy for a requester who is not proven, and the doubt about a denial.
            let isPlain = !openNeeds.isEmpty && approvals?.given.contains { $0.answer == .deny } != true
            return isPlain && (approvals?.proof?.requester != nil || hasUnknownEditor)
        }
        guard state == ConditionReason.denied else { return false }
        return verdict?.decision == .deny || approvals?.given.contains { $0.counts && $0.answer == .deny } == true
    }

    package func hasAdmitted(_ digest: String) -> Bool {
        admittedBy?.digest == digest || (wasAdmitted && plan?.digest == digest)
    }
}

extension GuardedObject {
    /// Whether the plan is that of a grant, so that the agent is not bound to the writes of the request.
    package var plansGrant: Bool { plan?.changes.first?.kind == .grant }
}
