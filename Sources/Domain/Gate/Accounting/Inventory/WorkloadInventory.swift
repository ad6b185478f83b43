import InterlockAPI
import KubeCore
import Synchronization

/// A snapshot of the pods, workloads, nodes and queues of a cluster.
package final class WorkloadInventory: Sendable {
    /// One namespace. This is a class so that it can remember its sums: every verdict adds up all namespaces, but few
    /// of them change between two verdicts.
    final class Section: Sendable {
        let namespace: String
        let workloads: NamespaceWorkloads
        // Mutexes: verdicts and ledgers read at the same time.
        private let trees: Mutex<Remembered<OwnerTree>?> = Mutex(nil)
        private let costs: Mutex<Remembered<PodCosts>?> = Mutex(nil)

        init(_ namespace: String, _ workloads: NamespaceWorkloads) {
            self.namespace = namespace
            self.workloads = workloads
        }

        func tree(raised: [RaisedWorkload], in context: GateContext) -> OwnerTree {
            // Under the lock, so that reconciles which run at the same time do not all compute it.
            trees.withLock { known in
                if let tree = known?.value(raised: raised, in: context) { return tree }
                return Remembered.compute(into: &known, raised: raised, in: context) { pools in
                    let pricing = PodPricing(workloads, pools, prices: context.prices)
                    return OwnerTree(workloads, in: namespace, raised: raised, pricing: pricing)
                }
            }
        }

        /// - Parameter slack: how much earlier than `start` remembered costs may begin. They are right in any case, but
        ///   have a run for each pod that has started or ended since.
        func costs(since start: Timestamp, slack: Duration, raised: [RaisedWorkload], in context: GateContext)
            -> PodCosts
        {
            costs.withLock { known in
                if let costs = known?.value(raised: raised, in: context), costs.start <= start,
                    start - costs.start <= slack
                {
                    return costs
                }
                // Ledgers are counted at different seconds, and share the result from a common earlier start.
                let common = Timestamp(seconds: (start.second / 300 - 1) * 300)
                return Remembered.compute(into: &known, raised: raised, in: context) { pools in
                    PodCosts(self, since: common, raised: raised, pools, prices: context.prices)
                }
            }
        }
    }

    /// Sorted by namespace, because pools pay for the workloads that come first.
    let sections: [Section]
    private let byNamespace: [String: Section]
    let nodes: [String: KnownNode]
    let tenants: [String: NodeTenants]
    let unused: UnusedNodes
    /// A new ledger counts from an earlier time, for which most neighbors of a pod are no longer known.
    let tenantsSince: Timestamp?
    package let machines: ClusterMachines
    let queues: Queues
    let unread: [UnreadWorkloads]
    /// The time from which every readable pod was seen; nil before their first list.
    let podsWatchedSince: Timestamp?

    package static let empty: WorkloadInventory = WorkloadInventory(
        sections: [:], nodes: [:], machines: .unknown, queues: Queues(), unread: [])

    static let unlisted: WorkloadInventory = WorkloadInventory(
        sections: [:], nodes: [:], machines: .unknown, queues: Queues(),
        unread: [UnreadWorkloads(.pod, as: .pods, because: "this decision does not read them")])

    init(
        sections: [String: Section], nodes: [String: KnownNode], machines: ClusterMachines, queues: Queues,
        unread: [UnreadWorkloads], podsWatchedSince: Timestamp? = nil, tenants: [String: NodeTenants] = [:],
        unused: UnusedNodes = UnusedNodes(), tenantsSince: Timestamp? = nil
    ) {
        (self.tenants, self.unused, self.tenantsSince) = (tenants, unused, tenantsSince)
        self.sections = sections.values.sorted { $0.namespace < $1.namespace }
        byNamespace = sections
        self.nodes = nodes
        self.machines = machines
        self.queues = queues
        self.unread = unread
        self.podsWatchedSince = podsWatchedSince
    }

    subscript(namespace: String) -> Section? { byNamespace[namespace] }

    package var namespaces: [String] { sections.map(\.namespace) + unread.map(\.namespace) }

    /// Without the namespaces whose pods are unread. Their records are incomplete, or of pods that may be gone.
    var currentSections: [Section] {
        let gaps: [UnreadWorkloads] = unread.filter { $0.role == .pods }
        return gaps.isEmpty ? sections : sections.filter { section in !gaps.contains { $0.covers(section.namespace) } }
    }

    /// The labels by which policies select a workload; nil if it is not known.
    package func labels(of id: WorkloadID, in namespace: String) -> [String: String]? {
        self[namespace]?.workloads.objects[id]?.labels
    }

    fileprivate func replacing(_ id: WorkloadID, in namespace: String, by record: WorkloadRecord) -> WorkloadInventory {
        var workloads = self[namespace]?.workloads ?? NamespaceWorkloads()
        workloads.replace(id, by: record)
        var all = byNamespace
        all[namespace] = Section(namespace, workloads)
        return WorkloadInventory(sections: all, nodes: nodes, machines: machines, queues: queues, unread: unread)
    }
}

/// Who pays for a workload during some time, because they scaled it up.
struct RaisedWorkload: Sendable, Hashable {
    let id: WorkloadID
    let agent: String?
    let task: String?
    let from: Timestamp?
    let endedAt: Timestamp?
    /// Its creator chose its owner references, so they must not hide it within the estimate of another workload.
    let isCreated: Bool
    /// The pool that the task of a Job names.
    let pool: ObjectKey?
    private(set) var leaseEnd: Timestamp?
    private(set) var lastingShare: Int?

    init(_ entry: CountedWorkload, lease: WorkloadLease? = nil) {
        if lease?.overdueAt == nil { (leaseEnd, lastingShare) = (lease?.until, lease?.lastingShare) }
        id = entry.id
        agent = entry.agent
        task = entry.task
        from = entry.from
        endedAt = entry.endedAt
        isCreated = entry.isCreated == true
        pool = entry.namedPool
    }
}

extension Commitments {
    /// By namespace.
    func raised(in namespaces: Set<String>) -> [String: [RaisedWorkload]] {
        var running: [ObjectKey: [Int]] = [:]
        for index in leases.indices
        where namespaces.contains(leases[index].namespace) && leases[index].endedAt == nil
            && leases[index].policy == nil
        {
            running[ObjectKey(namespace: leases[index].namespace, name: leases[index].name), default: []].append(index)
        }
        var raised: [String: [RaisedWorkload]] = [:]
        // By index, because copying the entries of all agents takes longer than the rest.
        for index in workloads.indices where namespaces.contains(workloads[index].namespace) {
            let entry: CountedWorkload = workloads[index]
            let key = ObjectKey(namespace: entry.namespace, name: entry.name)
            let lease: Int? = running[key]?.first { leases[$0].kind == entry.kind }
            raised[entry.namespace, default: []].append(RaisedWorkload(entry, lease: lease.map { leases[$0] }))
        }
        return raised
    }

    /// For checks of files: makes a workload exist as the record describes it.
    package mutating func replace(_ workload: TargetChange, in namespace: String, by record: WorkloadRecord) {
        existing = existing.replacing(WorkloadID(workload.kind, workload.target), in: namespace, by: record)
    }
}
