import InterlockAPI
import KubeCore

extension GateInput {
    /// The circuit breaker that regressions have opened and that makes this request wait for a person; nil if there is none.
    func openBreaker(among policies: [CompiledPolicy]) -> (policy: String, until: Timestamp)? {
        guard let breakers = request.agent?.breakers, !breakers.isEmpty, !request.isAdmitted else { return nil }
        var terms: [String: CircuitBreaker] = [:]
        for policy in policies { terms[policy.name] = policy.spec?.autonomy?.circuitBreaker }
        // A task could make the same change as a write, so both wait.
        let isHeld: Bool = changes.contains { decoded in
            let own = OwnChanges(decoded: decoded, request: request, context: context)
            return decoded.hasChanges && !decoded.change.kind.isOwn && decoded.change.through == nil
                && !own.isReversal && !own.isReturn
        }
        return isHeld ? breakers.longest(under: terms, at: context.now) : nil
    }
}
