import Findings
import InterlockAPI
import KubeCore

extension GateInput {
    /// The first grant that has no room for the replacements of the pods that the request deletes outside of it, as a task does,
    /// or that a reloader restarts because of it.
    var surgeBeyondGrant: Finding? {
        let deletions: [DecodedChange] = changes.filter {
            !$0.change.state.isGranted && $0.change.isReplacedWhileStopping
        }
        guard !deletions.isEmpty || !workloads.reloaded.isEmpty else { return nil }
        for (key, status) in context.commitments.runningGrants.sorted(by: { $0.key.name < $1.key.name })
        where key.namespace == request.namespace && status.user == request.requester {
            let replaced: Int = deletions.filter { context.isPodOfGrant($0.change.target, in: key.namespace, status) }
                .map(\.replacedGPUs).reduce(0, +)
            let added: Int = replaced + reloadedGPUs(under: status)
            var room = GrantRoom(of: status, for: request, context)
            for change in changes where request.grant?.task == key.name {
                _ = room.add(change, context.policies.workloadKinds)
            }
            let found: Int = room.used.gpus + added
            let time: String = replaced > 0 ? GrantedFields.whileTerminating : GrantedFields.duringRollout
            let gap = GrantedFields.Gap(value: "\(found)\(time)", paths: [])
            let accepted: Set<String> = context.values(
                acceptedFor: ActiveGrant(task: key.name, status: status), in: key.namespace)
            if added > 0, found > status.terms.gpus, !gap.isCovered(by: accepted) {
                return .surgeExceedsGrant(grant: key.name, found: found, limit: status.terms.gpus)
            }
        }
        return nil
    }

    /// What the rollouts of a reloader take beyond the room that the workloads of a grant have.
    private func reloadedGPUs(under grant: GrantStatus) -> Int {
        workloads.reloaded.reduce(0) { sum, workload in
            let lease: WorkloadLease? = context.commitments.leases.last {
                $0.grant == grant.id && $0.endedAt == nil && $0.isAbout(workload.change, in: request.namespace)
            }
            // The room of an unfinished rollout already includes its extra pods.
            guard let size = lease?.size, size.oldPodMilliGPUs == nil else { return sum }
            return sum + DecodedChange(workload.change).peak(at: size, after: size).gpus - size.gpus
        }
    }
}

extension GateContext {
    /// According to the cache.
    func isPodOfGrant(_ name: String, in namespace: String, _ grant: GrantStatus) -> Bool {
        guard let objects = commitments.existing[namespace]?.workloads, let pod = objects.pods[name] else {
            return false
        }
        let leased = Set(
            commitments.leases.filter { $0.grant == grant.id && $0.endedAt == nil && $0.isForeign != true }.map(\.id))
        return objects.chain(from: WorkloadID(.pod, name), ownedBy: pod.owner) { leased.contains($0) }
            .contains(where: leased.contains)
    }

    /// The GPUs of a grant's pods that other requests are deleting, and that the cache does not show as terminating yet.
    func gpus(replacedAfter transitions: Set<PodTransition>, in namespace: String, _ grant: GrantStatus) -> Int {
        transitions.reduce(0) { sum, transition in
            guard let pod = commitments.existing[namespace]?.workloads.pods[transition.name],
                pod.uid == transition.uid?.hashValue,
                pod.stopsWithin == nil, pod.until == nil, isPodOfGrant(transition.name, in: namespace, grant)
            else { return sum }
            return sum + size(ofPod: pod.template.set, in: namespace, PoolRoom(commitments)).gpus
        }
    }
}
