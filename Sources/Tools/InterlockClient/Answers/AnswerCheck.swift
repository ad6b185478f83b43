import InterlockAPI

/// An answer before it is written, with the reason if it would not count.
package struct AnswerCheck: Sendable {
    package let draft: AnswerDraft
    /// Whether a policy allows emergency approvals of this plan. Any user's denial prevents those.
    var allowsBreakGlass = false

    /// A message if the answer would not do what the command says. Nil if it counts, if that is unknown, and if it withdraws
    /// the caller's earlier answer.
    package var reason: String? {
        let object = draft.object
        if draft.verb == .approve, object.isHeldByRule {
            let message = printable(object.message ?? "held")
            return "\(object.title) is \(message); approve it afterward, because its plan will have a different digest"
        }
        let reason: String
        switch draft.eligibility {
        case .counts, .unknown: return nil
        case .no(let text), .signatureNeeded(let text): reason = printable(text)
        }
        if draft.withdrawn != nil { return nil }
        let result = isWritten ? "it was written, because it prevents a break-glass approval" : "nothing was written"
        switch draft.verb {
        case .approve: return "your approval would not count: \(reason); \(result)"
        case .breakGlass: return "your break-glass approval would not count: \(reason); \(result)"
        case .deny where object.approvals?.needed.isEmpty != false:
            return """
                your denial does not stop this plan, because it requires no approval; \(result); \
                \(Invocation.command("halt")) stops such changes
                """
        case .deny: return "your denial does not stop this plan: \(reason); \(result)"
        }
    }

    /// Whether to write the answer although it does not count.
    package var isWritten: Bool { draft.verb == .deny && allowsBreakGlass }
}

extension ClusterSession {
    /// Checks the draft with all that the gate uses.
    package func check(_ draft: AnswerDraft) async throws -> AnswerCheck {
        guard !draft.isReview else { return AnswerCheck(draft: draft) }
        var draft = draft
        draft.object = try await withInvolvedPeople(draft.object)
        let policies = try await policies()
        draft.eligibility = .outlook(draft.verb, of: draft.caller, on: draft.object, policies: policies)
        return AnswerCheck(draft: draft, allowsBreakGlass: draft.object.allowsBreakGlass(policies))
    }
}
