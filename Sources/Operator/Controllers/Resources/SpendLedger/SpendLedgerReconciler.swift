import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// Creates and updates the ledgers of one policy's budget, or of the whole cluster: counts usage, releases stale
/// reservations and reports how much of the budget is spent.
///
/// It runs every minute in the process that makes admissions. A new leader counts what it missed.
struct SpendLedgerReconciler: Reconciler {
    static let interval = Duration.seconds(60)
    /// A ledger is created this long before its month begins.
    private static let lead = Duration.seconds(86_400)
    /// An unchanged ledger is written this often, to show that it is up to date.
    static let longestSilence = Duration.seconds(240)

    let context: ControllerContext
    let ledgers: Ledgers
    let admission: AdmissionService
    let metrics: SpendMetrics
    /// The GPU nodes that no pool governs; nil if there are none.
    var ungoverned: @Sendable () -> UngovernedNodes? = { nil }

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        do {
            let namespace = LedgerOwner.namespace(ofWorkloads: key)
            if namespace != nil || key == LedgerOwner.clusterKey { try await ledgers.followWorkloads(in: namespace) }
            if namespace != nil { return .done }
            let outcome = try await countLedgers(of: key)
            // Reopen unbound pools under the cluster key, because a deleted policy is no longer reconciled. Do this even if
            // the cluster has no ledger.
            guard key == LedgerOwner.clusterKey else { return outcome }
            try context.cluster.requireOwnKinds()
            try await poolClosings.openUnbound()
            return outcome.atLatest(after: Self.interval)
        } catch let error as ControllerError where error.isOutdatedRead {
            return .requeue
        } catch is NotReady {
            return .outdatedCache
        }
    }

    private var poolClosings: PoolClosings { PoolClosings(context: context, admission: admission) }

    private func countLedgers(of key: ObjectKey) async throws -> Outcome {
        guard let owner = owner(key) else {
            metrics.forget(key.name)
            return .waitForChange
        }
        let time = context.now()
        // Count only up to the first admission that the cache lacks, because what has run since then is not known yet.
        let known = min(time, ledgers.lock.assumed.firstMissingPool ?? time)
        let now = known.withoutFraction
        guard let identity = owner.identity(at: now), let start = identity.spec.start, let end = identity.spec.end
        else { return .waitForChange }
        do {
            let snapshot: Snapshot = try context.cluster.snapshot(at: time).at(now)
            // Finish earlier months first: no other ledger counts them.
            for ledger in unfinished(of: owner, before: start) { try await count(ledger, for: owner, in: snapshot) }
            let found = try await context.cluster.ledgerCache.ensure(identity, through: context.client(of: self))
            guard case .ledger(let ledger) = found else {
                if case .unreadable(let message) = found { throw ControllerError.blocked(message) }
                return .requeue
            }
            try await count(ledger, for: owner, in: snapshot)
            if end - now <= Self.lead, let next = owner.identity(at: end) {
                _ = try await context.cluster.ledgerCache.ensure(next, through: context.client(of: self))
            }
        } catch let error as ControllerError where error.isOutdatedRead {
            return .requeue
        } catch is NotReady {
            // The next count includes this time.
            return .outdatedCache
        }
        // All ledgers count at the full minute. Otherwise the budget of one namespace could show more than the whole cluster.
        let pause: Duration = Self.interval - .microseconds(context.now().microseconds % 60_000_000)
        return known < time ? .requeue : .after(min(pause, max(end - now, .seconds(1))))
    }

    private func owner(_ key: ObjectKey) -> LedgerOwner? {
        if key == LedgerOwner.clusterKey {
            let currency = context.cluster.prices(at: context.now()).currency ?? ledgers.lastKnownCurrency
            let label = context.cluster.policySetNow.policies.lazy.compactMap(\.teamLabel).first
            let teams = context.cluster.namespaceLabels.compactMapValues { $0[label ?? Budget.defaultTeamLabel] }
            return currency.map { LedgerOwner(clusterIn: $0, teams: Teams(teams)) }
        }
        return context.cluster.compiledPolicy(key.name).flatMap { LedgerOwner($0) }
    }

    /// The ledgers of earlier months that are not finalized yet, oldest first.
    private func unfinished(of owner: LedgerOwner, before start: Timestamp) -> [SpendLedger] {
        let ledgers = context.cluster.ledgers.store.objects.compactMap { object -> SpendLedger? in
            guard object.document.string(at: "spec", "policy") == owner.policy,
                case .ledger(let ledger) = context.cluster.ledgerCache[object.key.name]
            else { return nil }
            return owner.owns(ledger) && !ledger.isFinalized && (ledger.spec.end ?? start) <= start ? ledger : nil
        }
        return ledgers.filter { $0.spec.end != nil }.sorted {
            ($0.spec.end?.microseconds ?? 0) < ($1.spec.end?.microseconds ?? 0)
        }
    }

    /// Updates one ledger in one write, which fails if another process has written it meanwhile.
    private func count(_ ledger: SpendLedger, for owner: LedgerOwner, in snapshot: Snapshot) async throws {
        let now: Timestamp = snapshot.now
        guard let zone = owner.zone else { return }
        let counted = withEarlierAccounts(ledger, for: owner)
        var update = LedgerUpdate(counted, owner: owner, zone: zone, now: now)
        update.status.podsSince = ledger.status.podsSince ?? ledger.status.through ?? ledger.spec.start
        update.status.countsNodes = ledger.status.countsNodes ?? (ledger.status.through == nil)
        let pods: PodUsage = try ledgers.podUsage(for: owner, since: counted, in: snapshot)
        do throws(UnknownUsage) {
            update.count(
                try ledgers.usage(for: owner, since: counted, to: now) + pods.usage
                    + ledgers.expectedUsage(for: owner, until: ledger.spec.end ?? now, from: now))
            let isOver = ledger.isOver(at: now)
            update.status.running = isOver ? [] : pods.running
            let unpriced = pods.missingPrices.map { MissingPrice(isUpperBound: $0.value, message: $0.key) }
            update.report(isOver ? [] : ledgers.missingPrices(for: owner, at: now) + unpriced)
        } catch {
            update.stall(error.description)
        }
        if owner.policy == nil { update.status.prices = ledgers.pricesToStore(in: owner.currency, at: now) }
        storeForecast(in: &update)
        let policy = owner.policy.flatMap { context.cluster.compiledPolicy($0) }
        let written = try await ledgers.lock.betweenAdmissions { [update] () -> LedgerUpdate in
            var update = update
            // Use the newest ledger: an admission may have added a reservation in the meantime, but the counted usage
            // is still valid.
            guard case .ledger(let newest) = context.cluster.ledgerCache[ledger.metadata.name],
                newest.metadata.uid == ledger.metadata.uid, newest.status.through == ledger.status.through
            else { throw ControllerError.outdatedRead("SpendLedger \(ledger.metadata.name)") }
            update.setReservations(try await ledgers.releaseStale(newest.status.reservations, at: now))
            // Decide under the lock, so that each admission is either included in this decision or sees its result.
            if let policy {
                update.decideClosings(of: policy, in: try ledgers.lock.assumed.snapshot(at: now).withoutWorkloads)
            }
            guard update.isWorthWriting(over: newest.status) else { return update }
            guard
                try await context.cluster.ledgerCache.write(
                    update.status, of: newest, through: context.client(of: self)) != nil
            else { throw ControllerError.outdatedRead("SpendLedger \(ledger.metadata.name)") }
            update.isWritten = true
            return update
        }
        record(written, of: owner)
        if let policy, let closings = written.closings {
            try await poolClosings.follow(closings, of: policy, mayOpen: written.usage != nil, at: now)
        }
        if let policy, !ledger.isOver(at: now) { try await endWorkloads(written, of: policy, at: now) }
        try await applyScaleDown(written, for: owner, at: now)
    }
}
