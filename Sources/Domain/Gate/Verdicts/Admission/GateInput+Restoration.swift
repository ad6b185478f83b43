import Findings
import InterlockAPI
import JSON

/// A task's rollback needs no approval, so it must not bring back pods that only a grant or a lease had allowed.
extension GateInput {
    /// Why a rollback cannot start the earlier pods of a workload; nil if it can.
    var objectionToRestoring: WriteObjection? {
        let lease: WorkloadLease? = context.commitments.leases.last { lease in
            lease.policy == nil && lease.isForeign != true && changes.contains { raises(lease, by: $0) }
        }
        if let lease, lease.stoppedAt != nil || lease.isStopping {
            return .refused("its \(lease.grant == nil ? "lease" : "grant") has ended, so nothing would end its pods")
        }
        guard changes.contains(where: { $0.workload?.startsGPUs == true || $0.grantFit?.surge != nil }) else {
            return nil
        }
        guard let grant = request.grant else {
            let wasGranted: Bool = asked.grantChoice != .noGrant || (lease?.grant != nil && lease?.endedAt == nil)
            return wasGranted ? .refused("its grant no longer covers the earlier GPUs") : nil
        }
        if let finding = findings(onRoomIn: grant).first {
            return .held(BuiltInRules.approval(because: finding).0.message)
        }
        return unacceptedByGrant.map { .held("grant \(grant.task) does not cover \($0)") }
    }

    private func raises(_ lease: WorkloadLease, by decoded: DecodedChange) -> Bool {
        lease.hasTarget(of: decoded.change, in: request.namespace)
            && (decoded.workload?.startsGPUs == true || lease.ending.isRaised(by: decoded.change))
    }

    /// The size that a workload has without its lease, if a change takes back all that the lease added, and so ends it.
    package func sizeWithoutLease(endedBy name: String) -> Int? {
        guard let change = request.changes.first(where: { $0.name == name }), change.after != nil else { return nil }
        return context.commitments.leases.first {
            $0.policy == nil && $0.ending.isCreated != true && $0.isAbout(change, in: request.namespace)
                && $0.ending.remainder(for: change.before) != nil && $0.ending.remainder(for: change.after) == nil
        }.map { Int(clamping: $0.ending.patch.compactMap(\.value.integerValue).max() ?? 0) }
    }
}

extension WorkloadLease {
    /// Whether a change can add to what this running lease takes back. Under a grant, larger pods do too.
    package func mayGrow(by change: TargetChange, in namespace: String) -> Bool {
        isAbout(change, in: namespace) && (grant != nil || ending.isRaised(by: change))
    }
}
