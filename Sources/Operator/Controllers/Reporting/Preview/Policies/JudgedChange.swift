import Gate
import InterlockAPI
import KubeCore
import Previews

/// The verdict of proposed policies on a task or an edit.
struct JudgedChange: Sendable {
    typealias Outcome = PolicyPreview.Change.Outcome

    var kind: String
    var key: ObjectKey
    var request: ChangeRequest
    var assessment: Assessment
    var outcome: Outcome
    /// Whether the change is pending today, and would not be under the proposed policies.
    var isReleased: Bool = false

    /// Nil if the policy makes no difference to it.
    func change(by policy: CompiledPolicy) -> PolicyPreview.Change? {
        let decision: Decision = outcome == .approvalNeeded ? .requireApproval : .deny
        let rules = assessment.verdict.rules.filter { $0.policy == policy.name && $0.decision == decision }
        guard !rules.isEmpty || (isReleased && policy.mayBeAbout(request)) else { return nil }
        return PolicyPreview.Change(
            kind: kind, key: key, effect: assessment.plan.effectsText, outcome: outcome, rules: rules)
    }
}

/// Changes with their verdicts, and those that could not get one.
struct JudgedChanges: Sendable {
    var judged: [JudgedChange] = []
    var gaps: [PolicyPreview.Gap] = []
}
