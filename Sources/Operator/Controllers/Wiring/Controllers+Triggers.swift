import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning

/// Which changes cause which objects to be reconciled.
extension Controllers {
    /// Connects every controller to the changes that concern its objects.
    func connect(to cluster: ClusterCache) {
        tasks.watch(cluster.tasks)
        pools.watch(cluster.pools)
        agents.watch(cluster.agents)
        policies.watch(cluster.policies)
        connectTargets(cluster)
        connectIdleness(cluster)
        connectRules(cluster)
        connectLedgers(cluster)
        connectDeletedPolicies(cluster)
        connectWorkloadLeases(cluster)
        connectLists(cluster)
        cluster.workloads.onReadyRevisionsChange { [revisionRecord] in
            revisionRecord.enqueue(RevisionRecordReconciler.key, after: RevisionRecordReconciler.delay)
        }
        fieldManagers.watch(cluster.agents) { change in
            guard case .added(let agent) = change else { return [] }
            return [FieldManagerReconciler.key(for: agent)].compactMap(\.self)
        }
        agents.watch(cluster.configMaps) { change in
            guard let map = change.object.value else { return [] }
            return map.owners.filter { $0.kind == AgentConfig.kind.kind }.map {
                ObjectKey(namespace: change.key.namespace, name: $0.name)
            }
        }
    }

    /// Resumes everything that may have waited for a list.
    private func connectLists(_ cluster: ClusterCache) {
        cluster.workloads.onListed { [self] in
            for key in cluster.policies.store.keys + [LedgerOwner.clusterKey] { ledgers.enqueue(key) }
            for key in cluster.policies.store.keys { policies.enqueue(key) }
            for key in cluster.tasks(in: [.planning, .awaitingApproval, .applying, .rollingBack]) { tasks.enqueue(key) }
            for key in cluster.awaitingAdmission(cluster.pools) { pools.enqueue(key) }
            for key in WorkloadLeaseReconciler.keys(in: cluster) { workloadLeases.enqueue(key) }
        }
    }

    private func connectWorkloadLeases(_ cluster: ClusterCache) {
        cluster.onWorkloadLedgerChange(of: { $0.leases }, in: { $0.namespace }) { [workloadLeases] namespaces in
            for namespace in namespaces { workloadLeases.enqueue(ObjectKey(name: namespace)) }
        }
        workloadLeases.watch(cluster.tasks) { change in
            let status: PackedJSON? = change.object.document["status"]
            let isConcerned: Bool = status?["grant"] != nil || status?["plan"]?["explanation"]?["lease"] != nil
            return isConcerned ? [ObjectKey(name: change.key.namespace)] : []
        }
        // A halt can order ends, and its end resumes those that it has paused.
        workloadLeases.watch(cluster.policies) { change in
            guard change.changesSpec || change.changesEndOrder else { return [] }
            let isConcerned: (String) -> Bool = change.namespaceTest(in: cluster)
            return WorkloadLeaseReconciler.keys(in: cluster).filter { isConcerned($0.name) }
        }
    }

    /// Resumes the changes that a deleted policy held, once its settling time has passed.
    private func connectDeletedPolicies(_ cluster: ClusterCache) {
        policyRecord.watch(cluster.policies) { $0.changesSpec ? [PolicyRecordReconciler.key] : [] }
        // The last policy may have been deleted before the start.
        policyRecord.enqueue(PolicyRecordReconciler.key)
        policyMemory.onSettled { [tasks, pools, agents, ledgers] in
            for key in cluster.tasks(in: [.planning, .awaitingApproval, .applying, .rollingBack]) { tasks.enqueue(key) }
            for key in cluster.pools.store.keys { pools.enqueue(key) }
            for key in cluster.agents.store.keys { agents.enqueue(key) }
            ledgers.enqueue(LedgerOwner.clusterKey)
        }
    }

