import InterlockAPI
import KubeCore

extension AgentConfigStatus {
    /// Records a regression, and opens the circuit breakers whose number it reaches.
    ///
    /// - Parameter terms: the breakers of enforced policies, by policy.
    /// - Returns: the regression as it is stored; nil if an earlier leader has recorded it.
    package mutating func add(_ regression: Regression, breakers terms: [String: CircuitBreaker]) -> Regression? {
        guard !regressions.contains(where: { $0.writes.contains(where: regression.writes.contains) }) else {
            return nil
        }
        var regression: Regression = regression
        for policy in regression.policies where regression.isDoubtful != true {
            guard let breaker = terms[policy], let limit = breaker.regressions else { continue }
            let earlier: Int = regressions.count {
                $0.isDoubtful != true && $0.policies.contains(policy) && $0.at + breaker.window.duration > regression.at
            }
            guard earlier + 1 >= limit else { continue }
            var opened = OpenBreaker()
            opened.policy = policy
            opened.openedAt = regression.at
            opened.until = regression.at + breaker.cooldown.duration
            regression.breakers.append(opened)
        }
        regressions = Array(([regression] + regressions).prefix(Regression.maximumKept))
        return regression
    }

    /// The circuit breakers that regressions have opened, including those whose cooldown has ended.
    package var regressionBreakers: [OpenBreaker] { regressions.flatMap(\.breakers) }

    /// Those of failed tasks and those of regressions. Only the condition shows whether a policy still counts the latter.
    package func openBreakers(at now: Timestamp) -> [OpenBreaker] {
        let isMarked: Bool = conditions[ConditionType.circuitBreakerOpen] != nil
        return breakers.filter(\.isOpen) + regressionBreakers.filter { isMarked && $0.until ?? now > now }
    }
}

extension [OpenBreaker] {
    /// Of the breakers that regressions have opened, the one that stays open longest; nil if none is open.
    ///
    /// - Parameter terms: by policy. A breaker closes when its policy no longer counts regressions.
    package func longest(under terms: [String: CircuitBreaker], at now: Timestamp) -> (
        policy: String, until: Timestamp
    )? {
        compactMap { breaker in breaker.until.map { (policy: breaker.policy, until: $0) } }
            .filter { $0.until > now && terms[$0.policy]?.regressions != nil }.max { $0.until < $1.until }
    }
}
