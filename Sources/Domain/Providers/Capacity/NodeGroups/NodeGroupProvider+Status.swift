import InterlockAPI
import JSON
import KubeCore
import Text

extension NodeGroupProvider {
    public func status(of pool: AdmittedPool, observed: CapacityObservation) -> ProviderStatus {
        let wanted = max(0, pool.spec.desiredReplicas)
        let own = ownGroup(of: pool, observed)
        let machines = own?.machines ?? leftNodes(of: pool, observed)
        var status = ProviderStatus(
            isReady: false, reason: "", replicas: wanted,
            readyReplicas: machines.count { $0.isReady && !$0.isDraining },
            nodes: machines, message: "")
        status.areNodesUnknown = own?.source == .unknown
        let progress: ProviderProgress
        do {
            let (group, size) = try plan(for: pool, observed)
            status.isAutoscaled = size.isAutoscaled
            if let mismatch = mismatch(of: group, with: pool.spec) {
                if pool.records(group.object) { status.drift = mismatch.message }
                progress = ProviderProgress(mismatch.reason.rawValue, mismatch.message)
            } else {
                let required = Self.required(of: group, size)
                // Nodes that may be running must not be given up.
                if group.source != .unknown { status.missing = max(0, required - group.staying - group.unseen) }
                progress = self.progress(of: group, size, wanted: wanted, required: required)
            }
        } catch {
            progress = ProviderProgress(error.reason.rawValue, error.message)
        }
        (status.isReady, status.reason) = (progress.isReady, progress.reason)
        status.message = ProviderConditions.bounded(progress.message)
        status.providerMessage = progress.providerMessage
        return status
    }

    /// Unknown machines cost as much as the most that the group allows.
    public func machines(of pool: AdmittedPool, observed: CapacityObservation) -> [PoolMachine] {
        guard let group = ownGroup(of: pool, observed) else { return leftNodes(of: pool, observed) }
        guard group.source == .unknown, group.exists else {
            return group.machines + NamedTarget.machines(0..<group.unseen, ready: 0, of: group.object)
        }
        let most = group.facts.limit ?? min(max(0, pool.spec.desiredReplicas), NodeGroupFacts.largestCount)
        return NamedTarget.machines(0..<most, ready: 0, of: group.object)
    }

    /// The machines of another pool's group do not cost this pool anything.
    private func ownGroup(of pool: AdmittedPool, _ observed: CapacityObservation) -> ObservedGroup? {
        group(of: pool, observed).flatMap { $0.target.owner == nil || $0.target.isOwned(by: pool) ? $0 : nil }
    }

    /// The Nodes that the deleted object of a pool has left behind.
    private func leftNodes(of pool: AdmittedPool, _ observed: CapacityObservation) -> [PoolMachine] {
        observed.target == nil && pool.recordedUID != nil ? ObservedGroup.machines(of: observed.nodes, facts: nil) : []
    }

    /// The nodes that must exist now. An autoscaler makes nodes for pods, so none of its nodes is missing.
    private static func required(of group: ObservedGroup, _ size: NodeGroupSize) -> Int {
        size.isAutoscaled ? 0 : size.limit
    }

    private func progress(
        of group: ObservedGroup, _ size: NodeGroupSize, wanted: Int, required: Int
    ) -> ProviderProgress {
        let title = group.target.title
        let failure = group.failure
        let cause = failure.map { "; \(layout.operatorName) reports: \($0.summary)" } ?? ""
        func progress(_ reason: String, _ message: String, isReady: Bool = false) -> ProviderProgress {
            ProviderProgress(reason, message + cause, isReady: isReady, providerMessage: failure?.summary)
        }
        if size.limit > wanted {
            return progress(
                ConditionReason.providerRefused,
                "\(title) is a system pool, which keeps at least \(NumberText.count(size.limit, "node")); increase spec.floor, or make it a user pool"
            )
        }
        if group.staying > size.limit {
            return progress(
                ConditionReason.draining,
                "\(title) has \(NumberText.count(group.staying, "node")), but the pool allows \(size.limit)")
        }
        let count = Self.count(of: group, size, wanted: wanted)
        let reason = failure?.progressReason ?? ConditionReason.provisioning
        // Enough ready Nodes show that a fixed size is in force, also while the operator upgrades them.
        let isInForce = group.isSettled || !size.isAutoscaled && group.source == .nodes && group.ready >= required
        guard size.isSet, group.isObserved, isInForce else {
            let waiting = failure == nil ? "; \(layout.operatorName) has not applied the size of \(title) yet" : ""
            return progress(reason, count + waiting)
        }
        return group.ready >= required ? progress(ConditionReason.ready, count, isReady: true) : progress(reason, count)
    }

    private static func count(of group: ObservedGroup, _ size: NodeGroupSize, wanted: Int) -> String {
        let most = size.isAutoscaled ? "at most " : ""
        let zones = group.facts.zones.count
        let rounding = size.limit < wanted ? " (\(wanted) are admitted, but \(zones) zones must have equal sizes)" : ""
        let ready = "\(group.ready) of \(most)\(NumberText.count(size.limit, "node is", plural: "nodes are")) ready"
        switch group.source {
        case .nodes: return ready + rounding
        case .object:
            return "\(ready)\(rounding), as \(group.layout.operatorName) reports; no Node of this cluster is among them"
        case .unknown:
            let advice =
                group.facts.cluster == nil && group.exists
                ? "; if they join this cluster, annotate it with \(NodeGroupKey.cluster)=this" : ""
            return
                "\(most)\(NumberText.count(size.limit, "node"))\(rounding); the actual size of \(group.target.title) is unknown"
                + advice
        }
    }
}
