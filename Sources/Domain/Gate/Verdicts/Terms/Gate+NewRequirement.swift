import InterlockAPI

extension Gate {
    /// Why an admitted write now requires an approval that its admission did not; nil if it does not.
    ///
    /// A requester has minutes to send its write. Policies and the cluster can change in that time.
    package static func newRequirement(of input: GateInput, since admitted: VerdictStatus) -> String? {
        if let cause = input.lostGrant { return cause }
        if let message = input.unseenPreemption(beyond: admitted) { return message }
        let met: [RuleVerdict] = admitted.rules.filter { $0.decision == .requireApproval }
        return assess(input).verdict.rules.first { rule in
            guard rule.decision == .requireApproval else { return false }
            // The baseline only asks for any human, and can apply to one write of a plan that a rule covered as a whole.
            return rule.policy == RuleName.baseline ? met.isEmpty : !met.contains { $0.name == rule.name }
        }.map { "rule \($0.name) now requires approval" }
    }
}
