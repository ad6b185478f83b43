import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// A ledger during an admission, after stale reservations were released.
struct OpenLedger: Sendable {
    var ledger: SpendLedger
    /// The cost per hour that the change adds to what the ledger's policy covers.
    var hourly: Money
    /// The reservations of other changes.
    var reservations: [Reservation]
}

/// Reserves budget before an admission that increases cost.
///
/// An admission takes two writes. The first adds a reservation to the ledger of each policy that covers the cost; the
/// second is the admitting status. Both carry the resource version that the decision was based on, because a process
/// that has lost its leadership may still write. If its reservation is already in a ledger, the next leader releases it
/// first (`releaseStale`). Otherwise the reservation fails, because the ledger has changed. See
/// `docs/contributing/decisions/0023`.
extension Ledgers {
    /// Under the admission lock, before the verdict: opens the ledgers of all enforced budgets whose cost the request
    /// raises.
    ///
    /// Throws if a ledger is missing, or contains a reservation that no cache shows yet.
    func openLedgers(for request: ChangeRequest, at now: Timestamp) async throws -> [OpenLedger] {
        var open: [OpenLedger] = []
        for policy in context.cluster.policySetNow.policies where policy.enforcement == .enforce {
            guard let owner = LedgerOwner(policy), let added = addedCost(of: request, countedBy: policy, at: now),
                let identity = owner.identity(at: now)
            else { continue }
            switch context.cluster.ledgerCache[identity] {
            case .ledger(let ledger):
                let kept = try await releaseStale(ledger.status.reservations, replacing: request.uid, at: now)
                open.append(OpenLedger(ledger: ledger, hourly: added, reservations: kept))
            case .missing:
                requests.requestUpdate(of: policy.name)
                throw ControllerError.blocked(
                    "waiting for SpendLedger \(identity.names[0]) of policy \(policy.name), which is created within a minute"
                )
            case .unreadable(let message):
                throw ControllerError.blocked(
                    """
                    \(message); no cost increase under policy \(policy.name) is admitted until this is fixed
                    """)
            }
        }
        return open
    }

    /// Under the same lock, before the status that admits: writes the reservations. Throws if a ledger has changed
    /// since it was opened.
    func reserve(_ plan: String, for holder: ReservationHolder, in open: [OpenLedger], at now: Timestamp) async throws {
        // The API server takes long for a ledger with many accounts, and can write several at a time.
        try await withThrowingTaskGroup(of: Void.self) { group in
            for one in open { group.addTask { try await reserve(plan, for: holder, in: one, at: now) } }
            try await group.waitForAll()
        }
    }

    private func reserve(_ plan: String, for holder: ReservationHolder, in open: OpenLedger, at now: Timestamp)
        async throws
    {
        var reservation = Reservation()
        reservation.holder = holder.title
        reservation.uid = holder.uid
        reservation.digest = plan
        reservation.hourly = open.hourly
        reservation.at = now
        var status = open.ledger.status
        status.reservations = open.reservations + [reservation]
        status.reserved = status.reservations.reduce(.zero) { $0 + $1.hourly }
        guard
            try await context.cluster.ledgerCache.write(status, of: open.ledger, through: context.client(of: self))
                != nil
        else { throw ControllerError.outdatedRead("SpendLedger \(open.ledger.metadata.name)") }
    }

    /// The cost per hour that a request adds to what a policy covers; nil if it adds nothing. A change without a known
    /// price counts as an addition of zero.
    func addedCost(of request: ChangeRequest, countedBy policy: CompiledPolicy, at now: Timestamp) -> Money? {
        var added: Money?
        let prices = context.cluster.prices(at: now)
        for change in request.changes where change.kind == .gpuNodePool && change.operation == .apply {
            guard
                policy.covers(
                    .gpuNodePool, labels: change.labels, namespace: request.namespace,
                    namespaceLabels: request.namespaceLabels)
            else { continue }
            let before = cost(of: change.before, prices) ?? .zero
            guard let after = cost(of: change.after, prices) else {
                added = added ?? .zero
                continue
            }
            if after > before { added = (added ?? .zero) + (after - before) }
            if policy.spec?.budget?.chargesRunning == true, change.mayReserveMore { added = added ?? .zero }
        }
        return added
    }

    /// Nil if the price is unknown.
    private func cost(of spec: JSONValue?, _ prices: PriceTable) -> Money? {
        guard let spec else { return .zero }
        do throws(DecodingFailure) {
            guard case .success(let cost) = prices.hourly(of: try GPUNodePoolSpec(json: spec)) else { return nil }
            return cost
        } catch {
            return nil
        }
    }
}

extension TargetChange {
    /// Whether a budget that charges for running nodes may have to reserve more for the pool although its hourly cost
    /// is unchanged: a higher minimum size, or different removal or provider settings. See
    /// `docs/contributing/decisions/0023`.
    fileprivate var mayReserveMore: Bool {
        guard let before, let after else { return false }
        return after["floor"]?.integerValue ?? 0 > before["floor"]?.integerValue ?? 0
            || ["removal", "provider"].contains { before[$0] != after[$0] }
    }
}
