import InterlockAPI
import KubeCore

/// What each pool, agent and task is expected to cost in the rest of a period. Every forecast is a sum of these amounts.
package struct SpendForecast: Sendable {
    struct Payer: Sendable, Hashable {
        var pool: ObjectKey
        var agent: String?
        var task: String?
    }

    private let start: Timestamp
    private let end: Timestamp
    /// In the unit of `ExactAmount.ticks`.
    private(set) var amounts: [Payer: Int128] = [:]
    /// The payers of each pool, from its oldest node to its newest.
    private var payers: [ObjectKey: [Payer]] = [:]

    /// The cost of this usage between two instants, if no budget closes a pool.
    package init(_ usage: [PoolUsage], from start: Timestamp, until end: Timestamp) {
        self.start = start
        self.end = end
        for pool in usage {
            for nodes in pool.nodes {
                let amount = nodes.amount(from: start, until: end).ticks
                guard amount > 0 else { continue }
                let payer = Payer(pool: pool.key, agent: nodes.agent, task: nodes.task)
                if amounts[payer] == nil { payers[pool.key, default: []].append(payer) }
                amounts[payer, default: 0] += amount
            }
        }
    }

    /// Whether the pool is expected to cost anything.
    package func includes(_ pool: ObjectKey) -> Bool { payers[pool] != nil }

    /// Ends the cost of autoscaled pools where an enforced budget that charges what runs closes them.
    ///
    /// The pools of one scope close at the same time, so each loses the same fraction of its cost above the floor. Nodes
    /// whose drain is blocked keep their cost, even beyond the budget.
    ///
    /// - Parameters:
    ///   - pools: those that the budget covers. This forecast must contain only the usage that the budget counts.
    ///   - ledger: of the budget, counted until the start of this forecast.
    package mutating func close(
        _ pools: [GPUNodePool], under budget: Budget, ledger: SpendLedgerStatus, zone: any TimeZoneRules,
        prices: PriceTable
    ) {
        var closable: [Payer: Closable] = [:]
        for pool in pools where pool.status.isClosable {
            for (payer, part) in closableByPayer(of: pool, at: prices) { closable[payer] = part }
        }
        var scopes: [SpendScope: [Payer]] = [:]
        // The order decides who absorbs a rounding difference, so it must be the same in every update.
        for pool in payers.keys.sorted(by: { ($0.namespace, $0.name) < ($1.namespace, $1.name) }) {
            for payer in payers[pool] ?? [] {
                let scope = SpendScope(
                    budget.division, Teams(ledger.teams), namespace: pool.namespace, agent: payer.agent,
                    task: payer.task)
                scopes[scope, default: []].append(payer)
            }
        }
        for (scope, members) in scopes where scope.hasOwner {
            var open: Int128 = members.reduce(0) { $0 + (closable[$1]?.aboveFloor ?? 0) }
            guard open > 0 else { continue }
            let limits = ScopeOutlook.Amount.all(of: budget, for: scope, in: ledger, at: start, zone: zone)
            guard let allowed = limits.map({ $0.allowed(until: end) }).min() else { continue }
            let whole: Int128 = members.reduce(0) { $0 + (amounts[$1] ?? 0) }
            var excess: Int128 = min(open, whole - allowed.ticks)
            for payer in members {
                guard excess > 0, let part = closable[payer] else { continue }
                let cut = Self.scaled(excess, by: part.aboveFloor, over: open)
                excess -= cut
                open -= part.aboveFloor
                amounts[payer, default: 0] -= Self.scaled(
                    cut, by: part.aboveFloor - part.blocked, over: part.aboveFloor)
            }
        }
    }

    /// Lowers each amount to that in the forecast of a budget which closes the same pool.
    package mutating func limit(to other: SpendForecast) {
        for (payer, amount) in other.amounts {
            if let own = amounts[payer], amount < own { amounts[payer] = amount }
        }
    }

    private struct Closable {
        /// Always positive.
        var aboveFloor: Int128
        /// The part of `aboveFloor` for nodes whose drain is blocked.
        var blocked: Int128
    }

    /// The oldest nodes are the floor, and the newest are the blocked ones. The status does not say which instance type
    /// a node has, so each counts at the pool's average price.
    private func closableByPayer(of pool: GPUNodePool, at prices: PriceTable) -> [Payer: Closable] {
        let key = ObjectKey(namespace: pool.metadata.namespace, name: pool.metadata.name)
        var lasting = pool.status
        lasting.activeLeases = []
        let size = pool.status.forecastSize
        guard size > 0, let owners = payers[key], let admitted = pool.status.admitted,
            let usage = PoolUsage(forecasting: lasting, of: key, from: start, until: end, at: prices)
        else { return [:] }
        let whole: Int128 = usage.nodes.reduce(0) { $0 + $1.amount(from: start, until: end).ticks }
        var floor = Self.scaled(whole, by: Int128(min(max(0, admitted.floor), size)), over: Int128(size))
        var blocked = Self.scaled(whole, by: Int128(pool.status.blockedSize), over: Int128(size))
        var byPayer: [Payer: Closable] = [:]
        for payer in owners {
            let amount = amounts[payer] ?? 0
            if amount > floor { byPayer[payer] = Closable(aboveFloor: amount - floor, blocked: 0) }
            floor = max(0, floor - amount)
        }
        for payer in owners.reversed() {
            let own = min(blocked, byPayer[payer]?.aboveFloor ?? 0)
            byPayer[payer]?.blocked = own
            blocked -= own
        }
        return byPayer
    }

    /// The product of two amounts can need more than 128 bits.
    ///
    /// - Parameter part: from zero to `whole`, which is positive.
    private static func scaled(_ amount: Int128, by part: Int128, over whole: Int128) -> Int128 {
        whole.dividingFullWidth(amount.multipliedFullWidth(by: part)).quotient
    }
}
