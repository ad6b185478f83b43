import HashTreeCollections
import InterlockAPI
import KubeCore

/// The cost that is already committed: every pool as admitted, plus the changes that admitted tasks have yet to apply.
///
/// Copying the value and updating one pool are both cheap. It maintains the totals of the policies that it was prepared
/// for, so a pool is priced once when it is added instead of for every request.
public struct Commitments: Sendable {
    // A persistent tree shares unchanged entries, which matters because every decision copies the commitments to change
    // one pool.
    private var entries: TreeDictionary<ObjectKey, Entry> = [:]
    /// Changes with every change of a pool.
    private var revision: Revision = Revision()
    /// Pools with a missing price.
    private var unpriced: SortedKeys = SortedKeys()
    /// For each later date, the pools that have no price from then on.
    private var ending: [SortedKeys] = []
    /// Pools that govern an existing object, or will.
    private(set) var references: TreeSet<ObjectKey> = []
    /// Finds the pools by the objects that make their nodes.
    private(set) var index: PoolIndex = PoolIndex()
    /// The nodes and NodePools of the cluster, for estimates.
    package var machines: ClusterMachines = .unknown
    /// The whole GPUs that running pods hold on the nodes of each pool.
    package var gpusHeld: [ObjectKey: Int] = [:]
    /// The part of `gpusHeld` that each workload's pods hold; nil if it is not known.
    package var gpusHeldByWorkload: [PoolTenant: Int]?
    private var prices: PriceTable?
    /// These prices, and those that are known for later dates.
    private(set) var timeline: [PriceTable] = []
    /// When each of these prices begins.
    private(set) var dates: [Timestamp] = []
    /// The totals of each policy, by its `totalsKey`.
    private var ledgers: [String: PolicyLedger] = [:]
    /// How many pools were priced to make this value.
    private(set) var appraisals = 0
    /// The workloads to which admitted changes have added GPUs: who pays for them, and what is still reserved.
    public var workloads: [CountedWorkload] = []
    /// The pods and workloads that exist, whoever created them.
    package var existing: WorkloadInventory = .empty
    package var nodeLoads: NodeLoads = NodeLoads()
    /// The workloads that Interlock will end.
    package var leases: [WorkloadLease] = []
    /// What the running grants can still spend.
    package var grants: [GrantReserve] = []
    /// The grants that allow writes, by their tasks.
    package var runningGrants: [ObjectKey: GrantStatus] = [:]
    package var grantPeriods: [GrantPeriod] = []
    /// The recent increases without approval.
    package var increases: [RecentIncrease] = []
    /// The routine operations without approval.
    package var operations: [RecentOperation] = []
    /// The labels of these workloads' namespaces. A policy with a namespace selector matches any namespace that is
    /// missing here.
    public var namespaceLabels: [String: [String: String]] = [:]

    public init(pools: [Pool] = []) {
        for pool in pools { self[pool.key] = pool }
    }

    /// Whether both certainly have the same content. An admission skips its second verdict on this, so it must compare
    /// every property that is not derived from the pools. Node loads are left out, because no admission reserves them.
    func isSame(as other: Commitments) -> Bool {
        revision === other.revision && existing === other.existing && machines === other.machines
            && gpusHeld == other.gpusHeld && gpusHeldByWorkload == other.gpusHeldByWorkload
            && workloads == other.workloads && leases == other.leases && grants == other.grants
            && runningGrants == other.runningGrants && grantPeriods == other.grantPeriods
            && increases == other.increases && operations == other.operations
            && namespaceLabels == other.namespaceLabels && nodeLoads.admissions == other.nodeLoads.admissions
    }

    /// The same with its pods and nodes marked as unread.
    package var withoutWorkloads: Commitments {
        var rest: Commitments = self
        rest.existing = .unlisted
        rest.machines = .unknown
        return rest
    }

    public var count: Int { entries.count }

    /// A pool by its name. Setting it costs time in proportion to the policies, not to the pools.
    public subscript(key: ObjectKey) -> Pool? {
        get { entries[key]?.pool }
        set {
            let old = entries[key]
            if old?.pool == newValue { return }
            let new = newValue.map { appraise($0) }
            entries[key] = new
            revision = Revision()
            if newValue?.specs.contains(where: \.isReference) == true {
                references.insert(key)
            } else {
                references.remove(key)
            }
            index.replace(old?.pool, by: newValue, at: key)
            noteMissingPrices(of: key, new)
            ledgers = ledgers.mapValues { ledger in
                var ledger = ledger
                ledger.replace(old, by: new)
                return ledger
            }
        }
    }

