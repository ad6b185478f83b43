import Gate
import HTTPServer
import InterlockAPI
import InterlockClient
import InterlockReports
import KubeCore

extension MoneyPage {
    static let csvPath: String = "/money.csv"

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage { try await MoneyPage(reading: visit).page }

    /// What `interlock cost -o csv` prints.
    static func csv(_ visit: ConsoleVisit) async throws -> HTTPServer.Response {
        let page = try await MoneyPage(reading: visit)
        var response = ConsoleFrame.response(200, document: CostDocument.csv(page.statement), type: "text/csv")
        response.headers["Content-Disposition"] = .init(
            "attachment; filename=\"interlock-\(page.month)-by-\(page.grouping.rawValue).csv\"")
        return response
    }

    private init(reading visit: ConsoleVisit) async throws {
        guard let month = visit.address["month"].map(CostMonth.init(parsing:)) ?? CostMonth(at: visit.now) else {
            throw ClientError(.invalid, "the month must have the format YYYY-MM, such as 2026-11")
        }
        // Ledgers belong to no namespace, so somebody who may list none still sees the whole cluster's.
        let shown = visit.namespaces == .all || visit.namespaces.names.isEmpty ? nil : visit.namespaces.names
        var policies = try await visit.all(GuardPolicy.self)
        if let shown {
            let labels = try await visit.session.namespaceLabels()
            policies = policies.filter { policy in
                guard policy.spec.budget != nil else { return false }
                let compiled = PolicySet.compile(policy)
                return shown.contains { compiled.covers(namespace: $0, labels: labels?[$0]) }
            }
        }
        self.init(
            month: month, ledgers: try await visit.all(SpendLedger.self), policies: policies,
            pools: try await visit.unlessForbidden { try await visit.all(GPUNodePool.self) },
            namespaces: shown,
            address: visit.address, now: visit.now)
    }
}
