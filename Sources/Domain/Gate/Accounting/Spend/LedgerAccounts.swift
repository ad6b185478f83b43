import InterlockAPI
import KubeCore

/// The accounts of a ledger during an update.
struct LedgerAccounts {
    private struct Key: Hashable, Comparable {
        var namespace: String
        var pool: String
        var agent: String?
        var task: String?
        var isAssumed: Bool = false

        /// Its approximate size in a status.
        var bytes: Int {
            320 + namespace.utf8.count + pool.utf8.count + (agent?.utf8.count ?? 0) + (task?.utf8.count ?? 0)
        }

        static func < (left: Key, right: Key) -> Bool {
            left.order < right.order
        }

        private var order: (String, String, String, String, Int) {
            (namespace, pool, agent ?? "", task ?? "", isAssumed ? 1 : 0)
        }

        static func of(_ nodes: NodeCostInterval, in pool: ObjectKey) -> Key {
            Key(
                namespace: pool.namespace, pool: pool.name, agent: nodes.agent, task: nodes.task,
                isAssumed: nodes.isAssumed)
        }
    }

    private struct Amounts {
        var month = ExactAmount.zero
        var day = ExactAmount.zero
        var hour = ExactAmount.zero
        /// The day on which something was added last.
        var activity: Timestamp?

        static func += (left: inout Amounts, right: Amounts) {
            left.month += right.month
            left.day += right.day
            left.hour += right.hour
            left.activity = [left.activity, right.activity].compactMap { $0 }.max()
        }
    }

    /// More accounts than this are merged, so that the API server accepts the status.
    static let most = 2_000
    /// Accounts with more bytes than this are merged, too. An API server stores objects of up to 1.5 MB, and users
    /// choose the length of names.
    static let mostBytes = 900_000

    private var accounts: [Key: Amounts] = [:]
    private let start: Timestamp?
    private let day: BudgetWindow
    private let hour: BudgetWindow

    /// - Parameter instant: the end of the usage that will be added. Its day and hour are the current ones.
    init(_ accounts: [SpendAccount], at instant: Timestamp, of spec: SpendLedgerSpec, zone: any TimeZoneRules) {
        // A period ends with its last day, not with the day after.
        let inside = spec.end.map { min(instant, Timestamp(seconds: $0.second - 1)) } ?? instant
        start = spec.start
        day = .containing(inside, kind: .day, zone: zone)
        hour = .containing(inside, kind: .hour, zone: zone)
        for account in accounts {
            let key = Key(
                namespace: account.namespace, pool: account.pool, agent: account.agent, task: account.task,
                isAssumed: account.isAssumed == true)
            var amounts = Amounts()
            amounts.month = ExactAmount(account.month)
            amounts.activity = account.day?.since
            if let old = account.day, old.since == day.start { amounts.day = ExactAmount(old) }
            if let old = account.hour, old.since == hour.start { amounts.hour = ExactAmount(old) }
            self.accounts[key, default: Amounts()] += amounts
        }
    }

    mutating func add(_ nodes: NodeCostInterval, of pool: ObjectKey, from: Timestamp, until: Timestamp) {
        let month = nodes.amount(from: from, until: until)
        if month == .zero { return }
        let key = Key.of(nodes, in: pool)
        let added = Amounts(
            month: month, day: nodes.amount(from: max(from, day.start), until: until),
            hour: nodes.amount(from: max(from, hour.start), until: until), activity: day.start)
        accounts[key, default: Amounts()] += added
    }

    /// The accounts for the status, sorted by name.
    ///
    /// If there are too many, some are merged, starting with inactive ones. Merging preserves the total of each
    /// namespace and never lowers the spend of an agent or task.
    ///
    /// - Parameter per: the owners that stay separate as long as possible.
    func compacted(keeping usage: [PoolUsage], per: BudgetDivision) -> [SpendAccount] {
        var pile = Pile(accounts)
        if pile.isTooLarge {
            var running: Set<Key> = []
            for pool in usage {
                for nodes in pool.nodes { running.insert(Key.of(nodes, in: pool.key)) }
            }
            let (stages, last) = per == .task ? (Self.keepingTasks, Self.anyTask) : (Self.keepingAgents, Self.anyAgent)
            for kept in [running, []] {
                for stage in stages { pile.merge(except: kept, into: stage) }
            }
            for stage in last { pile.merge(except: [], into: stage) }
        }
        return pile.accounts.sorted { $0.key < $1.key }.map { account($0.key, $0.value) }
    }

