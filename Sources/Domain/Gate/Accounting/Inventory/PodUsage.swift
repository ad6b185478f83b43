import InterlockAPI
import KubeCore

/// What pods outside of pools add to one ledger since it was last counted, and what they will add if they keep running.
package struct PodUsage: Sendable {
    /// The accounts of further workloads are merged by kind, which keeps a ledger small.
    private static let mostNamedAccounts: Int = 200

    package private(set) var usage: [PoolUsage] = []
    /// One message for each price that running pods lack, and whether an upper bound is charged instead.
    package private(set) var missingPrices: [String: Bool] = [:]
    /// The rates at `now`, for the ledger to store.
    package private(set) var running: [RunningCost] = []

    /// - Parameters:
    ///   - policy: nil for the ledger of the whole cluster.
    ///   - watchedSince: the time from which every pod was seen; nil while pods cannot be read.
    init(
        for ledger: SpendLedgerStatus, of policy: CompiledPolicy?, since start: Timestamp, watchedSince: Timestamp?,
        in context: GateContext
    ) {
        var runs: [(namespace: String, run: PodCosts.Run, amount: WorkloadAmount)] = []
        for (namespace, costs) in context.podCosts(of: policy, since: start, slack: .seconds(600)) {
            for (var run, amount) in costs.runs
            where run.until.map({ $0 > start }) ?? true && policy?.selects(run.labels) ?? true {
                // The budgets of 0.4.0 have no room for this part, so it ends nothing in the month of the upgrade.
                if run.part != .gpus, !(ledger.countsNodes ?? (ledger.through == nil)) { run.isAssumed = true }
                runs.append((namespace, run, amount))
            }
        }
        var accounts = AccountNames(ledger, kinds: context.policies.workloadKinds)
        var rates = Rates()
        let ends = LeaseForecast(runs, in: context)
        // The dearest workloads get the free account names.
        runs.sort { ($1.amount.hourly, $0.namespace, $0.run.owner) < ($0.amount.hourly, $1.namespace, $1.run.owner) }
        for (namespace, run, amount) in runs {
            let key = ObjectKey(namespace: namespace, name: accounts.name(of: run, in: namespace))
            add(run, amount, to: key, leased: ends[run.owner, in: namespace], at: context.now)
            rates.add(run, amount, of: key, start: start, now: context.now)
        }
        usage += rates.assume(ledger.running, from: start, watchedSince: watchedSince)
        running = rates.stored
    }

    private mutating func add(
        _ run: PodCosts.Run, _ amount: WorkloadAmount, to key: ObjectKey, leased: LeaseForecast.End?, at now: Timestamp
    ) {
        // A deadline only ends the forecast. Pods that outlast it are still charged.
        let deadline = run.deadline.flatMap { $0 > now ? $0 : nil }
        func interval(_ hourly: Money, until end: Timestamp?) -> NodeCostInterval {
            NodeCostInterval(
                name: run.owner.name, hourly: hourly, from: run.from,
                until: [run.until, deadline, end.map { max($0, run.from) }].compactMap(\.self).min(), agent: run.agent,
                task: run.task,
                isAssumed: run.isAssumed)
        }
        let lasting: Money = leased.map { amount.hourly.scaled(by: Int64($0.lastingShare), over: 1_000) } ?? .zero
        let parts: [NodeCostInterval] =
            [interval(amount.hourly - lasting, until: leased?.time)]
            + (lasting > .zero ? [interval(lasting, until: nil)] : [])
        usage.append(PoolUsage(key: key, nodes: parts))
        if let message = run.missingPrice, run.isRunning(at: now) { missingPrices[message] = amount.hourly > .zero }
    }

    private struct AccountNames {
        private var named: Set<ObjectKey>
        private let kinds: WorkloadKinds
        private var lasts: [TargetKind: Bool] = [:]

        init(_ ledger: SpendLedgerStatus, kinds: WorkloadKinds) {
            self.kinds = kinds
            named = Set(
                ledger.accounts.filter { WorkloadID(account: $0.pool).map { $0.name != SpendScope.several } == true }
                    .map { ObjectKey(namespace: $0.namespace, name: $0.pool) })
        }

        /// Workloads that finish usually have generated names, and each would otherwise get its own account.
        mutating func name(of run: PodCosts.Run, in namespace: String) -> String {
            let kind = run.owner.kind
            let isLasting = lasts[kind] ?? kinds[kind].map { $0.definition.finished == nil } ?? false
            lasts[kind] = isLasting
            let key = ObjectKey(namespace: namespace, name: run.owner.account)
            let hasRoom = named.count < PodUsage.mostNamedAccounts || run.agent != nil || run.task != nil
            guard isLasting, hasRoom || named.contains(key) else { return WorkloadID(kind, SpendScope.several).account }
            named.insert(key)
            return key.name
        }
    }
}

