import Evidence
import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Records the events and journal entries of leased workloads.
struct LeaseReporter {
    let context: ControllerContext

    /// Call it when the ledger has the step's lease.
    func report(_ step: LeaseStep) {
        let (old, new) = (step.earlier, step.lease)
        if let notice = step.notice { record(new, EventReason.leaseEnding, notice, isWarning: true) }
        guard new.message != nil, new.message != old.message else { return }
        if new.overdueAt != nil {
            record(new, EventReason.leaseBlocked, new.summary, isWarning: true)
        } else if new.endedAt != nil {
            let isTakeover: Bool = new.isForeign == true
            record(
                new, isTakeover ? EventReason.leaseTakenOver : EventReason.leaseEnded, new.summary,
                isWarning: isTakeover)
            addToJournal(new)
        }
    }

    /// For an announced end that does not take place. Pods that are stopping already do not come back.
    func canceled(_ lease: WorkloadLease, because reason: String) -> WorkloadLease {
        guard lease.stoppedAt == nil || (lease.overdueAt != nil && lease.ending.isCreated != true) else { return lease }
        var canceled: WorkloadLease = lease
        canceled.withdrawEnd()
        (canceled.endedAt, canceled.message) = (context.now().withoutFraction, "it keeps running, because \(reason)")
        record(lease, EventReason.drainCanceled, canceled.summary, isWarning: false)
        return canceled
    }

    /// For a lease that outlasts its deleted task.
    func reportOwnEnd(of lease: WorkloadLease, because loss: String) {
        let note: String =
            "its task was deleted, but it runs until its lease ends, because stopping it now \(loss); to stop it earlier, scale or delete it"
        record(lease, EventReason.drainCanceled, note, isWarning: false)
    }

    private func record(_ lease: WorkloadLease, _ reason: String, _ note: String, isWarning: Bool) {
        context.events.record(
            ObservedEvent(
                isWarning ? .warning : .normal, reason: reason, action: "Lease", note: note,
                regarding: ObjectReference(lease.resourceKind, lease.workloadMetadata)))
    }

    private func addToJournal(_ lease: WorkloadLease) {
        guard let journal = context.journal else { return }
        var acts = ObjectActs(lease.resourceKind, lease.workloadMetadata, now: context.now())
        var details: JSONObject = ["takenOver": .bool(lease.isForeign == true)]
        details[lease.grant == nil ? "task" : "grant"] = lease.task?.json
        acts.add(
            ActName.leaseEnded, key: lease.endedAt?.microTime ?? "", message: lease.summary,
            policies: lease.policy.map { [$0] } ?? [], details: details)
        journal.add(acts.entries)
        journal.forget(acts.object.uid)
    }
}

extension WorkloadLease {
    var workloadMetadata: ObjectMeta {
        var metadata = ObjectMeta(name: name, namespace: namespace)
        metadata.uid = uid ?? ""
        return metadata
    }
}