    /// The account into which another one is merged; nil if it stays.
    private typealias Stage = @Sendable (Key) -> Key?

    /// Merges task accounts into their agents' accounts first, then merges the accounts of different pools.
    private static let keepingAgents: [Stage] = [
        { $0.task == nil ? nil : Key(namespace: $0.namespace, pool: $0.pool, agent: $0.agent) },
        { $0.pool.isEmpty ? nil : Key(namespace: $0.namespace, pool: "", agent: $0.agent) },
    ]

    private static let anyAgent: [Stage] = [
        { key in
            guard key.pool.isEmpty, let agent = key.agent, agent != SpendScope.several else { return nil }
            return Key(namespace: key.namespace, pool: "", agent: SpendScope.several)
        }
    ]

    /// Merges the accounts of different pools first, then those of different agents. Tasks are grouped only with the
    /// few that share a hash prefix, so that a task that requests another lease much later does not get a fresh budget.
    private static let keepingTasks: [Stage] = [
        { $0.pool.isEmpty ? nil : Key(namespace: $0.namespace, pool: "", agent: $0.agent, task: $0.task) },
        { key in
            guard key.pool.isEmpty, let task = key.task, !task.hasPrefix(SpendScope.several) else { return nil }
            return Key(
                namespace: key.namespace, pool: "", agent: key.agent.map { _ in SpendScope.several },
                task: SpendScope.several(like: task))
        },
    ]

    private static let anyTask: [Stage] = [
        { key in
            guard key.pool.isEmpty, let task = key.task, task != SpendScope.several else { return nil }
            return Key(
                namespace: key.namespace, pool: "", agent: key.agent.map { _ in SpendScope.several },
                task: SpendScope.several)
        }
    ]

    /// Accounts with their approximate size.
    private struct Pile {
        private(set) var accounts: [Key: Amounts]
        private var bytes: Int

        init(_ accounts: [Key: Amounts]) {
            self.accounts = accounts
            bytes = accounts.keys.reduce(0) { $0 + $1.bytes }
        }

        var isTooLarge: Bool { accounts.count > LedgerAccounts.most || bytes > LedgerAccounts.mostBytes }

        mutating func merge(except kept: Set<Key>, into target: (Key) -> Key?) {
            guard isTooLarge else { return }
            let still = accounts.filter { !kept.contains($0.key) && target($0.key) != nil }.sorted {
                ($0.value.activity?.microseconds ?? .min, $0.key) < ($1.value.activity?.microseconds ?? .min, $1.key)
            }
            for (key, amounts) in still {
                guard isTooLarge else { return }
                guard var target = target(key), accounts.removeValue(forKey: key) != nil else { continue }
                // Assumed spend must not become measured spend, which can close pools.
                target.isAssumed = key.isAssumed
                bytes -= key.bytes
                if accounts[target] == nil { bytes += target.bytes }
                accounts[target, default: Amounts()] += amounts
            }
        }
    }

    private func account(_ key: Key, _ amounts: Amounts) -> SpendAccount {
        var account = SpendAccount()
        account.namespace = key.namespace
        account.pool = key.pool
        account.agent = key.agent
        account.task = key.task
        account.isAssumed = key.isAssumed ? true : nil
        account.month = amounts.month.spent(since: start)
        // An inactive account keeps the day of its last activity.
        let isNew = amounts.activity == day.start
        account.day = (isNew ? amounts.day : .zero).spent(since: isNew ? day.start : amounts.activity)
        if amounts.hour > .zero { account.hour = amounts.hour.spent(since: hour.start) }
        return account
    }
}
