import Gate
import InterlockAPI
import JSON
import KubeCore

/// Pools under one budget that charges what runs, with the pure parts of the controller. A node costs 80 USD an hour.
struct RunningWorld {
    static let start = SpendMeterTests.start

    var policy: CompiledPolicy
    var pools: [GPUNodePool] = []
    var books: [PriceBook] = [RunningWorld.book]
    var ledger = SpendLedger(metadata: ObjectMeta(name: "guard-2026-11"), spec: SpendMeterTests.spec())
    var now = RunningWorld.start

    init(enforcement: Enforcement = .enforce, _ edit: (inout Budget) -> Void) {
        policy = Self.policy(enforcement: enforcement, edit)
        pass(seconds: 0)
    }

    static func policy(_ name: String = "guard", enforcement: Enforcement = .enforce, _ edit: (inout Budget) -> Void)
        -> CompiledPolicy
    {
        var budget = Budget()
        (budget.currency, budget.charge) = ("USD", .running)
        edit(&budget)
        return Fixture.policy(name) { ($0.budget, $0.enforcement) = (budget, enforcement) }
    }

    static var book: PriceBook {
        var (book, facts) = (Fixture.book(), InstanceTypeFacts())
        (facts.name, facts.gpuClass, facts.gpus) = ("p5", "nvidia-h100-80gb", 8)
        book.spec.instanceTypes = [facts]
        return book
    }

    /// A pool that Karpenter fills.
    static func spec(_ replicas: Int, _ edit: (inout GPUNodePoolSpec) -> Void = { _ in }) -> GPUNodePoolSpec {
        Fixture.pool { spec in
            (spec.replicas, spec.instanceType) = (replicas, "p5")
            (spec.provider.none, spec.provider.karpenter) = (nil, KarpenterPool())
            edit(&spec)
        }
    }

    mutating func add(_ name: String, in namespace: String = "shop", _ spec: GPUNodePoolSpec, by agent: String? = nil) {
        var pool = GPUNodePool(metadata: ObjectMeta(name: name, namespace: namespace), spec: spec)
        pool.status.admittedBy = AdmittedBy()
        pool.status.admittedBy?.agent = agent
        pool.status.admit(spec, broughtBy: nil, at: now)
        pool.status.nodes = 0
        pools.append(pool)
    }

    func context(with others: [CompiledPolicy] = []) -> GateContext {
        GateContext(
            policies: PolicySet([policy] + others), prices: PriceTable(books: books, at: now),
            commitments: Commitments(pools: pools.map { Commitments.Pool($0, namespaceLabels: [:]) }),
            spend: SpendBook([ledger]), now: now)
    }

    /// A request as the controller makes it.
    func request(_ name: String, to spec: GPUNodePoolSpec?) -> ChangeRequest {
        let before = pools.first { $0.metadata.name == name }?.status.withoutLeases
        return Fixture.request([Fixture.change(target: name, from: before, to: spec)])
    }

    func denials(_ name: String, to spec: GPUNodePoolSpec?, with others: [CompiledPolicy] = []) -> [RuleVerdict] {
        Gate.assess(request(name, to: spec), in: context(with: others)).verdict.rules.filter { $0.decision == .deny }
    }

    var sizes: [Int] { pools.map { $0.status.admitted?.desiredReplicas ?? 0 } }

    /// The nodes that exist run for some time, and are counted.
    mutating func pass(seconds: Int64) {
        let usage = usage(until: now + .seconds(seconds))
        now = now + .seconds(seconds)
        ledger.status = SpendMeter.advanced(ledger.status, of: ledger.spec, by: usage, to: now, zone: FixedOffset.utc)
    }

    private func usage(until end: Timestamp) -> [PoolUsage] {
        pools.compactMap {
            PoolUsage(
                forecasting: $0.status, of: ObjectKey(namespace: $0.metadata.namespace, name: $0.metadata.name),
                from: now, until: end, at: PriceTable(books: books, at: now))
        }
    }

    /// The ledger's status with the forecast of the month.
    var forecast: SpendLedgerStatus {
        let end = ledger.spec.end ?? now
        var forecast = SpendForecast(usage(until: end), from: now, until: end)
        if let budget = policy.spec?.budget {
            forecast.close(
                pools, under: budget, ledger: ledger.status, zone: FixedOffset.utc,
                prices: PriceTable(books: books, at: now))
        }
        var status = ledger.status
        forecast.store(in: &status, unpriced: [])
        return status
    }

    /// Decides, and lets the pools follow.
    @discardableResult
    mutating func decide(isStalled: Bool = false, forecasts: Bool = true) -> BudgetClosings {
        let expected = forecasts ? usage(until: ledger.spec.end ?? now) : []
        let closings = BudgetClosings(
            of: policy, ledger: ledger.status,
            isStalled ? .stalled : .current(expecting: expected),
            in: context())
        ledger.status.closings = closings.all
        for (index, pool) in pools.enumerated() where policy.enforcement == .enforce {
            switch closings.step(for: pool, by: policy, mayOpen: !isStalled, at: now) {
            case .close(let status)?: pools[index].status = status
            case .open?: pools[index].status = pool.status.opened(from: policy.name, at: now)
            case .endLeases(let scaleDown)?:
                pools[index].status = pool.status.scaledDown(by: scaleDown, at: now) ?? pool.status
            case .keepLow?, nil: break
            }
        }
        return closings
    }
}
