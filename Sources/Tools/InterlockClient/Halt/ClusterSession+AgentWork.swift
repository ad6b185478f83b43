import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// Empty until an agent has added to a workload.
    package func workloadList() async throws -> WorkloadList {
        let ledger: JSONValue? = try await find(SpendLedger.kind, namespace: nil, name: SpendLedger.workloadsName)
        return WorkloadList(try ledger.map { try SpendLedger(json: $0).status } ?? SpendLedgerStatus())
    }

    /// What agents run that a policy may match.
    package func agentWork(matching match: PolicyMatch) async throws -> [AgentWork] {
        let list: WorkloadList = await measured(try await workloadList())
        var currency: String? = list.leases.lazy.compactMap(\.currency).first
        if currency == nil, !list.entries.isEmpty {
            let books = try await unlessForbidden {
                try await client.list(PriceBook.kind, options: ListOptions(limit: 1, dropsManagedFields: true))
            }
            currency = books?.items.first?.string(at: "spec", "currency")
        }
        let labels: [String: [String: String]]? = match.namespaceSelector == nil ? nil : try await namespaceLabels()
        var found: [AgentWork] = []
        for case let work? in AgentWork.all(in: list, currency: currency).map({
            $0.matched(by: match, namespaceLabels: labels?[$0.lease.namespace])
        }) {
            let lease: WorkloadLease = work.lease
            // The controller looks for a takeover again, so a failed read must not stop an emergency.
            let live: JSONValue? = try? await find(lease.resourceKind, namespace: lease.namespace, name: lease.name)
            if live.map(work.isForeign) != true { found.append(work) }
        }
        return found
    }

    /// Replaces the estimates from the admissions with the rates that `status` shows, where the ledger has one for the workload.
    private func measured(_ list: WorkloadList) async -> WorkloadList {
        // The estimates are marked as such, so a failed read must not stop an emergency.
        guard !list.entries.isEmpty, let running = try? await runningCosts() else { return list }
        let rates = Dictionary(running.map { ([$0.namespace, $0.workload], $0.hourly) }, uniquingKeysWith: +)
        var result = WorkloadList(
            list.entries.map { admitted in
                var entry: CountedWorkload = admitted
                entry.hourly = rates[[entry.namespace, "\(entry.kind.rawValue)/\(entry.name)"]] ?? entry.hourly
                return entry
            })
        result.leases = list.leases
        return result
    }

    /// From the cluster-wide ledger that counted last. Each budget and each month has a large ledger too, so only the names are listed.
    private func runningCosts() async throws -> [RunningCost] {
        let options = ListOptions(content: .metadata, dropsManagedFields: true)
        let names: [String] = try await client.listAll(SpendLedger.kind, options: options).objects.map {
            ObjectKey(of: $0).name
        }
        var latest: SpendLedgerStatus?
        for name in names.filter({ $0.hasPrefix("interlock-all-") }).sorted(by: >) {
            guard
                let ledger = try await find(SpendLedger.kind, namespace: nil, name: name).map(SpendLedger.init(json:)),
                ledger.spec.policy == nil, let through = ledger.status.through
            else { continue }
            guard through > latest?.through ?? Timestamp(seconds: 0) else { break }
            latest = ledger.status
        }
        return latest?.running ?? []
    }

    /// Has the controller end workloads during the halt of a policy.
    package func orderEnd(of work: [AgentWork], duringHaltOf name: String) async throws {
        let halted: [GuardPolicy] = try await guardPolicies().filter(\.spec.halt)
        // The role interlock-halter can write only the policy that keeps the halt.
        guard
            let policy = halted.first(where: { HaltPolicy.subject(of: $0) == name })
                ?? halted.first(where: { $0.metadata.name == name })
        else {
            throw ClientError(
                .conflict, "the halt has ended meanwhile, so no workload was ended; run the command again")
        }
        let order: JSONValue = .object([
            InterlockKey.endWorkloads: .string(EndOrder.text(for: work, on: policy.metadata))
        ])
        _ = try await client.mergePatch(
            GuardPolicy.kind, name: policy.metadata.name, patch: ["metadata": ["annotations": order]])
    }

    /// Waits until the controller has taken the first step of each end. From then on, they outlast the halt.
    ///
    /// - Returns: the leases that it does not end now, because they are taken over or overdue; nil after the limit.
    package func confirmEnd(of work: [AgentWork], within limit: Duration) async throws -> [WorkloadLease]? {
        let end: ContinuousClock.Instant = .now + limit
        let ordered = Set(work.map(\.lease.orderKey))
        while .now < end {
            let list: WorkloadList = try await workloadList()
            let isWaiting: Bool = AgentWork.all(in: list, currency: nil).contains {
                $0.canEnd && ordered.contains($0.lease.orderKey)
                    && ($0.lease.isRevoked != true || $0.lease.message == nil)
            }
            guard isWaiting else {
                return work.compactMap { item in list.leases.last { $0.orderKey == item.lease.orderKey } }.filter {
                    $0.isForeign == true || $0.overdueAt != nil
                }
            }
            try await Task.sleep(for: .milliseconds(500))
        }
        return nil
    }
}
