import InterlockAPI
import JSON
import KubeCore

/// What the controller has read for one step of a lease.
package struct LeaseReading: Sendable {
    /// The objects that an end depends on. Each list can include some of other workloads.
    package struct Surroundings: Sendable {
        package var pods: [JSONValue] = []
        /// The objects between the workload and its pods.
        package var owners: [JSONValue] = []
        /// Kueue's Workloads.
        package var queued: [JSONValue] = []
        package var disruptionBudgets: [JSONValue] = []
        package var autoscalers: [JSONValue] = []
        /// Only for a bare pod.
        package var claims: [JSONValue] = []

        package init() {}
    }

    /// Nil if the workload does not exist.
    package let live: JSONValue?
    /// What it requests now; nil if that was not asked.
    package var size: LeasedSize?
    /// For a workload that somebody has taken over: the hourly cost of its present spec.
    package var requestedHourly: Money?
    /// Whether that cost is the one at the maximum of an autoscaler.
    package var isAutoscaled: Bool = false
    /// Of the prices, which can be known before the pods are.
    package var currency: String?
    /// Nil while pods or nodes are unread.
    package var costs: LeaseCosts?
    /// Nil if they are not needed, or if `problem` says why they are unknown.
    package var surroundings: Surroundings?
    package var problem: String?
    /// For an autoscaler: its workload, with the same objects around that.
    package var scaled: (workload: JSONValue, surroundings: Surroundings)?
    /// Whether another object with its name, or the new owner of an orphan, has an admission of its own.
    package var isAdmittedAgain: Bool = false
    /// Whether pods of the lease have left the workload or outlived it, and run without an end.
    package var hasLeftPods: Bool = false
    /// For an autoscaler: whether its workload has the annotation `interlock.dev/keep`.
    package var isScaledWorkloadKept: Bool = false
    /// Those that have yet to write the workload or its autoscaler.
    package var awaitedTasks: [AgentTask] = []
    /// The message of a halt that matches the workload.
    package var halt: String?
    /// Whether another lease of the namespace has just removed replicas, whose pods may still look ready.
    package var isNeighborShrinking: Bool = false

    package init(live: JSONValue?) { self.live = live }
}

/// What the workloads of one namespace cost now, by the meter of the ledgers.
package struct LeaseCosts: Sendable {
    private var amounts: [WorkloadID: WorkloadAmount] = [:]
    /// As admitted.
    private(set) var estimates: [WorkloadID: Money] = [:]
    let currency: String?

    /// Nil while its pods or their nodes are unread.
    package init?(of leases: [WorkloadLease], in namespace: String, _ snapshot: Snapshot) {
        let context: GateContext = snapshot.context
        guard context.unread(forPodsIn: { $0 == namespace }).isEmpty else { return nil }
        currency = context.prices.currency
        for entry in context.commitments.workloads
        where entry.namespace == namespace && entry.hourly > .zero
            && (entry.endedAt == nil || estimates[entry.id] == nil)
        {
            estimates[entry.id] = entry.hourly
            if let scaler = entry.scaler { estimates[WorkloadID(.horizontalPodAutoscaler, scaler.name)] = entry.hourly }
        }
        for (run, amount) in context.costs(apart: Set(leases.map(\.id)), in: namespace, since: context.now)?.runs ?? [:]
        where run.isRunning(at: context.now) && run.part != .emptyNode {
            amounts[run.owner, default: .zero] += amount
        }
    }

    /// Nil if its pods have no price.
    func hourly(of id: WorkloadID) -> Money? { amounts[id]?.hourly == .zero ? nil : amounts[id]?.hourly ?? .zero }

    package func hasPods(of lease: WorkloadLease) -> Bool { amounts[lease.id] != nil }

    package func differs(from earlier: LeaseCosts?, for lease: WorkloadLease) -> Bool {
        earlier == nil || earlier?.amounts[lease.id] != amounts[lease.id]
    }
}

extension GateContext {
    /// The pods of a namespace, including those on the nodes of pools.
    ///
    /// - Parameter tops: the workloads that count by themselves, whatever owns them.
    func costs(apart tops: Set<WorkloadID>, in namespace: String, since start: Timestamp) -> PodCosts? {
        guard let section = commitments.existing[namespace], !tops.isEmpty else { return nil }
        let manualJobs: [WorkloadID] = tops.filter { $0.kind == .cronJob }.flatMap { cronJob in
            section.workloads.dependents(of: cronJob).filter { $0.kind == .job && !cronJob.includes(named: $0.name) }
        }
        let raised: [RaisedWorkload] = tops.union(manualJobs).map { id in
            var entry = CountedWorkload()
            (entry.kind, entry.name, entry.isCreated) = (id.kind, id.name, true)
            return RaisedWorkload(entry)
        }
        return PodCosts(
            section, since: start, raised: raised, PoolRoom(commitments), prices: prices, includesPools: true)
    }
}
