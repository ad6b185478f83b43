import Findings
import InterlockAPI

extension RuleVerdict {
    /// The baseline approval has one name for all its causes. A breaker's own message must not give way to the impact, which
    /// a policy may have waived.
    package var isOfOpenBreaker: Bool { code == Finding.breakerCode }

    package var isAboutPreemption: Bool { code == Finding.preemptionCode }

    /// A preemption or a reserved name is no part of the impact, and no allowance waives it.
    package var isBesideImpact: Bool { isAboutPreemption || code == Finding.reservedNameCode }

    /// Whether a plan's impact explains it better than its message.
    package func isExplained(by impact: Impact) -> Bool {
        kind == .highImpact && impact >= .high && !isOfOpenBreaker && !isBesideImpact
    }
}
