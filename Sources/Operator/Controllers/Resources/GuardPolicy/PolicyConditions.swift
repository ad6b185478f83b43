import Gate
import InterlockAPI

/// The Ready condition of a policy.
enum PolicyConditions {
    private static let maximumListed = 8

    /// - Parameters:
    ///   - signerProblems: errors in the signer files that the policy names.
    ///   - idlenessQueryError: why the policy's query cannot find idle pools.
    static func condition(
        of policy: CompiledPolicy, matchedNamespaces: Int, currency: String?, signerProblems: [String],
        idlenessQueryError: String? = nil
    ) -> ReadyState {
        guard policy.problems.isEmpty else {
            let errors = policy.problems.map(\.description).joined(separator: "; ")
            let effect =
                policy.enforcement == .enforce ? "the policy blocks what it matches until it is fixed: " : ""
            return ReadyState(progress: .stalled, reason: ConditionReason.invalid, message: effect + errors)
        }
        if let budget = policy.spec?.budget, let currency, budget.currency != currency {
            return ReadyState(
                progress: .stalled, reason: ConditionReason.currencyConflict,
                message: "spec.budget.currency: is \(budget.currency), but the PriceBook is in \(currency)")
        }
        // Problems below leave the policy in force.
        func valid(_ reason: String, _ message: String) -> ReadyState {
            ReadyState(progress: .ready, reason: reason, message: message)
        }
        let matches =
            matchedNamespaces == 0
            ? "the policy matches no namespace"
            : matchedNamespaces == 1
                ? "the policy matches 1 namespace" : "the policy matches \(matchedNamespaces) namespaces"
        guard policy.ignoredEntries.isEmpty else {
            let entries = listed(policy.ignoredEntries.map(\.description))
            return valid(ConditionReason.entriesIgnored, "\(matches), but some entries have no effect: \(entries)")
        }
        if matchedNamespaces == 0 {
            return valid("MatchesNothing", "spec.match matches no namespace, so the policy currently has no effect")
        }
        guard signerProblems.isEmpty else {
            return valid("SignersIgnored", "\(matches), but some keys cannot sign: \(listed(signerProblems))")
        }
        if let idlenessQueryError {
            return valid(
                ConditionReason.idlenessUnknown,
                "\(matches), but idleness.query cannot detect idle pools: \(idlenessQueryError)")
        }
        return valid(ConditionReason.valid, matches)
    }

    private static func listed(_ messages: [String]) -> String {
        let rest = messages.count - maximumListed
        return (messages.prefix(maximumListed) + (rest > 0 ? ["and \(rest) more"] : [])).joined(separator: "; ")
    }
}
