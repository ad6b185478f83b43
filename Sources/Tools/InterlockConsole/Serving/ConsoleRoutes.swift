import HTTPServer
import InterlockAPI
import InterlockClient
import KubeCore

/// Which page an address has.
enum ConsoleRoutes {
    /// An answer that is no page; nil if the address has none.
    static func document(_ visit: ConsoleVisit) async throws -> HTTPServer.Response? {
        switch visit.address.path {
        case "/waiting":
            return ConsoleFrame.response(
                200, document: try await Queue.count(visit).groupedText, type: "text/plain")
        case MoneyPage.csvPath: return try await MoneyPage.csv(visit)
        default: return nil
        }
    }

    static func page(_ visit: ConsoleVisit) async throws -> ConsolePage {
        switch ConsoleSection(rawValue: visit.address.path) {
        case .approvals?: try await ApprovalsPage.read(visit)
        case .tasks?: try await TasksPage.read(visit)
        case .search?: try await SearchPage.read(visit)
        case .pools?: try await PoolsPage.read(visit)
        case .money?: try await MoneyPage.read(visit)
        case .agents?: try await AgentsPage.read(visit)
        case .policies?: try await PoliciesPage(visit).page
        case .writes?: try await WritesPage.read(visit)
        case .schedules?: try await SchedulesPage.read(visit)
        case .activity?: try await ActivityPage.read(visit)
        case .halt?: try await HaltPage.read(visit)
        case nil: try await object(visit)
        }
    }

    private static var missing: ConsolePage { .error(404, "This page does not exist.") }

    /// `/KIND/NAMESPACE/NAME` or `/policies/NAME`.
    private static func object(_ visit: ConsoleVisit) async throws -> ConsolePage {
        let parts = visit.address.path.split(separator: "/").map(String.init)
        if visit.address.path == WriteRollbackPage.path { return try await WriteRollbackPage.read(visit) }
        if parts.count == 3, parts[0] == "writes", NamespaceName.isValid(parts[1]) {
            if let page = try await WriteRollbackPage.read(parts[2], in: parts[1], visit) { return page }
            return try await VerdictPage.read(parts[2], in: parts[1], visit)
        }
        if parts.count == 2, "/" + parts[0] == ConsoleSection.policies.path {
            return try await PolicyPage.read(parts[1], visit)
        }
        guard parts.count == 3, NamespaceName.isValid(parts[1]),
            let kind = PendingList.kinds.first(where: { $0.kind.lowercased() == parts[0] })
        else { return missing }
        guard let json = try await visit.session.find(kind, namespace: parts[1], name: parts[2]) else {
            if kind == AgentTask.kind, let page = try await VerdictPage.read(deletedTask: parts[2], in: parts[1], visit)
            {
                return page
            }
            return .error(
                404, "\(kind.kind) \(parts[2]) was not found in namespace \(parts[1]). It may have been deleted.")
        }
        switch kind {
        case AgentTask.kind: return try await TaskPage.read(AgentTask(json: json), visit)
        case GPUNodePool.kind: return try await PoolPage.read(GPUNodePool(json: json), visit)
        case AgentConfig.kind: return try await AgentPage.read(AgentConfig(json: json), visit)
        default: return missing
        }
    }
}
