import InterlockAPI
import JSON
import KubeCore

/// A workload that an agent has started or enlarged, as a halt lists it.
package struct AgentWork: Sendable, Hashable {
    /// For a workload without a lease, the one that would end it.
    package private(set) var lease: WorkloadLease
    package let isLeased: Bool
    package private(set) var canEnd: Bool
    /// Whether it is unknown if the halted policy is about it.
    package private(set) var isDoubtful: Bool = false
    /// Whether it is only the replicas of some agents, in a workload to which others have added too.
    package private(set) var isPart: Bool = false
    private let entry: CountedWorkload?
    /// The agents that a halt is about; nil for all.
    private var halted: [String?]?

    /// Empty unless several agents have added to the workload.
    package var shares: [AgentShare] { entry?.id == lease.id ? entry?.shares ?? [] : [] }

    package var hasLargerPods: Bool { entry?.hasLargerPods == true }

    /// How an `EndOrder` names it. An order lasts as long as its halt, during which other agents can add to the workload.
    fileprivate var orderKeys: [String] {
        (halted ?? (shares.isEmpty ? [lease.agent] : shares.map(\.agent))).map(lease.orderKey(for:))
    }

    /// Everything with a lease, and everything else to which an agent has added GPUs. The dearest is first.
    package static func all(in list: WorkloadList, currency: String?) -> [AgentWork] {
        var found: [String: AgentWork] = [:]
        let entries: [CountedWorkload] = list.entries.filter {
            $0.endedAt == nil && $0.agent != nil && $0.isReleased != true
        }
        let running: [WorkloadLease] = list.leases.filter { $0.endedAt == nil }
        for var lease in running {
            lease.currency = lease.currency ?? currency
            let entry: CountedWorkload? = entries.first(where: lease.isOn)
            if let entry, entry.id == lease.id, !lease.takesAllBack(of: entry) {
                // The entry no longer has the share that is being ended.
                guard lease.isRevoked == true else { continue }
                found[lease.orderKey(for: lease.agent)] = AgentWork(lease)
                continue
            }
            found[lease.orderKey] = AgentWork(lease: lease, isLeased: true, canEnd: true, entry: entry)
        }
        for entry in entries where !running.contains(where: { $0.isOn(entry) && $0.takesAllBack(of: entry) }) {
            let work = AgentWork(entry, currency: currency)
            found[work.lease.orderKey] = work
        }
        return found.values.sorted {
            ($1.lease.hourly ?? .zero, $0.lease.namespace, $0.lease.title) < (
                $0.lease.hourly ?? .zero, $1.lease.namespace, $1.lease.title
            )
        }
    }

    /// Whether somebody has replaced the workload or taken it over. The controller reads one without a lease only to end it.
    package func isForeign(_ live: JSONValue) -> Bool {
        // Beside an autoscaler, a raise is no takeover, and only the controller finds that out.
        lease.uid ?? live.objectUID != live.objectUID || lease.hasOwner(live)
            || ![nil, .raised].contains(lease.ending.takeover(of: live))
    }

    /// Sets the cost of what its end would stop. A lease has that from the controller.
    ///
    /// - Parameter live: nil if the user may not read the workload, which then counts with its admitted size.
    package mutating func price(_ live: JSONValue?, by ledger: SpendLedgerStatus?) {
        if !isLeased { lease.hourly = entry?.hourlyOfEnding(live, ledger) }
    }

    /// What a policy matches of it; nil if that is nothing. A doubt must not end anything.
    package func matched(by match: PolicyMatch, namespaceLabels: [String: String]?) -> AgentWork? {
        func isMatched(_ agent: String?, _ user: String?) -> Bool? {
            self.isMatched(by: match, agent: agent, user: user, namespaceLabels: namespaceLabels)
        }
        let answers: [Bool?] =
            shares.isEmpty ? [isMatched(lease.agent, lease.user)] : shares.map { isMatched($0.agent, $0.user) }
        if answers.contains(true) { return part { isMatched($0.agent, $0.user) == true } }
        var work: AgentWork = self
        (work.isDoubtful, work.canEnd) = (true, false)
        return answers.contains(nil) ? work : nil
    }

    /// Nil if that is unknown, because groups and risk classes are not recorded.
    private func isMatched(by whole: PolicyMatch, agent: String?, user: String?, namespaceLabels: [String: String]?)
        -> Bool?
    {
        var match: PolicyMatch = whole
        match.agents?.riskClasses = []
        if agent == nil { match.agents = nil }
        if entry == nil { match.objectSelector = nil }
        let request = ChangeRequest(
            uid: "", namespace: lease.namespace, namespaceLabels: namespaceLabels, requester: user,
            agent: RequestingAgent(name: agent ?? "", riskClass: .autonomous, isEnabled: true), changes: [])
        let answer: MatchAnswer = match.answer(for: request)
        guard answer != .no,
            match.covers(
                lease.kind, labels: entry?.labels ?? [:], namespace: lease.namespace, namespaceLabels: namespaceLabels)
        else { return false }
        return answer == .surely && match == whole ? true : nil
    }

    /// What an order names of it; nil if that is nothing.
    fileprivate func named(in ordered: Set<String>) -> AgentWork? {
        if shares.isEmpty { return ordered.contains(lease.orderKey(for: lease.agent)) ? self : nil }
        return part { ordered.contains(lease.orderKey(for: $0.agent)) }
    }

    private func part(where isEnded: (AgentShare) -> Bool) -> AgentWork? {
        guard !shares.isEmpty else { return self }
        guard let part = entry?.part(where: isEnded) else { return nil }
        var work: AgentWork = part == entry ? self : AgentWork(part, currency: lease.currency)
        (work.isPart, work.halted) = (part != entry, shares.filter(isEnded).map(\.agent))
        // The estimate is that of the whole workload, so only `price` knows the cost of a part.
        if work.isPart { work.lease.hourly = nil }
        return work
    }
}