/// The hourly cost of each account, from which the cost of pods that were not seen is assumed.
private struct Rates {
    private struct Key: Hashable {
        let account: ObjectKey
        let agent: String?
        let task: String?
    }

    private var atStart: [Key: Money] = [:]
    private var atEnd: [Key: WorkloadAmount] = [:]
    /// The accounts with a pod for which not even an upper bound is known.
    private var unpriced: Set<Key> = []

    mutating func add(
        _ run: PodCosts.Run, _ amount: WorkloadAmount, of account: ObjectKey, start: Timestamp, now: Timestamp
    ) {
        let key = Key(account: account, agent: run.agent, task: run.task)
        if run.isRunning(at: start) { atStart[key] = atStart[key, default: .zero] + amount.hourly }
        guard run.isRunning(at: now) else { return }
        atEnd[key, default: .zero] += amount
        if run.missingPrice != nil, amount.hourly == .zero { unpriced.insert(key) }
    }

    /// Pods that ran at the last count and were gone when watching began may have run until then. Pods that have lost
    /// their price keep their last cost.
    mutating func assume(_ earlier: [RunningCost], from start: Timestamp, watchedSince: Timestamp?) -> [PoolUsage] {
        earlier.compactMap { rate in
            let account = ObjectKey(namespace: rate.namespace, name: rate.workload)
            let key = Key(account: account, agent: rate.agent, task: rate.task)
            let missing = rate.hourly - atStart[key, default: .zero]
            let until = unpriced.contains(key) ? nil : watchedSince
            guard missing > .zero, until.map({ $0 > start }) ?? true else { return nil }
            if until == nil { atEnd[key, default: .zero] += WorkloadAmount(gpuUnits: 0, hourly: missing) }
            let interval = NodeCostInterval(
                name: rate.workload, hourly: missing, from: start, until: until, agent: rate.agent, task: rate.task,
                isAssumed: true)
            return PoolUsage(key: account, nodes: [interval])
        }
    }

    var stored: [RunningCost] {
        let all = atEnd.map { key, amount in
            var rate = RunningCost()
            rate.namespace = key.account.namespace
            rate.workload = key.account.name
            rate.agent = key.agent
            rate.task = key.task
            rate.gpus = Accelerators.gpus(inUnits: amount.gpuUnits)
            rate.hourly = amount.hourly
            return rate
        }
        let dearestFirst = all.sorted {
            ($1.hourly, $0.namespace, $0.workload, $0.agent ?? "", $0.task ?? "")
                < ($0.hourly, $1.namespace, $1.workload, $1.agent ?? "", $1.task ?? "")
        }
        return Array(dearestFirst.prefix(RunningCost.maximumKept))
    }
}

extension PodCosts.Run {
    func isRunning(at time: Timestamp) -> Bool { from <= time && until.map { time < $0 } ?? true }
}

extension WorkloadID {
    /// What an account has in place of the name of a pool, such as `Deployment.apps/chat`.
    var account: String { "\(kind.rawValue)/\(name)" }

    /// Nil for the account of a pool, or of model calls.
    package init?(account: String) {
        let parts = account.split(separator: "/", maxSplits: 1).map(String.init)
        guard parts.count == 2, let kind = TargetKind(rawValue: parts[0]) else { return nil }
        self.init(kind, parts[1])
    }
}
