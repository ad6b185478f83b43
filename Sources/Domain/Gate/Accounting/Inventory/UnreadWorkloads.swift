import InterlockAPI
import KubeCore

/// What the objects of a watched kind contribute to prices and totals.
package enum WorkloadRole: Sendable, Hashable {
    case pods, nodes, nodePools, queues, autoscalers, priorityClasses
    /// Their definitions estimate the pods that are still to come.
    case workloads
    /// They only link pods to their top owners.
    case owners
}

/// Objects of one kind that may exist, and that an inventory lacks or has in an outdated state.
package struct UnreadWorkloads: Sendable, Hashable {
    package let kind: TargetKind
    let role: WorkloadRole
    /// Empty for all namespaces.
    let namespace: String
    let reason: String
    /// Whether pods that these objects own cannot be traced to their workloads without them.
    package var linksPods: Bool = true
    /// Whether a list is under way that has not failed.
    package var isBeingListed: Bool = false
    package var isForbidden: Bool = false
    /// Nil if nothing has tried to read them yet.
    package var since: Timestamp?

    package init(_ kind: TargetKind, as role: WorkloadRole, in namespace: String = "", because reason: String) {
        self.kind = kind
        self.role = role
        self.namespace = namespace
        self.reason = reason
    }

    package var message: String {
        "objects of kind \(kind.rawValue)\(namespace.isEmpty ? "" : " in namespace \(namespace)"): \(reason)"
    }

    package func hasLasted(_ time: Duration, at now: Timestamp) -> Bool { since.map { now - $0 >= time } ?? false }

    func covers(_ other: String) -> Bool { namespace.isEmpty || namespace == other }
}

/// Which unread objects each question depends on. A question that depends on none is answered as usual.
extension GateContext {
    /// For what the pods of some namespaces have cost, and who pays for them.
    func unread(forPodsIn isWanted: (String) -> Bool) -> [UnreadWorkloads] {
        commitments.existing.unread.filter { hidesPods($0, in: isWanted) }
    }

    /// For the size and the price of one workload.
    func unread(forWorkloadOf kind: TargetKind, in namespace: String) -> [UnreadWorkloads] {
        commitments.existing.unread.filter { unread in
            guard unread.covers(namespace) else { return false }
            return switch unread.role {
            case .pods, .nodes, .nodePools: true
            case .queues, .priorityClasses: false
            case .autoscalers: policies.workloadKinds[kind]?.hasReplicas == true
            case .workloads, .owners: unread.kind == kind || hidesPods(unread) { $0 == namespace }
            }
        }
    }

    /// For the total of a policy in some namespaces. Unread objects can belong to any agent or task.
    func unread(forTotalOf policy: CompiledPolicy, in isWanted: (String) -> Bool) -> [UnreadWorkloads] {
        let kinds: WorkloadKinds = policies.workloadKinds
        return commitments.existing.unread.filter { unread in
            guard policy.countsPods(kinds), unread.namespace.isEmpty || isWanted(unread.namespace) else { return false }
            return switch unread.role {
            case .pods, .nodes, .owners: hidesPods(unread, in: isWanted)
            case .priorityClasses: false
            case .nodePools: hasSection { isWanted($0.namespace) }
            case .queues: hasSection { isWanted($0.namespace) && $0.workloads.hasQueuedWork }
            case .workloads: policy.matches(unread.kind) || hidesPods(unread, in: isWanted)
            case .autoscalers:
                policy.matches(unread.kind) || policy.namedKinds.contains { kinds[$0]?.hasReplicas == true }
            }
        }
    }

    private func hidesPods(_ unread: UnreadWorkloads, in isWanted: (String) -> Bool) -> Bool {
        switch unread.role {
        case .pods: unread.namespace.isEmpty || isWanted(unread.namespace)
        case .nodes: hasSection { isWanted($0.namespace) }
        case .nodePools, .queues, .autoscalers, .priorityClasses: false
        case .workloads, .owners:
            unread.linksPods
                && hasSection { section in
                    unread.covers(section.namespace) && isWanted(section.namespace)
                        && section.workloads.owners.contains { $0.kind == unread.kind }
                }
        }
    }

    private func hasSection(where isMeant: (WorkloadInventory.Section) -> Bool) -> Bool {
        commitments.existing.sections.contains(where: isMeant)
    }
}
