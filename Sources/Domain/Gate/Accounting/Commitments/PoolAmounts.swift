import InterlockAPI
import KubeCore

/// What one pool contributes to a total, now and until its leases end.
///
/// At any time, the largest of the admitted, reserved and running amounts counts. See
/// `docs/contributing/decisions/0023` for who pays.
struct PoolAmounts: Sendable, Hashable {
    private struct Share: Sendable, Hashable {
        var amount: Int128
        /// The part of `amount` that the owner of the base pays.
        var beneath: Int128 = 0
        /// For a lease, the full requested amount, even if the pool's maximum size allows less.
        var promised: Int128?
        var isBase = false
        var until: Timestamp?
        var agent: String?
        var task: String?
    }

    private let namespace: String
    /// What is permanent, with its owner.
    private var base: Share
    /// What admissions and leases add.
    private var shares: [Share] = []
    /// The admitted or running amount that exceeds the base and all shares.
    private var excess: Int128 = 0

    /// - Parameter value: the amount of one spec.
    init(of pool: Commitments.Pool, value: (GPUNodePoolSpec) -> Int128) {
        namespace = pool.key.namespace
        let machines = RunningAmount(of: pool, value: value)
        let running = machines.places
        base = Share(amount: 0, isBase: true, agent: pool.agent, task: pool.task)
        let admitted = pool.admitted.map(value) ?? 0
        let ownAmount = pool.base.map(value) ?? admitted
        // The time is arbitrary, because it only matters for leases.
        let lastingAmount =
            pool.scaleDowns.isEmpty
            ? ownAmount
            : (pool.base ?? pool.admitted).map {
                value($0.effectiveSpec(leases: [], scaleDowns: pool.scaleDowns, at: Timestamp(seconds: 0)))
            } ?? 0
        // Nodes that a scale-down removes are charged to their owner until they are terminated.
        base.amount = max(lastingAmount, min(ownAmount, running))

        let claims = pool.lastingClaims
        shares = claims.map { Share(amount: value($0.spec), isBase: true, agent: $0.agent, task: $0.task) }
        addLeases(of: pool, over: claims, value)
        let most = shares.reduce(base.amount) { max($0, $1.amount) }
        excess = max(most, admitted, running) - most + machines.extra
    }

    /// Adds each lease over the current base and over every pending one, because any of them can be in effect during
    /// the lease.
    private mutating func addLeases(
        of pool: Commitments.Pool, over claims: [Commitments.Claim], _ value: (GPUNodePoolSpec) -> Int128
    ) {
        let leases = pool.leases
        if leases.isEmpty { return }
        let own = pool.base ?? pool.admitted
        let ownClaim = own.map { Commitments.Claim(pool: pool.key, spec: $0, agent: pool.agent, task: pool.task) }
        let bases = [ownClaim].compactMap(\.self) + claims
        for lease in leases {
            for base in bases {
                add(lease, over: base, isAsAsked: own.map(base.spec.hasSameNodes(as:)) ?? true, value)
            }
        }
    }

    /// Adds a lease over one base. The lease pays for the nodes that it adds, and the base pays for the rest. If the
    /// base has a different node type than the lease was admitted for, the base pays for all nodes.
    private mutating func add(
        _ lease: Commitments.Lease, over base: Commitments.Claim, isAsAsked: Bool, _ value: (GPUNodePoolSpec) -> Int128
    ) {
        func amount(of nodes: Int) -> Int128 {
            var spec = base.spec
            spec.replicas = max(0, nodes)
            spec.floor = min(spec.floor, max(0, nodes))
            return value(spec)
        }
        let allowed = amount(of: min(lease.replicas, base.spec.ceiling ?? .max))
        let beneath = isAsAsked ? amount(of: min(lease.over, lease.replicas)) : allowed
        shares.append(
            Share(amount: min(beneath, allowed), isBase: true, until: lease.until, agent: base.agent, task: base.task))
        shares.append(
            Share(
                amount: allowed, beneath: beneath, promised: isAsAsked ? amount(of: lease.replicas) : allowed,
                until: lease.until, agent: lease.agent, task: lease.task))
    }

    /// The part that counts toward a scope.
    ///
    /// This is an upper bound on what `PoolOwners` can attribute to the scope, regardless of what others change: a
    /// lease owns the nodes that it added, and the current or future owner of the base owns the rest. If a scope has
    /// several leases, every node between the lowest and the highest leased node counts.
    func hourly(of scope: SpendScope = .all) -> HourlyCost {
        var isOwner = false
        var beneath: Int128?
        let own = ([base] + shares).filter {
            scope.counts(namespace: namespace, agent: $0.agent, task: $0.task)
        }
        for share in own {
            if share.isBase { isOwner = true } else { beneath = min(beneath ?? .max, share.beneath) }
        }
        let amounts = own.map { share -> (amount: Int128, until: Timestamp?) in
            // An agent or task is charged for the full size that its lease requested, even above the pool's maximum
            // size.
            let amount = scope.isOneOwner ? share.promised ?? share.amount : share.amount
            return (amount - (isOwner || share.isBase ? 0 : beneath ?? 0), share.until)
        }
        var hourly = HourlyCost(mostOf: amounts)
        if isOwner { hourly.addLasting(excess) }
        return hourly
    }

    /// The scopes that have a part in it, each once.
    func scopes(_ per: BudgetDivision, _ teams: Teams) -> [SpendScope] {
        ([base] + shares).reduce(into: []) { scopes, share in
            let scope = SpendScope(per, teams, namespace: namespace, agent: share.agent, task: share.task)
            if !scopes.contains(scope) { scopes.append(scope) }
        }
    }
}

extension SpendScope {
    /// Whether it is one agent or one task.
    fileprivate var isOneOwner: Bool {
        switch self {
        case .all, .team, .namespace: false
        case .agent, .task: true
        }
    }
}