extension AgentWork {
    package init(_ lease: WorkloadLease) { self.init(lease: lease, isLeased: true, canEnd: true, entry: nil) }

    private init(_ entry: CountedWorkload, currency: String?) {
        var lease = WorkloadLease(entry)
        (lease.hourly, lease.currency) = (entry.hourly > .zero ? entry.hourly : nil, currency)
        self.init(lease: lease, isLeased: false, canEnd: entry.ending != nil, entry: entry)
    }
}

/// A person's order to end workloads, as an annotation of a halted policy. It names each workload that the person saw, and the
/// generation of the policy, so that it does not apply to a later halt.
package enum EndOrder {
    package static func text(for work: [AgentWork], on policy: ObjectMeta) -> String {
        ([binding(to: policy)] + work.flatMap(\.orderKeys)).joined(separator: " ")
    }

    package static func workloads(endedBy policy: GuardPolicy) -> [String] {
        let words: [String] =
            policy.metadata.annotations[InterlockKey.endWorkloads]?.split(separator: " ").map(String.init) ?? []
        return policy.spec.halt && words.first == binding(to: policy.metadata) ? Array(words.dropFirst()) : []
    }

    private static func binding(to policy: ObjectMeta) -> String { "\(policy.uid)/\(policy.generation)" }
}

extension WorkloadList {
    /// Whether the controller has taken the first step of each ordered end.
    package func hasBegunEnd(of work: [AgentWork]) -> Bool {
        let keys: Set<String> = Set(work.map(\.lease.orderKey))
        return unrevoked(Set(work.flatMap(\.orderKeys))).isEmpty
            && !leases.contains {
                $0.isRevoked == true && $0.endedAt == nil && $0.message == nil && keys.contains($0.orderKey)
            }
    }

    private func unrevoked(_ ordered: Set<String>) -> [AgentWork] {
        AgentWork.all(in: self, currency: nil).filter { $0.lease.isRevoked != true }.compactMap {
            $0.named(in: ordered)
        }
        .filter(\.canEnd)
    }

    /// Makes the ordered ends of one namespace due, without a notice.
    package mutating func revoke(_ ordered: Set<String>, in namespace: String, at now: Timestamp) {
        var local = WorkloadList(entries.filter { $0.namespace == namespace })
        local.leases = leases.filter { $0.namespace == namespace }
        for work in local.unrevoked(ordered) {
            var lease: WorkloadLease = work.lease
            (lease.isRevoked, lease.policy, lease.stops, lease.overdueAt, lease.message) = (true, nil, nil, nil, nil)
            (lease.from, lease.until) = (lease.from ?? now, lease.until ?? now)
            (lease.dueAt, lease.cause) = (lease.dueAt ?? now, "a person has ended it during a halt")
            if work.isPart, let index = entries.firstIndex(where: { $0.endedAt == nil && lease.isOn($0) }) {
                entries[index].remove(of: work.shares.map(\.agent), beside: &leases)
                entries[index].handOver(&leases)
                leases.append(lease)
                continue
            }
            let others: [WorkloadLease] = leases.filter { $0.endedAt == nil && $0.orderKey == lease.orderKey }
            if let granted = others.first(where: { $0.grant != nil }) {
                (lease.grant, lease.task) = (granted.grant, granted.task)
            }
            leases = leases.filter { !others.contains($0) } + [lease]
            forgetEnding(of: lease)
        }
    }
}

extension WorkloadLease {
    /// Identifies the workload.
    package var orderKey: String { "\(namespace)/\(kind.rawValue)/\(name)" }

    fileprivate func orderKey(for agent: String?) -> String { "\(orderKey)/\(agent ?? "")" }
}
