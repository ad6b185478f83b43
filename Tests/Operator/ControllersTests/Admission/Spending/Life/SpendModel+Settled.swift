import InterlockAPI
import KubeCore

extension SpendModel {
    /// Whether nothing is in progress: every change has ended, or waits for a user.
    var isSettled: Bool { unsettled.isEmpty }

    private var unsettled: [String] {
        tasks.values.filter { !isSettled($0) }.map { "task \($0.metadata.name) \($0.status.message ?? "is new")" }
            + pools.values.filter { !isSettled($0) }.map {
                "pool \($0.object.metadata.name) \($0.object.status.message ?? "is new")"
            }
    }

    private func isSettled(_ task: AgentTask) -> Bool {
        let status = task.status
        guard status.observedGeneration == task.metadata.generation, let phase = status.phase else { return false }
        switch phase {
        case .planning: return status.message?.isEmpty == false
        case .applying:
            let pool = task.spec.changes.first.flatMap { pools[$0.target.name]?.object }
            let message = status.message ?? ""
            // If the clock was set back, the task waits until it reaches the ledgers' time.
            return message.hasPrefix("held: ") || message.contains(" after the current time, ")
                || ["Halted", "AwaitingApproval"].contains(pool?.status.conditions["Ready"]?.reason)
        default: return true
        }
    }

    private func isSettled(_ pool: Pool) -> Bool {
        let (status, reason) = (pool.object.status, pool.object.status.conditions["Ready"]?.reason)
        return status.observedGeneration == pool.object.metadata.generation && reason != nil && reason != "Admitted"
            && pool.leases.allSatisfy { $0.until > now }
    }

    /// Whether the ledgers of this month have counted all usage until now, and those of earlier months all of it.
    var isCounted: Bool {
        let month = Self.month(of: now)
        return books.values.allSatisfy { ($0.through ?? .min) >= min(now, $0.end) || $0.start > now }
            && books.values.filter { $0.start == month.start }.count == 3
    }

    /// Reservations of objects that are not being admitted, and were not when this controller started.
    var staleReservations: [String] {
        books.values.filter { $0.end > now }.flatMap { book in
            book.reservations.filter { $0.at?.seconds != now && !open.contains($0.uid) }
                .map { "\($0.holder) reserves in the ledger of \(book.policy ?? "all") since \($0.at?.seconds ?? 0)" }
        }
    }

    /// Tasks that wait for approvals, with the digests of their plans.
    var waitingTasks: [(String, String)] {
        tasks.values.filter { $0.status.phase == .awaitingApproval }.compactMap { task in
            task.status.plan.map { (task.metadata.name, $0.digest) }
        }.sorted { $0.0 < $1.0 }
    }

    var waitingPools: [(String, String)] {
        pools.values.map(\.object).filter { $0.status.conditions["Ready"]?.reason == "AwaitingApproval" }
            .compactMap { pool in pool.status.plan.map { (pool.metadata.name, $0.digest) } }.sorted { $0.0 < $1.0 }
    }

    /// Whether an approval had an effect, or its object has changed.
    func hasSeenApproval(ofTask name: String, _ digest: String) -> Bool {
        guard let status = tasks[name]?.status, status.phase == .awaitingApproval else { return true }
        return status.plan?.digest != digest || status.approvals?.given.isEmpty == false
    }

    func hasSeenApproval(ofPool name: String, _ digest: String) -> Bool {
        guard let status = pools[name]?.object.status, status.conditions["Ready"]?.reason == "AwaitingApproval"
        else { return true }
        return status.plan?.digest != digest || status.approvals?.given.isEmpty == false
    }

    /// For the message of an unmet expectation.
    var summary: String {
        let counts = books.sorted { $0.key < $1.key }.map { "\($0.key) counted until \($0.value.through ?? 0)" }
        return (unsettled + counts + staleReservations + ["at \(now)"]).joined(separator: "; ")
    }
}
