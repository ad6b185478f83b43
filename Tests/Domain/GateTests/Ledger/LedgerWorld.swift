import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds

/// A small cluster without a server: pools with a provider that may be late, a gate that admits, ledgers that count,
/// and a clock that jumps.
struct LedgerWorld {
    struct Pending {
        var pool: ObjectKey
        var claim: Commitments.Claim
        var admittedAt: Timestamp
        var uid: String
    }

    /// A request, with the time and the price at which it was made first.
    struct Wish {
        var pool: ObjectKey
        var replicas: Int
        var agent: String?
        var lease: DurationString?
        var name: String
        var uid: String
        var askedAt: Timestamp
        var price: Money
    }

    /// A request that waits for approval, with the digest of its plan.
    struct Waiting {
        var wish: Wish
        var digest: String
    }

    var generator: SeededGenerator
    let policy: CompiledPolicy
    let zone: any TimeZoneRules
    /// What the controller's clock shows.
    var clock: Timestamp
    /// The latest time that the clock had. Everything with a time has this one.
    var latest: Timestamp
    var pools: [ObjectKey: GPUNodePoolStatus] = [:]
    var waiting: [Waiting] = []
    var pending: [Pending] = []
    var usage: [ObjectKey: [NodeCostInterval]] = [:]
    var running: [ObjectKey: Int] = [:]
    var prices: PriceTable
    var ledgers: [SpendLedger] = []
    var naive: NaiveLedger
    /// Whether a price has risen. Admitted pools can then exceed a budget.
    var hasRisen = false
    var admissions = 0
    var denials = 0
    /// Admissions with an approval, and those of them at another time and price than the request.
    var approvals = 0
    var lateApprovals = 0
    private var tasks = 0

    static let keys = [
        ObjectKey(namespace: "lab", name: "a"), ObjectKey(namespace: "shop", name: "a"),
        ObjectKey(namespace: "shop", name: "b"),
    ]

    var budget: Budget { policy.spec?.budget ?? Budget() }

    init(_ generator: SeededGenerator) {
        var generator = generator
        let isBerlin = Bool.random(using: &generator)
        zone = isBerlin ? SystemTimeZones().zone(named: "Europe/Berlin") ?? FixedOffset.utc : FixedOffset.utc
        // Some days before clocks are put back and the month ends.
        clock = Timestamp(seconds: 1_792_800_000 + Int64.random(in: 0..<500_000, using: &generator))
        latest = clock
        naive = NaiveLedger(from: clock, isBerlin: isBerlin)
        let amounts = [2_000_000, 40_000_000, 700_000_000].map { Int64.random(in: $0 / 2..<$0, using: &generator) }
        let per = BudgetDivision.allCases.randomElement(using: &generator) ?? .policy
        let which = Int.random(in: 1..<8, using: &generator)
        policy = Fixture.policy { spec in
            var budget = Budget()
            budget.currency = "USD"
            if which & 1 != 0 { budget.maxHourly = Money(millionths: amounts[0]) }
            if which & 2 != 0 { budget.maxDaily = Money(millionths: amounts[1]) }
            if which & 4 != 0 { budget.maxMonthly = Money(millionths: amounts[2]) }
            budget.division = per
            budget.timeZone = isBerlin ? "Europe/Berlin" : nil
            spec.budget = budget
            spec.approvals.append(Fixture.rule { $0.when = "cost.hourlyDelta > 0.05" })
        }
        prices = PriceTable(books: [Self.book(Int64.random(in: 50_000..<150_000, using: &generator))], at: clock)
        self.generator = generator
        for key in Self.keys {
            var status = GPUNodePoolStatus()
            status.admitted = Self.pool(0)
            pools[key] = status
        }
        tick()
    }

    /// - Parameter hourly: millionths.
    static func book(_ hourly: Int64, edit: (inout PriceBookSpec) -> Void = { _ in }) -> PriceBook {
        var price = Price()
        price.gpuClass = "nvidia-h100-80gb"
        price.hourly = Money(millionths: hourly)
        var book = Fixture.book("prices", [price])
        edit(&book.spec)
        return book
    }

    static func pool(_ replicas: Int) -> GPUNodePoolSpec {
        Fixture.pool {
            $0.replicas = replicas
            $0.gpusPerNode = 1
            $0.ceiling = 12
        }
    }

    /// What a node costs per hour now.
    var hourly: Money { hourly(at: clock) }

    func hourly(at time: Timestamp) -> Money {
        switch prices.moved(to: time).hourly(of: Self.pool(1)) {
        case .success(let price): price
        case .failure: .zero
        }
    }

