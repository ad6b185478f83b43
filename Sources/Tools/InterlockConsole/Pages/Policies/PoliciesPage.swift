import HTML
import InterlockAPI
import KubeCore

/// All policies: a table of their state, and each one in words.
struct PoliciesPage {
    let policies: [GuardPolicy]
    /// Nil if the visitor may not read them.
    let ledgers: [SpendLedger]?
    let now: Timestamp

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        PoliciesPage(
            policies: try await visit.all(GuardPolicy.self),
            ledgers: try await visit.unlessForbidden { try await visit.all(SpendLedger.self) }, now: visit.now
        ).page
    }

    /// It has no paging, because other pages link to the cards.
    var page: ConsolePage {
        let facts = policies.sorted { $0.metadata.name < $1.metadata.name }.map {
            PolicyFacts($0, ledgers: ledgers, now: now)
        }
        let table = ConsoleTable(caption: "Policies", columns: PolicyFacts.columns, rows: facts.map(\.row))
        let empty = ConsoleParts.empty(
            "No policies yet", "A GuardPolicy defines limits, budgets and required approvals.")
        return ConsolePage(
            title: "Policies", section: .policies,
            below:
                "Policies are cluster-wide. Every enforced policy that matches a change applies, and the strictest wins.",
            content: facts.isEmpty ? [empty] : [table.html] + facts.map(\.card))
    }
}
