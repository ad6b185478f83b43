import InterlockAPI
import JSON
import KubeCore

@testable import Gate

extension LedgerWorld {
    /// Lets time pass; leases and prices that end on the way end at their time.
    mutating func advance(by seconds: Int64) {
        let target = clock + .seconds(seconds)
        while clock < target {
            let turns = pools.values.flatMap(\.activeLeases).compactMap(\.until) + pending.compactMap(\.claim.until)
            let next = (turns + [prices.nextChange(after: clock)].compactMap { $0 }).filter { $0 > clock }.min()
            let before = hourly
            clock = min(target, next ?? target)
            latest = max(latest, clock)
            let after = hourly
            if after > before { hasRisen = true }
            pending.removeAll { $0.claim.until.map { $0 <= clock } ?? false }
            for key in Self.keys {
                let ended = pools[key]?.endLeases(at: clock) ?? []
                if !ended.isEmpty {
                    running[key] = min(running[key] ?? 0, pools[key]?.admitted?.desiredReplicas ?? 0)
                }
                if !ended.isEmpty || after != before { settle(key) }
            }
        }
    }

    /// Brings every ledger up to the clock, and makes that of a new month.
    mutating func tick() {
        var month = BudgetWindow.containing(latest, kind: .month, zone: zone)
        if ledgers.isEmpty { month = BudgetWindow.containing(clock, kind: .month, zone: zone) }
        if !ledgers.contains(where: { $0.spec.start == month.start }), month.start <= clock {
            var spec = SpendLedgerSpec()
            (spec.policy, spec.currency) = (policy.name, "USD")
            (spec.start, spec.end, spec.timeZone) = (month.start, month.end, budget.timeZone)
            ledgers.append(SpendLedger(metadata: ObjectMeta(name: "guard-\(ledgers.count)"), spec: spec))
        }
        for index in ledgers.indices {
            ledgers[index].status = SpendMeter.advanced(
                ledgers[index].status, of: ledgers[index].spec, by: poolUsage, to: clock, zone: zone)
        }
        naive.advance(to: clock, poolUsage)
    }

    /// Adopts an admission, or drops it.
    mutating func adopt(_ index: Int) {
        let pending = pending.remove(at: index)
        guard let status = pools[pending.pool] else { return }
        if let until = pending.claim.until {
            var activeLease = ActiveLease()
            activeLease.task = "\(pending.pool.namespace)/\(pending.claim.task ?? "")"
            activeLease.taskUID = pending.uid
            activeLease.agent = pending.claim.agent
            activeLease.replicas = pending.claim.spec.desiredReplicas
            activeLease.over = pending.claim.over
            (activeLease.from, activeLease.until) = (pending.admittedAt, until)
            if status.scaleDowns.contains(where: { $0.binds(activeLease) }) { return }
            pools[pending.pool]?.take(activeLease, at: clock)
        } else {
            pools[pending.pool]?.admit(pending.claim.spec, broughtBy: pending.uid, at: clock)
            var admittedBy = AdmittedBy()
            admittedBy.agent = pending.claim.agent
            admittedBy.task = pending.claim.task.map { "\(pending.pool.namespace)/\($0)" }
            pools[pending.pool]?.admittedBy = admittedBy
            if budget.division == .agent || budget.division == .task {
                // Nodes that are being deleted change their owner with the base, without a decision.
                let admitted = pools[pending.pool]?.admitted?.desiredReplicas ?? 0
                running[pending.pool] = min(running[pending.pool] ?? 0, admitted)
            }
        }
        settle(pending.pool)
    }

    /// Takes nodes back.
    mutating func applyScaleDown(_ key: ObjectKey) {
        var scaleDown = ScaleDown()
        scaleDown.replicas = 1
        guard let next = pools[key]?.scaledDown(by: scaleDown, at: clock) else { return }
        pools[key] = next
        // The scale-down removes the base of admitted leases, too.
        pending.removeAll { $0.pool == key && $0.claim.until != nil }
        settle(key)
    }

    /// The provider brings some of the nodes that are missing, or takes some away that are too many.
    mutating func provide(_ key: ObjectKey) {
        let (there, wanted) = (running[key] ?? 0, pools[key]?.admitted?.desiredReplicas ?? 0)
        if there == wanted { return }
        running[key] = Int.random(in: min(there, wanted)...max(there, wanted), using: &generator)
        settle(key)
    }

    /// Begins new usage with the current owners and price.
    mutating func settle(_ key: ObjectKey) {
        guard let status = pools[key] else { return }
        for index in (usage[key] ?? []).indices where usage[key]?[index].until == nil {
            usage[key]?[index].until = latest
        }
        let price = hourly
        func add(_ count: Int, agent: String?, task: String?) {
            guard count > 0 else { return }
            usage[key, default: []].append(
                NodeCostInterval(name: "node", count: count, hourly: price, from: latest, agent: agent, task: task))
        }
        let all = running[key] ?? 0
        let own = status.withoutLeases?.desiredReplicas ?? 0
        for place in 0..<all {
            // The base owns every node that no lease added.
            let lease = status.activeLeases.first { ($0.over ?? own) <= place && place < $0.replicas }
            let (agent, task) = place < own ? (nil, nil) : (lease?.agent, lease?.task)
            add(
                1, agent: lease == nil || place < own ? status.admittedBy?.agent : agent,
                task: (lease == nil || place < own ? status.admittedBy?.task : task)?.split(separator: "/").last
                    .map(String.init))
        }
    }

    /// The controller begins anew with what the API server has.
    mutating func restart() throws {
        for index in ledgers.indices { ledgers[index].status = try SpendLedgerStatus(json: ledgers[index].status.json) }
        for key in Self.keys {
            guard let status = pools[key] else { continue }
            pools[key] = try GPUNodePoolStatus(json: status.json)
        }
    }

    /// What is spent and committed of each amount of the budget, for every scope that has some.
    func budgetUse() -> [(scope: SpendScope, limit: Money, amount: Money)] {
        let context = context()
        let pools = Self.keys.compactMap { context.commitments.entry($0) }
        let scopes =
            pools.flatMap { $0.cost.amounts.scopes(budget.division, Teams()) }
            + ledgers.flatMap { $0.status.scopes(budget.division) }
        return Set(scopes).filter(\.hasOwner).flatMap { scope in
            let total = PolicyTotal(
                of: policy, .cost, for: scope, input: GateInput(Fixture.request([]), in: context))
            let rate = budget.maxHourly.map { (scope: scope, limit: $0, amount: Money(clamping: total.before)) }
            // Where the clock is far behind, the spending is unknown, and the gate admits nothing.
            let windows = WindowCheck.all(of: total).compactMap { check in
                check.spent.map { (scope: scope, limit: check.limit.money, amount: ($0 + check.committed).money) }
            }
            return [rate].compactMap(\.self) + windows
        }
    }
}
