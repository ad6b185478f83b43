import InterlockAPI
import KubeCore
import KubeRuntime
import Summaries

extension Escalations {
    /// Checks objects when they change.
    func watch(_ cluster: ClusterCache) {
        cluster.tasks.onChange { self.check($0, .task($0.key)) }
        cluster.pools.onChange { self.check($0, .pool($0.key)) }
        cluster.agents.onChange { self.check($0, .agent($0.key)) }
        cluster.ledgers.onChange { if $0.changesAlerts { self.check($0, .ledger($0.key)) } }
        cluster.onWorkloadLedgerChange(of: { $0.leases }, in: { $0.namespace }) { [self] _ in
            let subject: EscalationSubject = .ledger(ObjectKey(name: SpendLedger.workloadsName))
            if source.hasReceivers(), let uid = source.uid(subject) { check(subject, uid: uid) }
        }
        // A changed policy may match other objects, or have another receiver.
        cluster.policies.onChange { if $0.changesSpec { self.checkAll() } }
    }

    /// Checks the subjects of items that have become stuck, or no longer are.
    func check(stuck items: Set<StuckItem>) {
        guard source.hasReceivers() else { return }
        for subject in items.compactMap(\.escalationSubject) {
            if let uid = source.uid(subject) { check(subject, uid: uid) }
        }
    }

    private func check<Object>(_ change: Change<Object>, _ subject: EscalationSubject) {
        guard source.hasReceivers() else { return }
        if case .updated(let old, _) = change, old.uid != change.object.uid { check(subject, uid: old.uid) }
        check(subject, uid: change.object.uid)
    }
}
