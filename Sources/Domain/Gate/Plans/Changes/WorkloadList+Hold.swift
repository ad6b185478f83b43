import InterlockAPI
import KubeCore

extension WorkloadList {
    /// What one admission has added to the list.
    package struct Hold: Sendable {
        package struct Entry: Sendable {
            let before: CountedWorkload?
            let held: CountedWorkload
            /// Those whose size or agent has changed with the shares of the entry.
            var leases: [(before: WorkloadLease, held: WorkloadLease)] = []
        }

        var operations: [History.Step] = []
        var increases: [History.Step] = []
        var entries: [Entry] = []

        package init() {}

        package var isEmpty: Bool { operations.isEmpty && increases.isEmpty && entries.isEmpty }
        package var addsWorkload: Bool { entries.contains { $0.before == nil } }
    }

    /// Takes back what the admission of a write added, because the API server did not store the write.
    package mutating func release(_ hold: Hold, at now: Timestamp) {
        operations.history.release(hold.operations)
        increases.history.release(hold.increases)
        for change in hold.entries.reversed() {
            let held: CountedWorkload = change.held
            // An entry that a later write has replaced is that write's.
            let current: CountedWorkload? = entries.first {
                $0.endedAt == nil && $0.title == held.title && $0.reservedUntil == held.reservedUntil
                    && $0.unapproved == held.unapproved && $0.gpus == held.gpus
            }
            guard let current else { continue }
            replace(current, by: change.before, at: now.withoutFraction, keepingPayer: false)
            for (before, held) in change.leases { restore(before, inPlaceOf: held) }
        }
    }

    /// Keeps the state that the lease has reached meanwhile.
    private mutating func restore(_ before: WorkloadLease, inPlaceOf held: WorkloadLease) {
        guard
            let index = leases.firstIndex(where: {
                $0.endedAt == nil && $0.agent == held.agent && $0.policy == held.policy && $0.orderKey == held.orderKey
                    && $0.ending.patch == held.ending.patch
            })
        else { return }
        leases[index].ending.patch = before.ending.patch
        (leases[index].agent, leases[index].user) = (before.agent, before.user)
        (leases[index].task, leases[index].endsWithTask) = (before.task, before.endsWithTask)
    }
}
