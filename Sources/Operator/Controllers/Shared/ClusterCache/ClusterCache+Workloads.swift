import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Synchronization

extension ClusterCache {
    /// The workloads to which tasks have added GPUs, including ended entries. An unreadable ledger stops admissions.
    var countedWorkloads: [CountedWorkload] { workloadLedger.current?.status.workloads ?? [] }

    /// Including the ended ones.
    var workloadLeases: [WorkloadLease] { workloadLedger.current?.status.leases ?? [] }

    /// The tasks whose grants have not ended.
    var openGrants: [AgentTask] { cachedOpenGrants.compactMap(\.value) }

    /// Not decoded, because each pass over the leases of a namespace asks for them.
    var cachedOpenGrants: [CachedObject<AgentTask>] {
        tasks.store.objects(index: TaskIndex.grant, value: TaskIndex.openGrants)
    }

    var openGrantIDs: Set<String> {
        Set(cachedOpenGrants.compactMap { $0.document.string(at: "status", "grant", "id") })
    }

    /// Including the ended ones.
    func grants(in namespace: String) -> [AgentTask] {
        tasks.store.objects(index: TaskIndex.grant, value: namespace).compactMap(\.value)
    }

    /// The task that has raised a workload, if it is still there.
    func task(of entry: CountedWorkload) -> CachedObject<AgentTask>? {
        let task = entry.task.flatMap { tasks.store[ObjectKey(namespace: entry.namespace, name: $0)] }
        guard let uid = entry.taskUID, task?.uid != uid else { return entry.taskUID == nil ? nil : task }
        // The entry names its payer, which under a grant is another task.
        return task?.document["status"]?["grant"] == nil
            ? nil : tasks.store.objects(in: entry.namespace).first { $0.uid == uid }
    }

    /// Calls `listener` with the namespaces whose entries in one list have changed. Every write of an agent changes this ledger, and
    /// concerns only one of them.
    func onWorkloadLedgerChange<Entry: Equatable & Sendable>(
        of list: @escaping @Sendable (SpendLedgerStatus) -> [Entry],
        in namespace: @escaping @Sendable (Entry) -> String,
        _ listener: @escaping @Sendable (Set<String>) -> Void
    ) {
        let seen: Mutex<[Entry]> = Mutex([])
        ledgers.onChange { [self] change in
            guard change.key.name == SpendLedger.workloadsName else { return }
            let new: [Entry] = workloadLedger.current.map { list($0.status) } ?? []
            let old: [Entry] = seen.withLock { exchange(&$0, with: new) }
            guard new != old else { return }
            let changed: [String] = new.difference(from: old).map {
                switch $0 {
                case .insert(_, let entry, _), .remove(_, let entry, _): namespace(entry)
                }
            }
            listener(Set(changed))
        }
    }
}
