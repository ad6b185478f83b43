import InterlockAPI
import KubeCore

/// What one pool adds to a total, now and until its leases end.
///
/// Of what is admitted, what is reserved and what runs, the most counts at every time.
struct PoolAmounts: Sendable, Hashable {
    private struct Share: Sendable, Hashable {
        var amount: Int128
        /// The part of `amount` that the owner of the base pays.
        var beneath: Int128 = 0
        /// For a lease: all that was asked for, even if a ceiling allows less.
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
    /// What is admitted or runs beyond all of that.
    private var excess: Int128 = 0

    /// - Parameter value: the amount of one spec.
    init(of pool: Commitments.Pool, value: (GPUNodePoolSpec) -> Int128) {
        namespace = pool.key.namespace
        let machines = RunningAmount(of: pool, value: value)
        let running = machines.places
        base = Share(amount: 0, isBase: true, agent: pool.agent, task: pool.task)
        let admitted = pool.admitted.map(value) ?? 0
        let ownAmount = pool.base.map(value) ?? admitted
        // Without leases no time matters.
        let lastingAmount =
            pool.scaleDowns.isEmpty
            ? ownAmount
            : (pool.base ?? pool.admitted).map {
                value($0.effectiveSpec(leases: [], scaleDowns: pool.scaleDowns, at: Timestamp(seconds: 0)))
            } ?? 0
        // Nodes that a scale-down removes cost their owner until they are gone.
        base.amount = max(lastingAmount, min(ownAmount, running))

        let claims = pool.lastingClaims
        shares = claims.map { Share(amount: value($0.spec), isBase: true, agent: $0.agent, task: $0.task) }
        addLeases(of: pool, over: claims, value)
        let most = shares.reduce(base.amount) { max($0, $1.amount) }
        excess = max(most, admitted, running) - most + machines.extra
    }

    /// Each of the bases can be the one under a lease.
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

    /// Adds a lease over one base. The lease pays for the nodes that it adds, and the base for those beneath. A lease pays
    /// nothing for other nodes than it was admitted for.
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

    /// The part that counts for a scope.
    ///
    /// It is at least what `PoolOwners` can ever give the scope, whatever others change: a lease owns what it added, and the
    /// owner of the base, now or after an admission, owns the rest. Of several leases of one scope, everything between the
    /// lowest and the highest node counts.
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
            // An owner of the base pays for the whole of an own lease.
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
