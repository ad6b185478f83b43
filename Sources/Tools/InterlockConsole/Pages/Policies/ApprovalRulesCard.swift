import HTML
import InterlockAPI
import InterlockReports
import KubeCore

/// Who must approve which changes under a policy.
struct ApprovalRulesCard {
    let spec: GuardPolicySpec

    var html: HTML {
        let rows: [[HTML]] = spec.approvals.filter { !$0.requiresNoApproval }.map(Self.row) + baseline
        guard !rows.isEmpty else { return "" }
        let title: String = spec.enforcement == .enforce ? "Requires approval" : "Would require approval"
        let table: ConsoleTable = ConsoleTable(
            caption: title, columns: [.title("Rule"), .prose("When"), .prose("Approvers")], rows: rows)
        return ConsoleParts.card(title, id: "approvals", [table.html])
    }

    /// A policy that is not enforced, or only sets limits, has no say in where the baseline approval applies.
    private var baseline: [[HTML]] {
        guard spec.enforcement == .enforce, let scope = BaselineScope(spec),
            !spec.approvals.isEmpty || spec.allow?.isEmpty == false
        else { return [] }
        let exempt: String = scope.exemptKinds.map(\.name).joined(separator: ", ")
        let changes: String = "High or Destructive impact" + (exempt.isEmpty ? "" : ", except for \(exempt)")
        return [
            [
                ConsoleParts.lines("Baseline approval", "built in"),
                ConsoleParts.lines(HTML(changes), "unless a policy allows the change or has a rule for it"),
                ConsoleParts.lines("Any 1 approver", "not the requester"),
            ]
        ]
    }

    private static func row(_ rule: ApprovalRule) -> [HTML] {
        let seats: [String] =
            rule.committee.isEmpty
            ? [approvers(rule.quorum, rule.from)]
            : rule.committee.map { "\($0.name): \(approvers($0.quorum, $0.from))" }
        return [
            HTML(rule.name), rule.appliesToEveryChange ? "Every change" : HTML("code", [:], HTML(rule.when)),
            ConsoleParts.lines(ConsoleParts.rows(seats), HTML(terms(of: rule).joined(separator: " · "))),
        ]
    }

    private static func approvers(_ quorum: Int, _ from: ApproverSet) -> String {
        let lists: [[String]] = [
            from.groups.map { "group \($0)" }, from.users.map { "user \($0)" },
            Set(from.signers.map { "signer \($0.principal)" }).sorted(),
            from.allowedSigners.map { "signers in key \($0.key) of ConfigMap \($0.configMap)" },
        ]
        let names: String = lists.joined().joined(separator: " or ")
        return names.isEmpty ? "Any \(quorum) approver\(quorum == 1 ? "" : "s")" : "\(quorum) from \(names)"
    }

    private static func terms(of rule: ApprovalRule) -> [String] {
        let key: String? =
            switch rule.secondFactor {
            case .none: nil
            case .securityKey: "hardware key"
            case .securityKeyVerified: "hardware key with PIN or fingerprint"
            }
        let terms: [String?] = [
            rule.committee.isEmpty ? nil : "one seat each", rule.separationOfDuties ? "not the requester" : nil,
            rule.requireJustification ? "with a justification" : nil, key, "valid for \(rule.validFor)",
            rule.maxGrant.map { $0 > .seconds(0) ? "grants of at most \($0)" : "no grants" },
        ]
        return terms.compactMap(\.self)
    }
}
