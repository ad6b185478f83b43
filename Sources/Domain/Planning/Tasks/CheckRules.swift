import Gate
import InterlockAPI
import KubeCore

/// The checks of a task and what is wrong with them.
package enum CheckRules {
    package static let longestPeriod = DurationString.hours(24)
    static let longestTimeout = DurationString.hours(48)

    /// Messages about the checks that a task has itself.
    package static func problems(of spec: AgentTaskSpec) -> [String] {
        var names: Set<String> = []
        return own(spec).flatMap { entry -> [String] in
            let title = "check \"\(entry.name)\""
            var messages: [String] = []
            if !names.insert(entry.name).inserted {
                messages.append("\(title) is defined twice; give each check a unique name")
            }
            if entry.isOfPolicy {
                messages.append("\(title) contains a slash, which is reserved for policy checks")
            }
            if let object = entry.check.object, let problem = ObjectExpression.problem(in: object.expression) {
                messages.append("expression of \(title): \(problem)")
            }
            let (length, timeout) = (entry.check.length, entry.check.timeout?.duration)
            if length > longestPeriod.duration {
                messages.append("the for duration of \(title) is longer than \(longestPeriod)")
            }
            if let query = entry.check.prometheus?.query, QueryRange.lookback(of: query) > longestPeriod.duration {
                messages.append("the query of \(title) looks back for more than \(longestPeriod); use a shorter range")
            }
            if let timeout, timeout > longestTimeout.duration {
                messages.append("the timeout of \(title) is longer than \(longestTimeout)")
            }
            if let timeout, timeout < length {
                messages.append("the timeout of \(title) is shorter than its for duration")
            }
            return messages
        }
    }

    /// All checks of a task when it is admitted, also those of the policies.
    package static func admitted(_ spec: AgentTaskSpec, _ policies: [PolicyChecks]) -> [AdmittedCheck] {
        own(spec).filter { $0.check.job == nil }
            + policies.flatMap { policy in
                policy.verification.checks.map { check in
                    var admitted = AdmittedCheck(name: "\(policy.policy)/\(check.name)", change: nil, check: check)
                    admitted.onFailure = policy.verification.onFailure
                    return admitted
                }
            }
    }

    /// What applies if several policies have a rule: the shortest time, and a rollback where one asks for it.
    package static func onMissingData(_ policies: [PolicyChecks]) -> OnMissingData? {
        let rules = policies.compactMap(\.verification.onMissingData)
        guard var rule = rules.min(by: { $0.after.duration < $1.after.duration }) else { return nil }
        if rules.contains(where: { $0.action == .rollback }) { rule.action = .rollback }
        return rule
    }

    private static func own(_ spec: AgentTaskSpec) -> [AdmittedCheck] {
        spec.changes.flatMap { change in
            change.verify.map { AdmittedCheck(name: $0.name, change: change.name, check: $0) }
        } + spec.verify.map { AdmittedCheck(name: $0.name, change: nil, check: $0) }
    }
}

extension AdmittedCheck {
    /// Whether this check comes from a policy. Only the names of policy checks contain a slash.
    package var isOfPolicy: Bool { name.utf8.contains(UInt8(ascii: "/")) }
}

extension Verification {
    /// How long the value has to stay within the limits.
    package var length: Duration { period?.duration ?? .zero }
}
