import InterlockAPI
import KubeCore

extension Commitments {
    /// The admitted, reserved and running state of one pool. At any time, the most expensive of the three counts.
    public struct Pool: Sendable, Hashable {
        public var key: ObjectKey
        public var labels: [String: String]
        public var namespaceLabels: [String: String]?
        /// The effective spec; nil if nothing was admitted yet.
        public var admitted: GPUNodePoolSpec?
        /// The spec after an admitted task is applied.
        public var reserved: GPUNodePoolSpec?
        /// The admitted spec without leases and scale-downs; nil if that is the effective spec.
        public var base: GPUNodePoolSpec?
        /// Each counts until its end.
        public var activeLeases: [ActiveLease] = []
        /// Each scale-down limits the base and the leases that were admitted before it.
        public var scaleDowns: [ScaleDown] = []
        /// The agent and task that last changed the base.
        public var agent: String?
        public var task: String?
        /// What admitted tasks will change.
        public var claims: [Claim] = []
        /// The nodes that exist, also those that drain or were never admitted.
        public var machines: [MachineGroup] = []
        /// The admitted spec from the latest status. Evaluating a request does not change it.
        var followed: GPUNodePoolSpec?
        /// The provider whose object has an autoscaler; nil if no status says so.
        var autoscaled: PoolProvider?
        /// The name of the provider's object in the labels of its nodes; nil if no status tells it.
        var nameOnNodes: String?

        public init(
            key: ObjectKey, labels: [String: String] = [:], namespaceLabels: [String: String]?,
            admitted: GPUNodePoolSpec?, reserved: GPUNodePoolSpec? = nil
        ) {
            self.key = key
            self.labels = labels
            self.namespaceLabels = namespaceLabels
            self.admitted = admitted
            self.reserved = reserved
        }
    }

    /// The spec that an admitted task will give a pool.
    public struct Claim: Sendable, Hashable {
        public var pool: ObjectKey
        public var spec: GPUNodePoolSpec
        /// The end of a lease; nil for a permanent change.
        public var until: Timestamp?
        /// For a lease, the size of the pool without it at the time of admission; nil if that was not recorded.
        public var over: Int?
        public var agent: String?
        public var task: String?

        public init(
            pool: ObjectKey, spec: GPUNodePoolSpec, until: Timestamp? = nil, over: Int? = nil, agent: String? = nil,
            task: String? = nil
        ) {
            self.pool = pool
            self.spec = spec
            self.until = until
            self.over = over
            self.agent = agent
            self.task = task
        }
    }

    /// A lease on a pool: active, or admitted and not adopted yet.
    struct Lease: Sendable, Hashable {
        var replicas: Int
        var over: Int
        /// When its nodes are gone; nil if they wait for their pods.
        var until: Timestamp?
        var agent: String?
        var task: String?
    }
}

extension Commitments.Pool {
    /// A pool from its status, with nothing reserved.
    public init(_ pool: GPUNodePool, namespaceLabels: [String: String]?) {
        self.init(
            key: ObjectKey(namespace: pool.metadata.namespace, name: pool.metadata.name), labels: pool.metadata.labels,
            namespaceLabels: namespaceLabels, admitted: nil)
        follow(pool.status)
    }

    /// Updates the admitted and running state from a newer status, and keeps the reservations.
    ///
    /// A pool that a budget has closed counts as open, so that no other request can take the capacity that it needs to
    /// reopen.
    public mutating func follow(_ status: GPUNodePoolStatus) {
        (admitted, base) = (status.whenOpen, status.base)
        if base == admitted { base = nil }
        (followed, autoscaled) = (admitted, status.autoscaledProvider)
        (activeLeases, scaleDowns) = (status.activeLeases, status.lastingScaleDowns)
        machines = status.machineGroups
        nameOnNodes = status.provider.map { $0.nodeGroup ?? $0.name }
        agent = status.admittedBy?.agent
        task = status.admittedBy?.task.map(PoolOwners.taskName)
    }

    /// Also reserves what a status requires, for use when it is unknown whether writing that status succeeded.
    public mutating func allow(for status: GPUNodePoolStatus) {
        activeLeases += status.activeLeases.filter { !activeLeases.contains($0) }
        guard let next = status.admittedBase, next != base ?? admitted || scaleDowns != status.lastingScaleDowns else {
            return
        }
        claims.append(
            Commitments.Claim(
                pool: key,
                spec: next.effectiveSpec(leases: [], scaleDowns: status.lastingScaleDowns, at: Timestamp(seconds: 0)),
                agent: status.admittedBy?.agent, task: status.admittedBy?.task.map(PoolOwners.taskName)))
    }

    /// Permanent changes by admitted tasks.
    var lastingClaims: [Commitments.Claim] {
        let reserved = reserved.map { [Commitments.Claim(pool: key, spec: $0)] } ?? []
        return reserved + claims.filter { $0.until == nil }
    }

    /// The fewest nodes that the pool will have without leases. A lease that is admitted now adds to them.
    public var nodesBeneathLeases: Int {
        // The time is arbitrary, because it only matters for leases.
        let own = (base ?? admitted)?.effectiveSpec(leases: [], scaleDowns: scaleDowns, at: Timestamp(seconds: 0))
        return ([own].compactMap { $0 } + lastingClaims.map(\.spec)).map { max(0, $0.desiredReplicas) }.min() ?? 0
    }

    /// An admitted change that will replace the pool's nodes by other machines; nil if there is none.
    public var rebuild: Commitments.Claim? {
        guard let own = base ?? admitted else { return nil }
        return lastingClaims.first { !$0.spec.hasSameNodes(as: own) }
    }

    var leases: [Commitments.Lease] {
        if claims.isEmpty, activeLeases.isEmpty { return [] }
        let beneath = nodesBeneathLeases
        let removalTime = (base ?? self.admitted).map(\.removalTimeAfterLease) ?? .seconds(0)
        func gone(after end: Timestamp) -> Timestamp? { removalTime.map { end + $0.duration } }
        let admitted = claims.compactMap { claim in
            claim.until.map { until in
                Commitments.Lease(
                    replicas: claim.spec.desiredReplicas, over: claim.over ?? beneath, until: gone(after: until),
                    agent: claim.agent,
                    task: claim.task)
            }
        }
        let active = activeLeases.compactMap { lease in
            lease.term.map { term in
                Commitments.Lease(
                    replicas: lease.replicas, over: lease.over ?? beneath, until: gone(after: term.until),
                    agent: lease.agent,
                    task: PoolOwners.taskName(lease.task))
            }
        }
        return admitted + active
    }
}
