import Findings
import InterlockAPI

extension GateInput {
    /// Why the grant of the request does not cover it, so that the policies alone judge it; nil if it does.
    package var reasonAgainstGrant: String? { changes.lazy.compactMap(\.outsideOfGrant).first }

    /// What the workload of the request needs under a grant; nil if that has no limit.
    package var leasedSize: LeasedSize? { changes.first.flatMap { LeasedSize(of: $0, context.policies.workloadKinds) } }

    /// Why the request's grant denies it. An approval cannot help, because the grant is all that was agreed.
    var grantFindings: [Finding] {
        guard let grant = request.grant else { return workloads.grant?.findings ?? [] }
        if let reason = reasonAgainstGrant { return [.grantNotApplicable(cause: reason)] }
        let (status, kinds) = (grant.status, context.policies.workloadKinds)
        return changes.filter { $0.change.state.isGranted && $0.change.state.lease != nil }.flatMap {
            change -> [Finding] in
            guard let size = LeasedSize(of: change, kinds) else { return [] }
            let running: [WorkloadLease] = context.commitments.leases.filter {
                $0.grant == status.id && $0.endedAt == nil
            }
            let own: LeasedSize =
                running.first { $0.isAbout(change.change, in: request.namespace) }?.size ?? LeasedSize()
            let isSpent: Bool = status.isSpent(at: context.now) || status.left(at: context.now) == .zero
            if size.gpus > own.gpus, isSpent, let budget = status.terms.budget, status.terms.gpus > 0 {
                return [
                    .grantSpent(grant: grant.task, limit: budget, currency: status.currency ?? "", until: status.until)
                ]
            }
            let cpus: Int = status.terms.mostCPUs
            let ceilings: [(String, KeyPath<LeasedSize, Int>, limit: Int, unit: Int)] = [
                ("GPUs", \.gpus, status.terms.gpus, 1), ("CPUs", \.milliCPUs, cpus, 1_000),
                ("GiB of memory", \.memoryMiB, cpus * Grant.memoryGiBPerCPU, 1_024),
                ("pods", \.pods, Grant.maximumPods, 1),
            ]
            return ceilings.compactMap { name, amount, limit, unit in
                let added: Int = size[keyPath: amount] - own[keyPath: amount]
                let sum: Int = running.reduce(added) { $0 + ($1.size?[keyPath: amount] ?? 0) }
                guard added > 0, sum > limit * unit else { return nil }
                return .grantCeilingExceeded(
                    grant: grant.task, resource: name, found: (sum + unit - 1) / unit, limit: limit)
            }
        }
    }
}

extension LeasedSize {
    func atLeast(_ other: LeasedSize?) -> LeasedSize {
        var size = self
        for amount in [\LeasedSize.gpus, \.milliCPUs, \.memoryMiB, \.pods] {
            size[keyPath: amount] = max(self[keyPath: amount], other?[keyPath: amount] ?? 0)
        }
        return size
    }
}
