import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension ClusterCache {
    /// The workloads to which tasks have added GPUs, including ended entries. An unreadable ledger stops admissions.
    var countedWorkloads: [CountedWorkload] {
        guard case .ledger(let ledger) = ledgerCache[SpendLedger.workloadsName] else { return [] }
        return ledger.status.workloads
    }

    /// Including the ended ones.
    var workloadLeases: [WorkloadLease] {
        guard case .ledger(let ledger) = ledgerCache[SpendLedger.workloadsName] else { return [] }
        return ledger.status.leases
    }

    /// The tasks whose grants have not ended.
    var openGrants: [AgentTask] {
        tasks.store.objects(index: TaskIndex.grant, value: TaskIndex.openGrants).compactMap(\.value)
    }

    /// Including the ended ones.
    func grants(in namespace: String) -> [AgentTask] {
        tasks.store.objects(index: TaskIndex.grant, value: namespace).compactMap(\.value)
    }

    /// What is admitted and reserved, with the workloads.
    ///
    /// - Parameter uid: of a task whose own reservations are left out.
    func commitments(without uid: String? = nil) -> Commitments {
        var commitments = committed.commitments(without: uid)
        // A reservation ends only after the inventory shows its workload, so the ledger is read first.
        let ledger = ledgerCache[SpendLedger.workloadsName]
        let existing = workloads.existing
        if case .ledger(let ledger) = ledger {
            (commitments.workloads, commitments.increases) = (ledger.status.workloads, ledger.status.increases)
            commitments.operations = ledger.status.operations
            commitments.leases = ledger.status.leases
        }
        let granted: [AgentTask] = openGrants
        commitments.grants = granted.compactMap { task in task.status.grant.flatMap { GrantReserve($0, of: task.key) } }
        commitments.existing = existing
        commitments.machines = existing.machines
        for namespace in Set(commitments.workloads.map(\.namespace) + commitments.existing.namespaces).union(
            commitments.operations.map(\.namespace) + granted.map(\.key.namespace))
        {
            commitments.namespaceLabels[namespace] = labels(ofNamespace: namespace)
        }
        return commitments
    }

    /// The task that has raised a workload, if it is still there.
    func task(of entry: CountedWorkload) -> CachedObject<AgentTask>? {
        let task = entry.task.flatMap { tasks.store[ObjectKey(namespace: entry.namespace, name: $0)] }
        return task?.uid == entry.taskUID ? task : nil
    }
}
