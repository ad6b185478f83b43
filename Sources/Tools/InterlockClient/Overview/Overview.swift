import InterlockAPI
import KubeClient
import KubeCore
import Summaries

/// What `status` shows. A part that cannot be read has its error, and is never empty instead.
package struct Overview {
    package let server: String
    package let user: String
    /// Empty for the whole cluster.
    package var namespaces: [String] = []
    /// Whether the user asked for all namespaces, and may not read all.
    package var isLimited: Bool = false
    package var health: [DoctorFinding] = []
    /// Nil if it is unknown, or nothing is halted.
    package var writeGuard: WriteGuard?
    /// Among the objects that could be read; the most urgent first.
    package var stuck: [StuckItem] = []
    package var policies: Result<[GuardPolicy], ClientError>
    /// Without the tasks that have ended and need nobody.
    package var objects: [NamedKind: Result<[ObjectBrief], ClientError>] = [:]
    /// Of workloads that belong to none of the `grants`, the earliest end first. Empty if `costs` cannot be read.
    package var leases: [WorkloadLease] = []
    /// The direct writes of the last hour after which pods began to fail, the latest first.
    package var regressed: Result<[PassedWrites.Entry], ClientError> = .success([])
    /// This month by namespace, and by policy.
    package var costs: Result<(whole: CostStatement, budgets: CostStatement), ClientError>

    /// The objects of these kinds that could be read.
    package func readable(_ kinds: [NamedKind] = NamedKind.guarded) -> [ObjectBrief] {
        kinds.flatMap { kind -> [ObjectBrief] in
            guard case .success(let found)? = objects[kind] else { return [] }
            return found
        }
    }

    /// The kinds that could not be read, and why.
    package var unreadable: [(kind: NamedKind, error: ClientError)] {
        NamedKind.guarded.compactMap { kind in
            guard case .failure(let error)? = objects[kind] else { return nil }
            return (kind, error)
        }
    }

    /// What needs a person: approvals, the most dangerous first, and then the rest.
    package var queue: [ObjectBrief] {
        let all = readable()
        let waiting = all.compactMap { brief in brief.rank.map { (rank: $0, brief: brief) } }
        return waiting.sorted { PendingOrder.danger.puts($0.rank, before: $1.rank) }.map(\.brief)
            + all.filter { $0.attention != nil && $0.rank == nil }
    }

    package var running: [ObjectBrief] { readable([.task]).filter(\.isRunning) }

    /// The tasks whose grant has not ended.
    package var grants: [ObjectBrief] { readable([.task]).filter { $0.grant != nil && $0.grant?.endedAt == nil } }

    /// Tasks that wait for a freeze, a halt or another task.
    package var held: [ObjectBrief] { readable([.task]).filter { $0.isHeld } }

    /// The closings of budgets that have happened or are due, without those for other namespaces. The earliest is first.
    package var closings: [BudgetClosing] {
        guard case .success(let statements) = costs else { return [] }
        let all: [BudgetClosing] = statements.budgets.closings.values.flatMap { $0 }
        return all.filter(isShown).sorted {
            ($0.at?.microseconds ?? 0, $0.message) < ($1.at?.microseconds ?? 0, $1.message)
        }
    }

    private func isShown(_ closing: BudgetClosing) -> Bool {
        // The scope is `namespace NAME`, `agent NAMESPACE/NAME` or `task NAMESPACE/NAME`.
        guard !namespaces.isEmpty, let name = closing.of?.split(separator: " ").last else { return true }
        return namespaces.contains(String(name.prefix(while: { $0 != "/" })))
    }

    /// The agents whose circuit breaker is open.
    package var breakers: [ObjectBrief] { readable([.agent]).filter { $0.breaker != nil } }

    package var rollouts: [ObjectBrief] {
        readable([.agent]).filter { [.evaluating, .progressing, .paused].contains($0.rolloutPhase) }
    }

    /// What the pools cost an hour, by currency. Pools without a price are not in it.
    package var hourlyCosts: [(currency: String, amount: Money)] {
        let amounts = readable([.pool]).compactMap(\.capacity).compactMap { capacity in
            capacity.hourlyCost.map { (capacity.currency ?? "", $0) }
        }
        return Dictionary(amounts, uniquingKeysWith: +).sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    package var unpricedPools: Int { readable([.pool]).count { $0.capacity?.isUnpriced == true } }
}

extension ClusterSession {
    /// Of the session's namespace; with the empty name, of all that the user may read.
    package func overview(now: Timestamp, as form: ListForm = .document) async throws -> Overview {
        let policies = try await part { try await all(GuardPolicy.self) }
        let ledgers = try await part { try await all(SpendLedger.self) }
        let costs = try await part { statements(of: try ledgers.get(), under: try policies.get(), now: now) }
        var overview = Overview(
            server: client.configuration.server, user: try await caller().user, policies: policies, costs: costs)
        overview.health = try await health(now: now)
        if case .success(let all) = policies, all.contains(where: \.spec.halt) {
            overview.writeGuard = await writeGuard(now: now)
        }
        let scope = try await part { try await PendingScope(of: self).namespaces }
        if case .success(let names) = scope { overview.namespaces = names.filter { !$0.isEmpty } }
        overview.isLimited = namespace.isEmpty && scope != .success([""])
        var stuck = try await stuckList(at: now)
        if case .success(let found) = ledgers {
            let shown: [String] = overview.namespaces
            let leases: [WorkloadLease] = found.flatMap(\.status.leases).filter {
                shown.isEmpty || shown.contains($0.namespace)
            }
            overview.leases = leases.filter { $0.endedAt == nil }.sorted {
                $0.until ?? now < $1.until ?? now
            }
            stuck.add(leases)
        }
        for kind in NamedKind.guarded {
            overview.objects[kind] = try await part {
                try await briefs(kind, in: try scope.get(), as: form) {
                    stuck.add($0)
                    return PendingList.concerns($0) || $0.phase?.isInProgress == true
                }
            }
        }
        let lastHour = PassedWrites.Filter(since: now + .seconds(-3_600))
        overview.regressed = try await part {
            try await passedWrites(in: try scope.get(), matching: lastHour).entries
                .filter { $0.write.observation?.result == .regressed }
        }
        let grants: Set<String?> = Set(overview.grants.map { $0.grant?.id })
        overview.leases.removeAll { grants.contains($0.grant) }
        overview.stuck = stuck.items
        return overview
    }

    private func statements(of ledgers: [SpendLedger], under policies: [GuardPolicy], now: Timestamp) -> (
        whole: CostStatement, budgets: CostStatement
    ) {
        func statement(by grouping: CostStatement.Grouping, in namespace: String?) -> CostStatement {
            CostStatement(
                grouping, of: CostMonth(at: now), ledgers: ledgers, policies: policies, in: namespace,
                now: now)
        }
        return (statement(by: .namespace, in: namespace.isEmpty ? nil : namespace), statement(by: .policy, in: nil))
    }

    /// Only a missing right leaves a gap. Any other error would be that of every part.
    private func part<Value>(_ read: () async throws -> Value) async throws -> Result<Value, ClientError> {
        do {
            return .success(try await read())
        } catch {
            let failure = ClientError(error)
            guard failure.kind == .forbidden else { throw failure }
            return .failure(failure)
        }
    }
}
