import InterlockAPI
import JSON
import KubeCore

/// What the rollback of one object means for the pods and workloads of its namespace.
package enum RollbackNeighbors {
    /// The kinds whose objects can need one that the rollback would delete.
    package static let userKinds: [TargetKind] = WorkloadReading.kinds + [.cronJob, .job, .pod]

    /// Whether workloads refer to objects of this kind by name.
    package static func canBeUsed(_ kind: TargetKind) -> Bool {
        kind == .configMap || kind.rawValue == "ServiceAccount"
    }

    /// Whether a workload needs an object. A pod or a Job that has a controller follows that one.
    package static func uses(_ write: RecordedWrite, _ workload: JSONValue) -> Bool {
        let status: JSONValue? = workload["status"]
        guard !workload.owners.contains(where: \.isController), !PodView(workload).isFinished,
            !status.hasCondition("Complete"), !status.hasCondition("Failed")
        else { return false }
        if write.kind == .configMap { return EffectSearch.mentions(write.name, in: workload["spec"]) }
        return [PodView(workload), PodView.template(in: workload["spec"])].contains {
            $0.spec["serviceAccountName"] == .string(write.name)
        }
    }

    /// Whether restoring the object leaves failing pods in place. A StatefulSet waits for its unready pod before it continues
    /// any rollout, and nothing restarts a pod for a ConfigMap.
    package static func leavesPods(_ reversal: WriteReversal, of kind: TargetKind) -> Bool {
        guard case .restore(let patch) = reversal.action else { return false }
        return kind == .configMap
            ? patch["data"] != nil : kind == .statefulSet && patch[path: "spec", "template"] != nil
    }

    /// Whether a pod is not ready, started with the values of the writes, and has a controller that will replace it.
    ///
    /// - Parameter writes: to one object, the latest first.
    package static func isStuck(_ pod: PodView, after writes: [RecordedWrite]) -> Bool {
        guard let first = writes.last, let workload = pod.workload, pod.isActive, !pod.hasReadyContainers,
            WorkloadReading.kinds.contains(where: { $0.name == workload.kind }),
            let created = pod.createdAt, created >= first.at.withoutFraction
        else { return false }
        return first.kind == .configMap
            ? EffectSearch.mentions(first.name, in: pod.spec)
            : workload.kind == first.kind.name && workload.name == first.name
    }
}