    var poolUsage: [PoolUsage] {
        usage.sorted { $0.key < $1.key }.map { PoolUsage(key: $0.key, nodes: $0.value) }
    }

    /// The context of the gate, with up-to-date ledgers.
    func context() -> GateContext {
        let counted = ledgers.map { ledger in
            var ledger = ledger
            ledger.status = SpendMeter.advanced(
                ledger.status, of: ledger.spec, by: poolUsage, to: clock, zone: zone)
            return ledger
        }
        return GateContext(
            policies: PolicySet([policy]), prices: prices, commitments: Commitments(pools: committed),
            spend: SpendBook(counted), now: clock)
    }

    private var committed: [Commitments.Pool] {
        pools.map { key, status in
            var object = GPUNodePool(metadata: ObjectMeta(name: key.name, namespace: key.namespace), spec: Self.pool(0))
            object.status = status
            if let nodes = running[key], nodes > 0 {
                object.status.machines = [MachineGroup(nodes: nodes, like: Self.pool(nodes))]
            }
            var pool = Commitments.Pool(object, namespaceLabels: ["env": "prod"])
            pool.claims = pending.filter { $0.pool == key }.map(\.claim)
            return pool
        }
    }

    /// Asks for a change of a pool's nodes.
    mutating func ask(_ key: ObjectKey, for replicas: Int, agent: String?, lease: DurationString?) {
        tasks += 1
        judge(
            Wish(
                pool: key, replicas: replicas, agent: agent, lease: lease, name: "task-\(tasks)", uid: "uid-\(tasks)",
                askedAt: clock, price: hourly))
    }

    /// Approves a waiting plan as it was when it was made. If the plan has changed, the new one waits.
    mutating func approve(_ index: Int) {
        let waiting = waiting.remove(at: index)
        judge(waiting.wish, approved: waiting.digest)
    }

    /// Asks the gate, and applies what it admits.
    private mutating func judge(_ wish: Wish, approved digest: String? = nil) {
        guard let status = pools[wish.pool], let (request, after) = request(wish, status) else { return }
        let assessment = Gate.assess(request, in: context())
        let notes = digest.map { [ApprovalAnnotation(key: "alice", text: "approve \($0) because")] } ?? []
        switch Gate.admit(
            assessment, requester: request.requester, notes: notes, earlier: [], trust: .unverified, now: clock)
        {
        case .denied:
            denials += 1
            return
        case .waiting:
            waiting.append(Waiting(wish: wish, digest: assessment.plan.digest))
            return
        case .admitted: admissions += 1
        }
        if assessment.verdict.decision == .requireApproval {
            approvals += 1
            if wish.askedAt != clock, wish.price != hourly { lateApprovals += 1 }
        }
        guard let agent = wish.agent else {
            pools[wish.pool]?.admit(after, broughtBy: nil, at: clock)
            pools[wish.pool]?.admittedBy = AdmittedBy()
            settle(wish.pool)
            return
        }
        let over = wish.lease.map { _ in context().commitments[wish.pool]?.nodesBeneathLeases ?? 0 }
        let claim = Commitments.Claim(
            pool: wish.pool, spec: after, until: wish.lease.map { clock + $0.duration }, over: over, agent: agent,
            task: wish.name)
        pending.append(Pending(pool: wish.pool, claim: claim, admittedAt: clock, uid: wish.uid))
    }

    /// Nil where the request changes nothing.
    private func request(_ wish: Wish, _ status: GPUNodePoolStatus) -> (ChangeRequest, after: GPUNodePoolSpec)? {
        guard let base = status.admittedBase, let before = status.withoutLeases else { return nil }
        var after = base
        after.replicas = wish.replicas
        if wish.lease == nil { after = status.plannedSpec(of: after) }
        if wish.lease != nil, wish.replicas <= before.desiredReplicas { return nil }
        let change = TargetChange(
            name: "scale", kind: .gpuNodePool, target: wish.pool.name, targetUID: "uid", before: before.json,
            after: after.json)
        let request = ChangeRequest(
            uid: wish.agent == nil ? "pool" : wish.uid, namespace: wish.pool.namespace,
            namespaceLabels: ["env": "prod"], requester: "user",
            agent: wish.agent.map { RequestingAgent(name: $0, riskClass: .changeMaking, isEnabled: true) },
            changes: [change],
            task: wish.agent == nil ? nil : ["metadata": ["name": .string(wish.name)]], lease: wish.lease)
        return (request, after)
    }
}