    func entry(_ key: ObjectKey) -> Entry? { entries[key] }

    /// These commitments, with totals for these policies at these prices.
    ///
    /// This is free if the totals already exist. Otherwise it takes time linear in the number of pools, once for each
    /// new policy and once for new prices.
    public func prepared(for policies: PolicySet, at prices: PriceTable) -> Commitments {
        if isPrepared(for: policies, at: prices) { return self }
        var next = self
        if next.prices?.isSame(as: prices) != true { next.appraise(at: prices) }
        let wanted = Dictionary(policies.policies.map { ($0.totalsKey, $0) }) { first, _ in first }
        next.ledgers = next.ledgers.filter { wanted[$0.key] != nil }
        for (digest, policy) in wanted where next.ledgers[digest] == nil {
            next.ledgers[digest] = next.ledger(of: policy)
        }
        return next
    }

    private func isPrepared(for policies: PolicySet, at prices: PriceTable) -> Bool {
        self.prices?.isSame(as: prices) == true && policies.policies.allSatisfy { hasLedger(of: $0) }
    }

    func hasLedger(of policy: CompiledPolicy) -> Bool { ledgers[policy.totalsKey] != nil }

    /// The sums of a policy. Looks through all pools where the commitments are not prepared for it.
    func ledger(of policy: CompiledPolicy) -> PolicyLedger {
        if let ledger = ledgers[policy.totalsKey] { return ledger }
        var ledger = PolicyLedger(policy, dates: dates)
        for (_, entry) in entries { ledger.replace(nil, by: entry) }
        return ledger
    }

    /// A sum over the pools that the ledger's policy matches. Looks through all pools where the ledger does not keep it.
    func forecast(_ measure: Measure, of scope: SpendScope, _ ledger: PolicyLedger) -> CostForecast {
        if let sum = ledger.forecast(measure, of: scope) { return sum }
        var sum = CostForecast([], from: [])
        for (_, entry) in entries where ledger.counts(entry) {
            sum.add(entry.forecast(measure, of: scope))
        }
        return sum
    }

    /// The scopes that own part of an unpriced pool, among the pools that the ledger's policy matches.
    func unpricedScopes(_ per: BudgetDivision, _ ledger: PolicyLedger) -> [SpendScope] {
        unpriced.keys.compactMap { entries[$0] }.filter(ledger.counts).flatMap {
            $0.cost.amounts.scopes(per, ledger.teams)
        }
    }

    private mutating func appraise(at prices: PriceTable) {
        self.prices = prices
        timeline = prices.timeline
        dates = timeline.map(\.instant)
        ledgers = [:]
        unpriced = SortedKeys()
        ending = dates.dropFirst().map { _ in SortedKeys() }
        for (key, old) in entries {
            let entry = appraise(old.pool)
            entries[key] = entry
            noteMissingPrices(of: key, entry)
        }
    }

    private mutating func noteMissingPrices(of key: ObjectKey, _ entry: Entry?) {
        unpriced.set(key, isMember: entry?.cost.problems.isEmpty == false)
        for index in ending.indices { ending[index].set(key, isMember: entry?.laterCosts[index].ending != nil) }
    }

    private mutating func appraise(_ pool: Pool) -> Entry {
        appraisals += 1
        return Entry(pool, timeline)
    }

    /// The pools that have no price now, by name, so that a message does not depend on the order of pools.
    func unpriced(without changed: Set<ObjectKey>, _ ledger: PolicyLedger) -> some Sequence<Entry> {
        unpriced.keys.lazy.filter { !changed.contains($0) }.compactMap { entries[$0] }.filter(ledger.counts)
    }

    /// The first pool by name that has no price from a date on.
    func ending(_ index: Int, without changed: Set<ObjectKey>, _ ledger: PolicyLedger) -> (ObjectKey, PriceProblem)? {
        first(of: ending[index - 1], without: changed, ledger).flatMap { entry in
            entry.laterCosts[index - 1].ending.map { (entry.pool.key, $0) }
        }
    }

    private func first(of pools: SortedKeys, without changed: Set<ObjectKey>, _ ledger: PolicyLedger) -> Entry? {
        for key in pools.keys where !changed.contains(key) {
            if let entry = entries[key], ledger.counts(entry) { return entry }
        }
        return nil
    }
}
