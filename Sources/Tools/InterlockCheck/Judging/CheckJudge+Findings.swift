import Gate
import InterlockAPI

extension CheckJudge {
    /// Findings about the check as a whole. Complete after the last change.
    var remarks: [CheckFinding] {
        var remarks = policies.remarks
        func note(_ rule: String, _ message: String) {
            remarks.append(
                CheckFinding(level: .note, rule: rule, message: message, place: SourcePlace(source: "")))
        }
        if policies.policies.isEmpty, !set.wasGivenPolicies {
            note(
                "check/policies",
                "no policy is given, so only the baseline approval applies; use --policy or --kubeconfig")
        }
        if ignoresPrices {
            note(
                "check/prices",
                "there is no PriceBook and no policy has a budget, so costs are not checked; add a PriceBook with --policy"
            )
        }
        let isSpendOpen = policies.policies.contains { policy in
            policy.spec?.budget.map { $0.maxDaily != nil || $0.maxMonthly != nil } ?? false
        }
        if live == nil, isSpendOpen {
            note(
                "check/budgets",
                "spend to date is unknown, so daily and monthly budgets count as unused; use --kubeconfig"
            )
        }
        for namespace in unknownNamespaces.sorted() {
            note(
                "check/namespace",
                """
                the labels of namespace \(namespace) are unknown, so policies with a namespaceSelector match; add its \
                Namespace, or use --namespace-label or --kubeconfig
                """)
        }
        return remarks
    }

    /// A finding about something that may add accelerators, and that no rule can check.
    func unread(_ message: String, at place: SourcePlace, about subject: String?) -> CheckFinding {
        CheckFinding(
            level: settings.failsOnUnread ? .denied : .warning, rule: "check/unread", message: message, place: place,
            subject: subject)
    }

    /// Converts the verdict to findings and an answer.
    func conclude(_ checked: inout CheckedChange, _ place: (RuleVerdict) -> SourcePlace) {
        let title = checked.title
        for rule in checked.verdict.rules {
            guard let level = Self.level(of: rule.decision) else { continue }
            checked.findings.append(
                CheckFinding(
                    level: level, rule: rule.name.description, message: rule.message, place: place(rule),
                    subject: title, verdict: rule))
        }
        for rule in checked.advisories where rule.decision != .allow {
            let isWarned = policies.policies.first { $0.name == rule.policy }?.enforcement == .warn
            checked.findings.append(
                CheckFinding(
                    level: isWarned ? .warning : .note, rule: rule.name.description,
                    message: "\(rule.message) (\(rule.decision.rawValue), but the policy is not enforced)",
                    place: place(rule), subject: title, verdict: rule))
        }
        let levels = Set(checked.findings.map(\.level))
        checked.answer =
            levels.contains(.invalid)
            ? .invalid : levels.contains(.denied) ? .denied : levels.contains(.approval) ? .approvalNeeded : .allowed
        checked.verdict.decision =
            levels.contains(.denied)
            ? .deny : levels.contains(.approval) ? .requireApproval : levels.contains(.warning) ? .warn : .allow
    }

    private static func level(of decision: Decision) -> CheckFinding.Level? {
        switch decision {
        case .deny: .denied
        case .requireApproval: .approval
        case .warn: .warning
        case .allow: nil
        }
    }
}
