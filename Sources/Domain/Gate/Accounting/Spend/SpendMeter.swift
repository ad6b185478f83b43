import InterlockAPI
import KubeCore

/// Adds usage to a spend ledger with exact arithmetic.
///
/// The ledger contains the integral of the usage from the start of its period until `through`, regardless of how often
/// or how regularly it is updated. Usage before `through` is never counted again, even if a clock is set back. See
/// `docs/contributing/decisions/0023`.
public enum SpendMeter {
    /// The status with the usage from `through` until `now`.
    ///
    /// - Parameters:
    ///   - usage: everything that ran since `through`, also what has ended.
    ///   - now: cut to the second, and to the end of the period.
    ///   - zone: of the spec.
    ///   - per: the `per` of the policy's budget.
    public static func advanced(
        _ status: SpendLedgerStatus, of spec: SpendLedgerSpec, by usage: [PoolUsage], to now: Timestamp,
        zone: any TimeZoneRules, per: BudgetDivision = .policy
    ) -> SpendLedgerStatus {
        var status = status
        guard let start = spec.start, let end = spec.end, start < end else { return status }
        let from = max(status.through ?? start, start)
        let until = min(now.withoutFraction, end)
        guard from < until || (status.spent == nil && from == until) else { return status }

        var accounts = LedgerAccounts(status.accounts, at: until, of: spec, zone: zone)
        for pool in usage {
            for nodes in pool.nodes { accounts.add(nodes, of: pool.key, from: from, until: until) }
        }
        status.days = days(status, adding: usage, from: from, until: until, zone: zone)
        if spec.policy == nil {
            var daily = DailySpending(status.daily)
            daily.add(usage, from: from, until: until, start: start, zone: zone)
            status.daily = daily.recorded
        }
        status.through = until
        status.accounts = accounts.compacted(keeping: usage, per: per)
        status.spent = Self.spent(status).money
        status.forecast = forecast(status, of: spec, usage).money
        return status
    }

    /// The accounts of a ledger with one for each payer. No budget is per pool, so a verdict needs no more.
    package static func accountsByPayer(of ledger: SpendLedger, zone: any TimeZoneRules, per: BudgetDivision)
        -> [SpendAccount]
    {
        var accounts: [SpendAccount] = ledger.status.accounts
        guard let through = ledger.status.through else { return accounts }
        for index in accounts.indices { accounts[index].pool = "" }
        return LedgerAccounts(accounts, at: through, of: ledger.spec, zone: zone).compacted(keeping: [], per: per)
    }

    /// The status with usage that is known already, although it is dated after `through`. Never store the result.
    package static func anticipating(_ usage: [PoolUsage], in status: SpendLedgerStatus, zone: any TimeZoneRules)
        -> SpendLedgerStatus
    {
        guard let through = status.through else { return status }
        var status = status
        for pool in usage {
            for nodes in pool.nodes {
                let amount = nodes.amount(from: through, until: nodes.until ?? through)
                var account = SpendAccount()
                account.namespace = pool.key.namespace
                account.agent = nodes.agent
                account.task = nodes.task
                account.month = amount.spent(since: BudgetWindow.containing(through, kind: .month, zone: zone).start)
                account.day = amount.spent(since: BudgetWindow.containing(through, kind: .day, zone: zone).start)
                status.accounts.append(account)
            }
        }
        return status
    }

    /// Each day of the period with everything that was spent on it.
    private static func days(
        _ status: SpendLedgerStatus, adding usage: [PoolUsage], from: Timestamp, until: Timestamp,
        zone: any TimeZoneRules
    ) -> [SpentAmount] {
        var day = BudgetWindow.containing(from, kind: .day, zone: zone)
        var days = status.days
        if days.isEmpty {
            // Ledgers of earlier versions have only the current day, in each account.
            let begun = status.accounts.compactMap(\.day).filter { $0.since == day.start }
            if !begun.isEmpty {
                days = [begun.reduce(ExactAmount.zero) { $0 + ExactAmount($1) }.spent(since: day.start)]
            }
        }
        while day.start < until {
            let (start, end) = (max(from, day.start), min(until, day.end))
            let sum = usage.lazy.flatMap(\.nodes).reduce(ExactAmount.zero) { $0 + $1.amount(from: start, until: end) }
            if let last = days.last, last.since == day.start {
                days[days.count - 1] = (ExactAmount(last) + sum).spent(since: day.start)
            } else if sum > .zero {
                days.append(sum.spent(since: day.start))
            }
            day = day.next(in: zone)
        }
        return days
    }

    /// What was spent in the period until `through`.
    public static func spent(_ status: SpendLedgerStatus) -> ExactAmount {
        status.accounts.reduce(.zero) { $0 + ExactAmount($1.month) }
    }

    /// The part of `spent` that is assumed.
    package static func assumed(_ status: SpendLedgerStatus) -> ExactAmount {
        status.accounts.filter { $0.isAssumed == true }.reduce(ExactAmount.zero) { $0 + ExactAmount($1.month) }
    }

    /// What will be spent at the end of the period if the usage does not change.
    public static func forecast(
        _ status: SpendLedgerStatus, of spec: SpendLedgerSpec, _ usage: [PoolUsage]
    ) -> ExactAmount {
        var sum = spent(status)
        guard let start = spec.start, let end = spec.end else { return sum }
        let from = max(status.through ?? start, start)
        for nodes in usage.lazy.flatMap(\.nodes) { sum += nodes.amount(from: from, until: end) }
        return sum
    }
}

extension NodeCostInterval {
    /// The cost between two instants.
    public func amount(from start: Timestamp, until end: Timestamp) -> ExactAmount {
        let begin = max(from.second, start.second)
        let finish = min(until?.second ?? .max, end.second)
        return ExactAmount(hourly: hourly, count: count, seconds: max(0, finish - begin))
    }
}
