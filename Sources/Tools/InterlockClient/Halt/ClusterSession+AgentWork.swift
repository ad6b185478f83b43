import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime

extension ClusterSession {
    /// Empty until an agent has added to a workload.
    package func workloadList() async throws -> WorkloadList {
        let ledger: JSONValue? = try await find(SpendLedger.kind, namespace: nil, name: SpendLedger.workloadsName)
        return WorkloadList(try ledger.map { try SpendLedger(json: $0).status } ?? SpendLedgerStatus())
    }

    /// What agents run that a policy may match.
    package func agentWork(matching match: PolicyMatch) async throws -> [AgentWork] {
        // The estimates are marked as such, so a failed read must not stop an emergency.
        async let ledger: SpendLedgerStatus? = try? currentLedger()
        let list: WorkloadList = try await workloadList()
        var currency: String? = list.leases.lazy.compactMap(\.currency).first
        if currency == nil, !list.entries.isEmpty {
            let books = try await unlessForbidden {
                try await client.list(PriceBook.kind, options: ListOptions(limit: 1, dropsManagedFields: true))
            }
            currency = books?.items.first?.string(at: "spec", "currency")
        }
        let labels: [String: [String: String]]? = match.namespaceSelector == nil ? nil : try await namespaceLabels()
        let matched: [AgentWork] = AgentWork.all(in: list, currency: currency).compactMap {
            $0.matched(by: match, namespaceLabels: labels?[$0.lease.namespace])
        }
        var found: [AgentWork] = []
        for (var work, live) in zip(matched, await workloads(of: matched)) where live.map(work.isForeign) != true {
            work.price(live, by: await ledger)
            found.append(work)
        }
        return found.sorted { $0.lease.hourly ?? .zero > $1.lease.hourly ?? .zero }
    }

    /// Nil for each that is gone or cannot be read.
    private func workloads(of all: [AgentWork]) async -> [JSONValue?] {
        let concurrentReads: Int = 16
        return await withTaskGroup(of: (Int, JSONValue?).self) { group in
            var found: [JSONValue?] = all.map { _ in .none }
            for (index, lease) in all.map(\.lease).enumerated() {
                if index >= concurrentReads, let (place, live) = await group.next() { found[place] = live }
                group.addTask {
                    // The controller looks for a takeover again, so a failed read must not stop an emergency.
                    (index, try? await self.find(lease.resourceKind, namespace: lease.namespace, name: lease.name))
                }
            }
            for await (place, live) in group { found[place] = live }
            return found
        }
    }

    /// This month's cluster-wide ledger; nil if that is not counting. Even a list of the ledgers' names makes the API server
    /// decode all of them, which takes too long for an emergency.
    private func currentLedger() async throws -> SpendLedgerStatus? {
        let now: Timestamp = .systemNow()
        let name: String = "\(SpendLedger.clusterName)-\(now.description.prefix("2026-11".count))"
        guard let ledger = try await find(SpendLedger.kind, namespace: nil, name: name).map(SpendLedger.init(json:)),
            ledger.spec.policy == nil, let through = ledger.status.through, now - through < .seconds(600)
        else { return nil }
        return ledger.status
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
        while .now < end {
            let list: WorkloadList = try await workloadList()
            if list.hasBegunEnd(of: work) {
                return work.compactMap { item in list.leases.last { $0.orderKey == item.lease.orderKey } }.filter {
                    $0.isForeign == true || $0.overdueAt != nil
                }
            }
            try await Task.sleep(for: .milliseconds(500))
        }
        return nil
    }
}
