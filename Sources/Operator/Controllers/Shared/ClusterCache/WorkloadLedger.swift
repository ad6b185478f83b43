import ClusterAccess
import InterlockAPI
import KubeCore
import Synchronization

/// The ledger `interlock-workloads`, including the changes that are on their way to the API server.
///
/// The API server validates the whole object on each write. So a change counts at once for later decisions, and all
/// changes that arrive during one write go into the next. Their callers wait outside of the admission lock.
final class WorkloadLedger: Sendable {
    /// The outcome of the write that contains one change.
    struct Receipt: Sendable {
        fileprivate let outcome: AsyncThrowingStream<Never, any Error>
        /// Whether the write starts at once, and follows one that succeeded. It is then all but certain to succeed.
        let isRoutine: Bool

        /// Throws if the change may not be stored.
        func wait() async throws {
            for try await _ in outcome {}
            try Task.checkCancellation()
        }
    }

    private typealias Waiter = AsyncThrowingStream<Never, any Error>.Continuation

    private struct State {
        /// Nil if the API server has all changes.
        var newest: SpendLedger?
        /// The stored ledger, while no write is under way and `newest` has only changes that can wait.
        var postponed: SpendLedger?
        /// For the changes that the write under way does not contain.
        var waiters: [Waiter] = []
    }

    private static let outdated: ControllerError = .outdatedRead("SpendLedger \(SpendLedger.workloadsName)")

    /// From so many entries and leases on, a write takes long enough to delay the next admission.
    private static let largeSize: Int = 100
    private static let longestPostponement: Duration = .seconds(3)

    private let cache: LedgerAssumeCache
    // A mutex: decisions read while a write ends.
    private let state: Mutex<State> = Mutex(State())

    init(_ cache: LedgerAssumeCache) { self.cache = cache }

    /// Nil if it is missing or unreadable. An unreadable ledger stops admissions.
    var current: SpendLedger? { state.withLock { $0.newest } ?? stored }

    /// Nil unless it exists and cannot be read.
    var problem: String? {
        guard current == nil, case .unreadable(let message) = cache[SpendLedger.workloadsName] else { return nil }
        return message
    }

    private var stored: SpendLedger? {
        guard case .ledger(let ledger) = cache[SpendLedger.workloadsName] else { return nil }
        return ledger
    }

    /// Throws if the ledger has changed since `ledger` was read.
    ///
    /// - Parameter canWait: whether the next leader would make the same change. In a large ledger, it then joins the next write.
    /// - Returns: nil if there is nothing to wait for.
    func set(
        _ status: SpendLedgerStatus, of ledger: SpendLedger, canWait: Bool = false, through client: any ClusterClient
    ) throws -> Receipt? {
        try state.withLock { state in
            guard let latest = state.newest ?? stored, latest.status == ledger.status else { throw Self.outdated }
            // Nil while a write is under way.
            let base: SpendLedger? = state.newest == nil ? latest : state.postponed
            if base != nil, status == latest.status { return nil }
            state.newest = latest
            state.newest?.status = status
            if canWait, status.workloads.count + status.leases.count >= Self.largeSize {
                if let base, state.postponed == nil { postpone(over: base, &state, through: client) }
                return nil
            }
            let (outcome, waiter) = AsyncThrowingStream.makeStream(of: Never.self)
            let isRoutine: Bool = base.map { cache.isOwn($0) && $0.metadata == stored?.metadata } ?? false
            if let base {
                state.postponed = nil
                Task { await write(status, over: base, for: [waiter], through: client) }
            } else {
                state.waiters.append(waiter)
            }
            return Receipt(outcome: outcome, isRoutine: isRoutine)
        }
    }

    private func postpone(over base: SpendLedger, _ locked: inout State, through client: any ClusterClient) {
        locked.postponed = base
        Task {
            try await Task.sleep(for: Self.longestPostponement)
            let status: SpendLedgerStatus? = state.withLock { state in
                guard state.postponed?.metadata == base.metadata else { return nil }
                state.postponed = nil
                return state.newest?.status
            }
            if let status { await write(status, over: base, for: [], through: client) }
        }
    }

    private func write(
        _ status: SpendLedgerStatus, over base: SpendLedger, for waiters: [Waiter], through client: any ClusterClient
    ) async {
        do {
            guard let written = try await cache.write(status, of: base, through: client) else { throw Self.outdated }
            state.withLock { state in
                guard let next = state.newest?.status, !state.waiters.isEmpty || next != status else {
                    return state.newest = nil
                }
                if state.waiters.isEmpty { return postpone(over: written, &state, through: client) }
                let later: [Waiter] = exchange(&state.waiters, with: [])
                Task { await write(next, over: written, for: later, through: client) }
            }
            for waiter in waiters { waiter.finish() }
        } catch {
            // Later changes were decided on top of this one, so they are decided again.
            let later: [Waiter] = state.withLock { exchange(&$0, with: State()).waiters }
            for waiter in waiters { waiter.finish(throwing: error) }
            for waiter in later { waiter.finish(throwing: Self.outdated) }
        }
    }
}
