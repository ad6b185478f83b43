import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import KubeRuntime
import Summaries

/// `status -o json`. A part that cannot be read is missing, and `unreadable` has the reason under its name.
package enum OverviewDocument {
    package static func of(_ overview: Overview) -> ListDocument {
        var document = ListDocument(kind: "Overview")
        document.add("server", .string(overview.server))
        document.add("user", .string(overview.user))
        document.add("health", .array(overview.health.map(\.json)))
        if overview.isLimited || !overview.namespaces.isEmpty { document.add("namespaces", overview.namespaces.json) }
        var unreadable = JSONObject()
        for (kind, error) in overview.unreadable { unreadable[kind.plural] = .string(error.message) }
        func list(_ name: String, _ objects: [ObjectBrief], of kinds: [NamedKind]) {
            guard kinds.contains(where: { unreadable[$0.plural] == nil }) else { return }
            document.add(name, entries: objects.map(\.document))
        }
        if overview.unreadable.count < NamedKind.guarded.count {
            document.add("stuck", .array(overview.stuck.map(\.json)))
        }
        list("waiting", overview.queue, of: NamedKind.guarded)
        list("held", overview.held, of: [.task])
        list("running", overview.running, of: [.task])
        list("grants", overview.grants, of: [.task])
        list("rollouts", overview.rollouts, of: [.agent])
        list("breakers", overview.breakers, of: [.agent])
        list("pools", overview.readable([.pool]), of: [.pool])
        switch overview.policies {
        case .success(let policies):
            document.add("halts", .array(HaltState.all(of: policies).filter(\.isHalted).map(\.json)))
            if policies.contains(where: \.spec.halt) {
                document.add("writeGuard", .string(overview.writeGuard?.rawValue ?? "Unknown"))
            }
            document.add("audits", .array(AgentAudit.all(of: policies).map(\.json)))
            document.add("budgets", .array(policies.compactMap(budget)))
        case .failure(let error): unreadable["policies"] = .string(error.message)
        }
        switch overview.costs {
        case .success(let costs):
            document.add("costs", CostDocument.json(costs.whole))
            document.add("hourlyOfPods", costs.whole.hourlyOfPods.json)
            document.add("leases", overview.leases.json)
            document.add("costsByPolicy", CostDocument.json(costs.budgets))
        case .failure(let error): unreadable["costs"] = .string(error.message)
        }
        switch overview.regressed {
        case .success(let entries):
            document.add("regressed", .array(entries.map { PassedWritesReport.json(of: $0, at: .systemNow()) }))
        case .failure(let error): unreadable["regressed"] = .string(error.message)
        }
        if !unreadable.isEmpty { document.add("unreadable", .object(unreadable)) }
        return document
    }

    private static func budget(of policy: GuardPolicy) -> JSONValue? {
        guard let budget = policy.spec.budget else { return nil }
        var entry: JSONObject = [
            "policy": .string(policy.metadata.name), "enforcement": policy.spec.enforcement.json, "limits": budget.json,
        ]
        entry["hourlyCommitted"] = policy.status.hourlyCommitted?.json
        return .object(entry)
    }
}
