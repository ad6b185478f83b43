import HTML
import InterlockAPI
import InterlockReports
import KubeCore

/// One policy: what it matches, allows, limits and sends to approvers.
struct PolicyPage {
    let facts: PolicyFacts

    static func read(_ name: String, _ visit: ConsoleVisit) async throws -> ConsolePage {
        guard let facts = try await PoliciesPage(visit).facts.first(where: { $0.name == name }) else {
            return .error(404, "GuardPolicy \(name) was not found. It may have been deleted.")
        }
        return PolicyPage(facts: facts).page
    }

    var page: ConsolePage {
        let spec: GuardPolicySpec = facts.policy.spec
        let trouble: HTML? = facts.policy.status.conditions[ConditionType.ready].flatMap {
            $0.reason == ConditionReason.valid ? nil : ConsoleParts.notice(.wait, HTML($0.message))
        }
        let cards: [HTML] = [
            ScopeCard(policy: facts.policy).html, AllowCard(spec: spec).html,
            LimitsCard(policy: facts.policy, gauges: facts.gauges).html, ApprovalRulesCard(spec: spec).html, settings,
            facts.stopped.card,
        ]
        return ConsolePage(
            title: facts.name, section: .policies, above: [facts.mode, HTML("span", [:], "Policy")],
            content: [trouble ?? "", HTML("div", ["class": "stack policy", "id": "policy"], cards)])
    }

    private var settings: HTML {
        let sections: [PolicySummary.Section] = PolicySummary(facts.compiled)?.remainder ?? []
        let rows: [(name: String, value: HTML?)] = sections.map { section in
            let title: String = facts.isEnforced ? section.title : section.unenforcedTitle
            return (title.prefix(1).uppercased() + title.dropFirst(), ConsoleParts.rows(section.items))
        }
        return rows.isEmpty ? "" : ConsoleParts.card("Other settings", id: "settings", [ConsoleParts.facts(rows)])
    }
}
