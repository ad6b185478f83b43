import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// All policies: a table of their state, whose rows lead to their pages.
struct PoliciesPage {
    let policies: [GuardPolicy]
    /// Nil if the visitor may not read them.
    let ledgers: [SpendLedger]?
    let now: Timestamp
    var verdicts: [RecordedVerdicts.Entry] = []

    var facts: [PolicyFacts] {
        policies.sorted { $0.metadata.name < $1.metadata.name }.map {
            PolicyFacts($0, ledgers: ledgers, verdicts: verdicts, now: now)
        }
    }

    /// It has no paging, because saved links lead to its rows.
    var page: ConsolePage {
        let table = ConsoleTable(caption: "Policies", columns: PolicyFacts.columns, rows: facts.map(\.row))
        let empty = ConsoleParts.empty(
            "No policies yet", "A GuardPolicy defines limits, budgets and required approvals.")
        return ConsolePage(
            title: "Policies", section: .policies,
            below:
                "Policies are cluster-wide. Every enforced policy that matches a change applies, and the strictest wins.",
            content: [policies.isEmpty ? empty : HTML("div", ["class": "policies"], table.html)])
    }
}

extension PoliciesPage {
    init(_ visit: ConsoleVisit) async throws {
        self.init(
            policies: try await visit.all(GuardPolicy.self),
            ledgers: try await visit.unlessForbidden { try await visit.all(SpendLedger.self) }, now: visit.now)
        verdicts = try await visit.session.verdicts(
            in: visit.namespaces == .all ? [""] : Array(visit.namespaces.names),
            since: now + (.zero - StoppedChanges.period)
        ).entries
    }
}
