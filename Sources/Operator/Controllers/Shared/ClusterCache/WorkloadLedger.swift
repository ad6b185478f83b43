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
        /// Whether the write has only this change, and follows one that succeeded. It is then all but certain to succeed.
        let isRoutine: Bool

        /// Throws if the change may not be stored.
        func wait() async throws {
            for try await _ in outcome {}
            try Task.checkCancellation()
        }
    }

    private typealias Waiter = AsyncThrowingStream<Never, any Error>.Continuation

    private struct State {
        /// Nil unless a write is under way.
        var newest: SpendLedger?
        /// For the changes that the write under way does not contain.
        var waiters: [Waiter] = []
    }

    private static let outdated: ControllerError = .outdatedRead("SpendLedger \(SpendLedger.workloadsName)")

    private let cache: LedgerAssumeCache
    // A mutex: decisions read while a write ends.
    private let state: Mutex<State> = Mutex(State())

    init(_ cache: LedgerAssumeCache) { self.cache = cache }

    /// Nil if it is missing or unreadable. An unreadable ledger stops admissions.
    var current: SpendLedger? { state.withLock { $0.newest } ?? stored }

    private var stored: SpendLedger? {
        guard case .ledger(let ledger) = cache[SpendLedger.workloadsName] else { return nil }
        return ledger
    }

    /// Throws if the ledger has changed since `ledger` was read.
    ///
    /// - Returns: nil if the API server has this status already.
    func set(_ status: SpendLedgerStatus, of ledger: SpendLedger, through client: any ClusterClient) throws -> Receipt?
    {
        try state.withLock { state in
            let isIdle: Bool = state.newest == nil
            guard let base = state.newest ?? stored, base.status == ledger.status else { throw Self.outdated }
            if isIdle, status == base.status { return nil }
            let (outcome, waiter) = AsyncThrowingStream.makeStream(of: Never.self)
            let receipt = Receipt(outcome: outcome, isRoutine: isIdle && cache.isOwn(base))
            state.newest = base
            state.newest?.status = status
            if isIdle {
                Task { await write(status, over: base, for: [waiter], through: client) }
            } else {
                state.waiters.append(waiter)
            }
            return receipt
        }
    }

    private func write(
        _ status: SpendLedgerStatus, over base: SpendLedger, for waiters: [Waiter], through client: any ClusterClient
    ) async {
        do {
            guard let written = try await cache.write(status, of: base, through: client) else { throw Self.outdated }
            state.withLock { state in
                guard let next = state.newest?.status, !state.waiters.isEmpty else { return state.newest = nil }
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
