import Gate
import InterlockAPI
import KubeCore

extension Ledgers {
    /// Records in each target of a lease how many nodes its pool has without the lease. Those nodes never belong to the
    /// lease, even if the base changes later. Call this under the admission lock. See
    /// `docs/contributing/decisions/0023`.
    ///
    /// Throws if an admitted change is about to replace the pool's nodes, because the lease was not planned for the new
    /// ones.
    func targets(
        _ targets: [AdmittedTarget], leasedBy input: GateInput
    ) throws -> [AdmittedTarget] {
        let request: ChangeRequest = input.asked
        guard request.lease != nil else { return targets }
        let commitments = input.snapshot.withoutWorkloads.commitments
        return try targets.map { target in
            guard target.kind == .gpuNodePool,
                let pool = commitments[ObjectKey(namespace: request.namespace, name: target.name)]
            else { return target }
            if let rebuild = pool.rebuild {
                throw ControllerError.blocked(
                    "waiting until \(rebuild.holder) has replaced the nodes of GPUNodePool \(target.name)")
            }
            var target = target
            target.over = pool.nodesBeneathLeases
            return target
        }
    }
}

extension Commitments.Claim {
    fileprivate var holder: String { task.map { "task \($0)" } ?? "an admitted edit" }
}