    /// Ledgers are updated every minute. A change of budgets or prices, or a request by a waiting change, updates them
    /// at once.
    private func connectLedgers(_ cluster: ClusterCache) {
        ledgerRequests.onRequest { [ledgers] key, delay in
            delay > .zero ? ledgers.enqueue(key, after: delay) : ledgers.enqueue(key)
        }
        ledgers.watch(cluster.policies) { $0.changesSpec ? [$0.key, LedgerOwner.clusterKey] : [] }
        ledgers.watch(cluster.prices) { change in
            change.changesSpec ? cluster.policies.store.objects.map(\.key) + [LedgerOwner.clusterKey] : []
        }
        // A task has written a workload, or its Job has ended.
        ledgers.watch(cluster.tasks) { change in
            let namespace = change.key.namespace
            let isDue =
                change.object.document["status"]?["admission"] != nil
                && cluster.countedWorkloads.contains { $0.namespace == namespace && $0.endedAt == nil }
            return isDue ? [LedgerOwner.workloadsKey(of: namespace)] : []
        }
        // A workload shows its admitted size, or is gone.
        cluster.workloads.onObjectChange { [ledgers] kind, key in
            let isCounted = cluster.countedWorkloads.contains {
                $0.endedAt == nil && $0.name == key.name && $0.namespace == key.namespace && $0.kind == kind
            }
            if isCounted { ledgers.enqueue(LedgerOwner.workloadsKey(of: key.namespace)) }
        }
        // A deleted ledger is created again.
        ledgers.watch(cluster.ledgers) { change in
            guard case .deleted(let old) = change else { return [] }
            return [old.document.string(at: "spec", "policy").map { ObjectKey(name: $0) } ?? LedgerOwner.clusterKey]
        }
        // The cluster-wide forecast depends on when each budget closes its pools.
        ledgers.watch(cluster.ledgers) { change in
            guard case .updated(let old, let new) = change,
                old.document["status"]?["closings"]?.value != new.document["status"]?["closings"]?.value
            else { return [] }
            return [LedgerOwner.clusterKey]
        }
        tasks.watch(cluster.ledgers) { $0.becomesCurrent ? cluster.tasks(in: [.planning, .awaitingApproval]) : [] }
        pools.watch(cluster.ledgers) { $0.becomesCurrent ? cluster.awaitingAdmission(cluster.pools) : [] }
    }

    /// If the trust in approvals changes, open tasks are reconciled, and also all pools, agents and schedules: their
    /// status must prove the next requester.
    func connect(to monitor: AdmissionPolicyMonitor, _ cluster: ClusterCache, schedules cache: Informer<ScheduledTask>)
    {
        monitor.onChange { [tasks, pools, agents, schedules, admission] _ in
            admission?.enqueue(AdmissionPolicyReconciler.key)
            for key in cluster.tasks(in: [.planning, .awaitingApproval, .applying]) { tasks.enqueue(key) }
            for pool in cluster.pools.store.objects { pools.enqueue(pool.key) }
            for agent in cluster.agents.store.objects { agents.enqueue(agent.key) }
            for schedule in cache.store.objects { schedules.enqueue(schedule.key) }
        }
    }

    /// A change to a task reconciles its targets, and vice versa.
    private func connectTargets(_ cluster: ClusterCache) {
        tasks.watch(cluster.pools) { change in
            PlanTriggers.tasks(of: change, in: cluster) + LeaseTriggers.tasks(of: change)
        }
        tasks.watch(cluster.agents) { change in
            PlanTriggers.tasks(of: change, in: cluster)
                + (Self.changesEligibility(change) ? cluster.openTasks(of: change.key) : [])
        }
        pools.watch(cluster.tasks) {
            TargetTriggers.targets(of: $0, in: cluster.pools) + LeaseTriggers.pools(of: $0, in: cluster)
        }
        agents.watch(cluster.tasks) { TargetTriggers.targets(of: $0, in: cluster.agents) }
        tasks.watch(cluster.tasks) { change in ProposedTask.objective(of: change.key).map { [$0] } ?? [] }
        tasks.watch(cluster.tasks) { PlanTriggers.tasks(after: $0, in: cluster) }
    }

    /// Whether the change may lead to other verdicts on the agent's tasks.
    static func changesEligibility(_ change: Change<AgentConfig>) -> Bool {
        guard case .updated(let old, let new) = change else { return true }
        func eligibility(_ object: CachedObject<AgentConfig>) -> AgentEligibility {
            AgentEligibility(name: object.key.name, namespace: object.key.namespace, config: object.content)
        }
        return eligibility(old) != eligibility(new)
    }

