import Gate
import InterlockAPI

/// For which of the changes that it matches a policy leaves the baseline approval in place.
package struct BaselineScope {
    /// The kinds for which the policy allows every change.
    package let exemptKinds: [TargetKind]

    /// Nil if the policy replaces the baseline approval for all of them, which only an enforced policy can.
    package init?(_ spec: GuardPolicySpec) {
        guard spec.enforcement == .enforce else {
            exemptKinds = []
            return
        }
        let waivers: [Allowance] = Allowances(spec).entries.map(\.allowance).filter {
            $0.actions.contains(.any) && $0.isUnconditional
        }
        let kinds: Set<TargetKind> = Set(waivers.flatMap(\.kinds))
        let waivesAll: Bool =
            waivers.contains { $0.kinds.isEmpty }
            || (!spec.match.kinds.isEmpty && kinds.isSuperset(of: spec.match.kinds))
        if waivesAll || spec.approvals.contains(where: \.appliesToEveryChange) { return nil }
        exemptKinds = kinds.sorted { $0.rawValue < $1.rawValue }
    }
}

extension ApprovalRule {
    package var appliesToEveryChange: Bool { when.split(whereSeparator: \.isWhitespace) == ["true"] }
}
