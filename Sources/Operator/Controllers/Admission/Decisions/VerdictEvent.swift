import Gate
import InterlockAPI
import KubeCore

/// One verdict, for all places that list verdicts: the record of its namespace, and the statuses of its policies.
struct VerdictEvent: Sendable {
    /// A direct write as the statistics count it.
    struct Write: Sendable {
        var entry: StoppedWrite
        var action: String
        /// Nil if no policy counts it.
        var policy: String?
    }

    /// Empty if the request belongs to no namespace, and so to no record.
    var namespace: String
    /// Nil if the record has this verdict already, or does not count it.
    var group: VerdictGroup?
    var denials: [(policy: String, denial: PolicyDenial)] = []
    var write: Write?
    /// For a direct write that passed.
    var passed: RecordedWrite?
}

extension AdmissionService {
    /// Queues the verdict in memory. It sends no request, so no answer waits for it.
    func publish(_ event: VerdictEvent) {
        if !event.denials.isEmpty { denials.add(event.denials) }
        if let write = event.write, let policy = write.policy {
            writes.add(write.entry, action: write.action, to: policy)
        }
        guard let queue = context.verdicts, !event.namespace.isEmpty else { return }
        if let group = event.group {
            let counts: [WriteCount] = event.write.map { WriteStatistics(of: $0.entry, action: $0.action).counts } ?? []
            queue.add(group, counts: counts, in: event.namespace)
        }
        if let passed = event.passed { queue.add(passed, in: event.namespace) }
    }
}
