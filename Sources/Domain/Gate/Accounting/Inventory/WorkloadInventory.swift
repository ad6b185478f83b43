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
        private let trees: Mutex<(basis: Basis, value: OwnerTree)?> = Mutex(nil)
        private let costs: Mutex<(basis: Basis, value: PodCosts)?> = Mutex(nil)

        init(_ namespace: String, _ workloads: NamespaceWorkloads) {
            self.namespace = namespace
            self.workloads = workloads
        }

        func tree(_ basis: Basis, pricing: @autoclosure () -> PodPricing) -> OwnerTree {
            // Under the lock, so that reconciles which run at the same time do not all compute it.
            trees.withLock { known in
                if let known, known.basis.isSame(as: basis) { return known.value }
                let tree = OwnerTree(workloads, in: namespace, raised: basis.raised, pricing: pricing())
                known = (basis, tree)
                return tree
            }
        }

        func costs(_ basis: Basis, since start: Timestamp, compute: () -> PodCosts) -> PodCosts {
            if let known = costs.withLock({ $0 }), known.basis.isSame(as: basis), known.value.serves(start) {
                return known.value
            }
            let value = compute()
            costs.withLock { $0 = (basis, value) }
            return value
        }
    }

    /// What the sums of a section depend on, besides its objects.
    struct Basis: Sendable {
        let prices: PriceTable
        let pools: PoolRoom.Basis
        let raised: [RaisedWorkload]

        func isSame(as other: Basis) -> Bool {
            pools.isSame(as: other.pools) && prices.isSame(as: other.prices) && raised == other.raised
        }
    }

    /// Sorted by namespace, because pools pay for the workloads that come first.
    let sections: [Section]
    private let byNamespace: [String: Section]
    let nodes: [String: KnownNode]
    package let machines: ClusterMachines
    let queues: Queues
    let unread: [UnreadWorkloads]

    package static let empty: WorkloadInventory = WorkloadInventory(
        sections: [:], nodes: [:], machines: .unknown, queues: Queues(), unread: [])

    init(
        sections: [String: Section], nodes: [String: KnownNode], machines: ClusterMachines, queues: Queues,
        unread: [UnreadWorkloads]
    ) {
        self.sections = sections.values.sorted { $0.namespace < $1.namespace }
        byNamespace = sections
        self.nodes = nodes
        self.machines = machines
        self.queues = queues
        self.unread = unread
    }

    subscript(namespace: String) -> Section? { byNamespace[namespace] }

    package var namespaces: [String] { sections.map(\.namespace) + unread.map(\.namespace) }

    /// A kind whose first list had neither finished nor failed when this snapshot was taken. The cache cannot answer
    /// that, because the list may have finished since.
    package var kindBeingListed: TargetKind? { unread.first(where: \.isBeingListed)?.kind }

    /// Whether objects of a kind may exist that the snapshot lacks.
    func hides(_ kind: TargetKind, in namespace: String) -> Bool {
        unread.contains { ($0.kind == kind || $0.isNeededByAll) && ["", namespace].contains($0.namespace) }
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
        (leaseEnd, lastingShare) = (lease?.until, lease?.lastingShare)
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
    var raised: [String: [RaisedWorkload]] {
        let running = Dictionary(grouping: leases.filter { $0.endedAt == nil && $0.policy == nil }, by: \.name)
        return Dictionary(grouping: workloads, by: \.namespace).mapValues { entries in
            entries.map { entry in
                RaisedWorkload(
                    entry,
                    lease: running[entry.name]?.first { $0.namespace == entry.namespace && $0.kind == entry.kind })
            }
        }
    }

    /// For checks of files: makes a workload exist as the record describes it.
    package mutating func replace(_ workload: TargetChange, in namespace: String, by record: WorkloadRecord) {
        existing = existing.replacing(WorkloadID(workload.kind, workload.target), in: namespace, by: record)
    }
}
