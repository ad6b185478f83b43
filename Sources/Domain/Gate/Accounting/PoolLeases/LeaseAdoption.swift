import InterlockAPI
import JSON
import KubeCore

/// Decides whether a pool adopts the lease of an admitted task, without evaluating policies again.
///
/// Everything is read from the task's status, which only the controller can write. The admission must be for this
/// pool's current base and for the task's current spec, and the step must be in progress. The lease may change only the
/// size, must not have expired, and must not follow a scale-down.
public enum LeaseAdoption {
    /// The schema's limit.
    public static let maximumLeases = 64

    /// - Parameter task: from the API server, not from a cache.
    public static func activeLease(for pool: GPUNodePool, by task: AgentTask, at now: Timestamp) -> ActiveLease? {
        guard task.metadata.namespace == pool.metadata.namespace, !task.metadata.uid.isEmpty,
            !task.metadata.isBeingDeleted, !pool.metadata.isBeingDeleted,
            task.status.phase == .applying, task.status.observedGeneration == task.metadata.generation,
            let length = task.spec.lease, let admission = task.status.admission, let from = admission.at,
            let target = admission.targets.first(where: {
                $0.kind == .gpuNodePool && $0.name == pool.metadata.name && $0.operation == .apply
            }),
            target.uid == pool.metadata.uid, hasBegun(target, task.status.steps)
        else { return nil }
        guard let replicas = replicas(of: target, over: pool.status) else { return nil }
        let term = LeaseTerm(from: from, lasting: length)
        var activeLease = ActiveLease()
        activeLease.task = "\(task.metadata.namespace)/\(task.metadata.name)"
        activeLease.taskUID = task.metadata.uid
        activeLease.change = target.change
        activeLease.agent = task.spec.agent
        activeLease.digest = admission.digest
        activeLease.replicas = replicas
        activeLease.over = target.over.map { min(max(0, $0), replicas) }
        activeLease.from = term.from
        activeLease.until = term.until
        if task.status.verdict?.decision != .requireApproval {
            activeLease.since = pool.status.leasedSince(by: task.spec.agent, task: task.metadata.uid, at: from)
        }
        let others = pool.status.activeLeases.filter { $0.taskUID != activeLease.taskUID }
        guard !term.hasEnded(at: now), !isTaken(activeLease, pool.status), others.count < maximumLeases,
            !pool.status.scaleDowns.contains(where: { $0.binds(activeLease) })
        else { return nil }
        return activeLease
    }

    /// Whether the pool has adopted the lease of this admission.
    public static func isTaken(
        byTask uid: String, _ admission: TaskAdmission, _ status: GPUNodePoolStatus
    ) -> Bool {
        status.activeLeases.contains { $0.taskUID == uid && $0.digest == admission.digest && $0.from == admission.at }
    }

    private static func isTaken(_ activeLease: ActiveLease, _ status: GPUNodePoolStatus) -> Bool {
        status.activeLeases.contains {
            $0.taskUID == activeLease.taskUID && $0.digest == activeLease.digest && $0.from == activeLease.from
        }
    }

    private static func hasBegun(_ target: AdmittedTarget, _ steps: [StepStatus]) -> Bool {
        guard let step = steps.first(where: { $0.name == target.change }) else { return false }
        return step.phase == .applying || step.phase == .waiting
    }

    /// The admitted nodes; nil if the admission is for another base, or changes more than nodes.
    private static func replicas(of target: AdmittedTarget, over status: GPUNodePoolStatus) -> Int? {
        guard let base = status.admittedBase, target.before == ContentDigest.sha256(base.json),
            let content = target.spec, ContentDigest.sha256(.object(content)) == target.after
        else { return nil }
        do throws(DecodingFailure) {
            let spec = try GPUNodePoolSpec(json: .object(content))
            var expected = base
            expected.replicas = spec.replicas
            guard spec == expected else { return nil }
            return spec.replicas
        } catch {
            return nil
        }
    }
}

extension ActiveLease {
    /// Whether the lease ends because of its task: the task was replaced, is being deleted, has failed, or was admitted
    /// again without this pool. A renewal that is pending or denied does not end the lease.
    ///
    /// - Parameter task: with the name that the lease has.
    public func isOver(by task: AgentTask, on pool: String) -> Bool {
        guard task.metadata.uid == taskUID, !task.metadata.isBeingDeleted else { return true }
        if task.status.phase == .failed || task.status.phase == .rolledBack { return true }
        if task.status.phase == .succeeded, task.status.endsLeaseItself { return true }
        guard let admission = task.status.admission else { return false }
        return !admission.targets.contains { $0.kind == .gpuNodePool && $0.name == pool }
    }
}

extension AgentTaskStatus {
    /// Whether the lease ends with the task, because it added the nodes for the task's Jobs.
    public var endsLeaseItself: Bool { admission?.targets.contains { $0.operation == .run } ?? false }
}

extension GPUNodePoolStatus {
    /// Since when an agent or a task has leased the pool without a break and without an approval; nil if it has no lease now.
    package func leasedSince(by agent: String, task uid: String, at now: Timestamp) -> Timestamp? {
        let running = activeLeases.filter { ($0.agent == agent || $0.taskUID == uid) && $0.isRunning(at: now) }
        // The newest lease carries the start time of all leases that it extends. Approving it resets that time.
        return running.max { $0.from ?? now < $1.from ?? now }.flatMap { $0.since ?? $0.from }
    }
}
