import Gate
import InterlockAPI
import KubeCore
import Testing

/// A monthly budget that charges what runs, and what the machines have really cost.
struct RemovalBudget {
    var limit = Money(0)
    /// Of one node. It stays the last known price while no PriceBook lists it.
    var hourly: Int64 = 80
    var isListed = true
    var ledger = SpendLedgerStatus()
    var uncounted: [NodeCostInterval] = []
    var spent: Double = 0
    /// What was spent when the budget or the price was last edited. No closing takes that back.
    var spentAtEdit: Double = 0
    /// The terms `W × D` and `H × E` of the documented overshoot.
    var excused: Double = 0
    /// The term `W`.
    var highestHourly: Double = 0

    mutating func excuse(nodes: Int, for time: Duration) { excused += cost(of: nodes, for: time) }

    func cost(of nodes: Int, for time: Duration) -> Double { Double(nodes) * Double(hourly) * (time / .seconds(3_600)) }

    var policy: CompiledPolicy {
        var (policy, budget) = (GuardPolicy(metadata: ObjectMeta(name: "guard"), spec: GuardPolicySpec()), Budget())
        (budget.currency, budget.maxMonthly, budget.charge) = ("USD", limit, .running)
        policy.spec.budget = budget
        return PolicySet.compile(policy)
    }

    func prices(at now: Timestamp) -> PriceTable {
        var (book, price) = (PriceBook(metadata: ObjectMeta(name: "list"), spec: PriceBookSpec()), Price())
        (price.instanceType, price.hourly) = (isListed ? "p5.48xlarge" : "another", Money(isListed ? hourly : 9_000))
        (book.spec.currency, book.spec.prices) = ("USD", [price])
        return PriceTable(books: [book], at: now)
    }
}

extension RemovalWorld {
    private static let key = ObjectKey(namespace: "ml", name: "h100")

    mutating func passTime() {
        let running = NodeCostInterval(
            name: "h100", count: nodes.count, hourly: Money(money.hourly), from: now, until: now + Self.step)
        now = now + Self.step
        money.uncounted.append(running)
        money.spent += money.cost(of: nodes.count, for: Self.step)
        let size = max(nodes.count, status.whenOpen?.desiredReplicas ?? 0)
        money.highestHourly = max(money.highestHourly, money.cost(of: size, for: .seconds(3_600)))
        let held =
            downSteps > 0 || isHalted || isDeleted
            ? nodes.count : status.leaving.count { $0.heldBy != nil || $0.pausedBy != nil }
        money.excuse(nodes: held, for: Self.step)
    }

    mutating func toggleHalt() {
        isHalted.toggle()
        // The notices start again.
        if !isHalted { money.excuse(nodes: nodes.count, for: Self.removalTime) }
    }

    /// A typing error, or its correction.
    mutating func editBudget() {
        money.limit = Money(chance(50) ? 1 : Int64(money.spent) + Int64.random(in: 100...600, using: &random))
        money.spentAtEdit = money.spent
    }

    mutating func editPrices() {
        money.isListed = !money.isListed || chance(50)
        if money.isListed { money.hourly = Int64.random(in: 40...120, using: &random) }
        money.spentAtEdit = money.spent
    }

    /// Counts, and closes or opens the pool. Returns the closing that is about to come.
    mutating func followBudget(_ seed: Comment) throws -> ForeseenEnd? {
        let policy = money.policy
        let month = BudgetWindow.containing(now, kind: .month, zone: FixedOffset.utc)
        var spec = SpendLedgerSpec()
        (spec.policy, spec.currency, spec.start, spec.end) = ("guard", "USD", month.start, month.end)
        let expected = NodeCostInterval(name: "h100", count: nodes.count, hourly: Money(money.hourly), from: now)
        let usage = [PoolUsage(key: Self.key, nodes: money.uncounted + [expected])]
        money.ledger = SpendMeter.advanced(money.ledger, of: spec, by: usage, to: now, zone: FixedOffset.utc)
        money.uncounted = []
        var pool = GPUNodePool(
            metadata: ObjectMeta(name: Self.key.name, namespace: Self.key.namespace),
            spec: try #require(status.admitted))
        pool.status = status
        let context = GateContext(
            policies: PolicySet([policy]), prices: money.prices(at: now),
            commitments: Commitments(pools: [Commitments.Pool(pool, namespaceLabels: [:])]), now: now)
        let closings = BudgetClosings(of: policy, ledger: money.ledger, .current(expecting: usage), in: context)
        money.ledger.closings = closings.all
        let limit = Double(money.limit.millionths) / 1e6
        switch closings.step(for: pool, by: policy, mayOpen: true, at: now) {
        case .close(let closed)?:
            let isNew = status.closingScaleDown(by: "guard") == nil
            #expect(!isNew || money.isListed || money.spent >= limit - 1, "a missing price closes nothing; \(seed)")
            if isNew, limit > 1 { outcomes[.closedByBudget, default: 0] += 1 }
            let coming = status.end(by: closings.all, of: policy, in: Self.key.namespace, at: now)
            let after = try #require(closed.admitted).desiredReplicas
            #expect(after >= size || coming?.size == after, "a notice goes on until the pool has closed; \(seed)")
            status = closed
        case .open? where !isHalted: status = status.opened(from: "guard", at: now)
        default: if !money.isListed, !nodes.isEmpty { outcomes[.ranWithoutPrice, default: 0] += 1 }
        }
        return status.end(by: closings.all, of: policy, in: Self.key.namespace, at: now)
    }

    /// The bound of "The largest overshoot" in docs/reference/budgets.md.
    func checkSpend(_ seed: Comment) {
        // No budget closes a static pool.
        guard !isStatic else { return }
        let allowed = max(Double(money.limit.millionths) / 1e6, money.spentAtEdit)
        let notice = money.highestHourly * (Self.removalTime / .seconds(3_600))
        #expect(money.spent <= allowed + notice + money.excused, "overshoot; \(seed)")
    }
}
