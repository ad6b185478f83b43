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
    /// Nil if they are unknown.
    private let labels: [String: String]?
    /// Whether several agents have added to it. Their shares are not recorded.
    package private(set) var isShared: Bool = false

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
            found[lease.orderKey] = AgentWork(
                lease: lease, isLeased: true, canEnd: true, labels: entry?.labels, isShared: entry?.isShared == true)
        }
        for entry in entries where !running.contains(where: { $0.isOn(entry) && $0.takesAllBack(of: entry) }) {
            var lease = WorkloadLease(entry)
            (lease.hourly, lease.currency) = (entry.hourly > .zero ? entry.hourly : nil, currency)
            found[lease.orderKey] = AgentWork(
                lease: lease, isLeased: false, canEnd: entry.ending != nil, labels: entry.labels,
                isShared: entry.isShared)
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

    /// Nil if a policy does not match it. Groups and risk classes are not recorded, and a doubt must not end anything.
    package func matched(by whole: PolicyMatch, namespaceLabels: [String: String]?) -> AgentWork? {
        var match: PolicyMatch = whole
        match.agents?.riskClasses = []
        if lease.agent == nil || isShared { match.agents = nil }
        if labels == nil { match.objectSelector = nil }
        let request = ChangeRequest(
            uid: "", namespace: lease.namespace, namespaceLabels: namespaceLabels,
            requester: isShared ? nil : lease.user,
            agent: RequestingAgent(name: lease.agent ?? "", riskClass: .autonomous, isEnabled: true), changes: [])
        let answer: MatchAnswer = match.answer(for: request)
        guard answer != .no,
            match.covers(
                lease.kind, labels: labels ?? [:], namespace: lease.namespace, namespaceLabels: namespaceLabels)
        else { return nil }
        var work: AgentWork = self
        work.isDoubtful = answer != .surely || match != whole
        work.canEnd = canEnd && !work.isDoubtful
        return work
    }
}

extension AgentWork {
    package init(_ lease: WorkloadLease) { self.init(lease: lease, isLeased: true, canEnd: true, labels: nil) }
}

/// A person's order to end workloads, as an annotation of a halted policy. It names each workload that the person saw, and the
/// generation of the policy, so that it does not apply to a later halt.
package enum EndOrder {
    package static func text(for work: [AgentWork], on policy: ObjectMeta) -> String {
        ([binding(to: policy)] + work.map(\.lease.orderKey)).joined(separator: " ")
    }

    package static func workloads(endedBy policy: GuardPolicy) -> [String] {
        let words: [String] =
            policy.metadata.annotations[InterlockKey.endWorkloads]?.split(separator: " ").map(String.init) ?? []
        return policy.spec.halt && words.first == binding(to: policy.metadata) ? Array(words.dropFirst()) : []
    }

    private static func binding(to policy: ObjectMeta) -> String { "\(policy.uid)/\(policy.generation)" }
}

extension WorkloadList {
    /// Makes the ordered ends of one namespace due, without a notice.
    package mutating func revoke(_ ordered: Set<String>, in namespace: String, at now: Timestamp) {
        for work in AgentWork.all(in: self, currency: nil)
        where work.canEnd && work.lease.namespace == namespace && ordered.contains(work.lease.orderKey)
            && work.lease.isRevoked != true
        {
            var lease: WorkloadLease = work.lease
            (lease.isRevoked, lease.policy, lease.stops, lease.overdueAt, lease.message) = (true, nil, nil, nil, nil)
            (lease.from, lease.until) = (lease.from ?? now, lease.until ?? now)
            (lease.dueAt, lease.cause) = (lease.dueAt ?? now, "a person has ended it during a halt")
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
    /// How an `EndOrder` names the workload.
    package var orderKey: String { "\(namespace)/\(kind.rawValue)/\(name)" }
}