    /// Policies, prices and namespaces reconcile the objects whose verdict may change. Changes of their status do not.
    private func connectRules(_ cluster: ClusterCache) {
        tasks.watch(cluster.policies) { change in
            PlanTriggers.tasks(in: [.planning, .awaitingApproval, .applying, .rollingBack], of: change, in: cluster)
        }
        // Any price can change how much of a budget the other pools use, so all pending tasks are replanned.
        tasks.watch(cluster.prices) { change in
            change.changesSpec ? cluster.tasks(in: [.planning, .awaitingApproval]) : []
        }
        tasks.watch(cluster.namespaces) { change in
            change.changesLabels ? cluster.tasks(in: [.planning, .awaitingApproval], namespace: change.key.name) : []
        }
        pools.watch(cluster.policies) { change in
            guard change.changesSpec else { return [] }
            // A policy's NodePool grants apply regardless of what the policy matches.
            let granted = cluster.pools.store.objects.filter {
                $0.document.string(at: "spec", "provider", "nodePool", "name") != nil
            }
            return cluster.affected(cluster.pools, by: change) + granted.map(\.key)
        }
        pools.watch(cluster.prices) { change in change.changesSpec ? cluster.pools.store.objects.map(\.key) : [] }
        pools.watch(cluster.namespaces) { change in
            change.changesLabels ? cluster.pools.store.objects(in: change.key.name).map(\.key) : []
        }
        agents.watch(cluster.policies) { change in
            guard change.changesSpec else { return [] }
            // The kinds that a policy opens decide which writes of an agent must be checked.
            let isConcerned: (String) -> Bool = change.namespaceTest(in: cluster)
            let home: String = cluster.signerFilesNow.namespace
            let withUsers = cluster.agents.store.objects.filter {
                $0.document["spec"]?["users"] != nil
                    && ($0.key.namespace == home || isConcerned($0.key.namespace))
            }
            return cluster.affected(cluster.agents, by: change) + withUsers.map(\.key)
        }
        // A shared agent takes its users away from the agents of single namespaces.
        agents.watch(cluster.agents) { change in
            guard change.key.namespace == cluster.signerFilesNow.namespace, Self.changesEligibility(change) else {
                return []
            }
            return cluster.agents.store.objects.filter {
                $0.key.namespace != change.key.namespace && $0.document["spec"]?["users"] != nil
            }.map(\.key)
        }
        agents.watch(cluster.namespaces) { change in
            change.changesLabels ? cluster.agents.store.objects(in: change.key.name).map(\.key) : []
        }
        // Signers only matter for changes that wait for approval.
        tasks.watch(cluster.signers) { _ in cluster.tasks(in: [.planning, .awaitingApproval]) }
        pools.watch(cluster.signers) { _ in cluster.awaitingAdmission(cluster.pools) }
        agents.watch(cluster.signers) { _ in cluster.awaitingAdmission(cluster.agents) }
        policies.watch(cluster.signers) { _ in cluster.policies.store.objects.map(\.key) }
        // Each PriceBook is checked together with the others. Its own status is restored after any change.
        prices.watch(cluster.prices) { change in
            change.changesSpec ? cluster.prices.store.objects.map(\.key) : [change.key]
        }
        connectPolicyTotals(cluster)
    }

    /// These changes mostly affect totals in the policies' statuses, so they are coalesced into one reconcile.
    private func connectPolicyTotals(_ cluster: ClusterCache) {
        let requeue: @Sendable (ObjectKey) -> Void = { [policies] in policies.enqueue($0, after: .seconds(1)) }
        let requeueAll: @Sendable () -> Void = { for policy in cluster.policies.store.objects { requeue(policy.key) } }
        denials.onChange(requeue)
        writeLog.onChange(requeue)
        queryErrors.onChange(requeue)
        cluster.agents.onChange { change in if change.changesLabels { requeueAll() } }
        cluster.onWorkloadLedgerChange(of: { $0.workloads }, in: { $0.namespace }) { namespaces in
            for policy in cluster.policySetNow.policies
            where namespaces.contains(where: { policy.covers(namespace: $0, labels: cluster.labels(ofNamespace: $0)) })
            {
                requeue(ObjectKey(name: policy.name))
            }
        }
        // Pods change constantly, so these reconciles are delayed and coalesced, too. They also resume changes that
        // were held because of another workload.
        cluster.workloads.onChange { [tasks, pools, policies] in
            for key in cluster.policies.store.keys { policies.enqueue(key, after: .seconds(3)) }
            for key in cluster.tasks(in: [.planning]) { tasks.enqueue(key, after: .seconds(1)) }
            for key in cluster.awaitingAdmission(cluster.pools) { pools.enqueue(key, after: .seconds(1)) }
        }
        cluster.committed.onChange { names in for name in names { requeue(ObjectKey(name: name)) } }
        cluster.prices.onChange { change in if change.changesSpec { requeueAll() } }
        cluster.onDatedPrice { [tasks, pools] in
            requeueAll()
            for key in cluster.tasks(in: [.planning, .awaitingApproval]) { tasks.enqueue(key) }
            for pool in cluster.pools.store.objects { pools.enqueue(pool.key) }
        }
        cluster.namespaces.onChange { change in if change.changesLabels { requeueAll() } }
    }

    /// A task that ends may let the next one of its schedule begin. Agents and policies decide whether tasks can pass.
    func connect(to cache: Informer<ScheduledTask>, _ cluster: ClusterCache) {
        schedules.watch(cache)
        schedules.watch(cluster.agents) { change in
            Self.changesEligibility(change) ? cache.store.objects(in: change.key.namespace).map(\.key) : []
        }
        schedules.watch(cluster.policies) { change in change.changesSpec ? cache.store.objects.map(\.key) : [] }
        schedules.watch(cluster.tasks) { change in
            change.object.owners(of: ScheduledTask.kind).map {
                ObjectKey(namespace: change.key.namespace, name: $0.name)
            }
        }
    }
}

extension Change<GuardPolicy> {
    /// Tells whether the policy may match a namespace, before or after the change.
    fileprivate func namespaceTest(in cluster: ClusterCache) -> (String) -> Bool {
        let versions: [CachedObject<GuardPolicy>] =
            if case .updated(let old, let new) = self { [old, new] } else { [object] }
        let matches: [PolicyMatch] = versions.map { $0.value?.spec.match ?? PolicyMatch() }
        return { name in matches.contains { $0.mayCover(namespace: name, labels: cluster.labels(ofNamespace: name)) } }
    }
}
