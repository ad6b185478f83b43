import InterlockAPI
import JSON

extension WorkloadEnding {
    /// Why Interlock could not take a change back without harm.
    struct Refusal: Error, Sendable, Hashable {
        let message: String
    }

    /// How to take back what a change adds; nil if it neither starts nor enlarges a workload.
    static func of(_ change: TargetChange, _ kinds: WorkloadKinds) throws(Refusal) -> WorkloadEnding? {
        guard let after = change.after, change.operation != .delete, change.isLeasable(kinds) else { return nil }
        var ending = WorkloadEnding()
        guard let before = change.before, !change.isResumption else {
            ending = try stopping(change)
            return ending
        }
        let sizes: [HarmlessField] = HarmlessObjects.sizes(of: change.kind, kinds)
        for field in JSONDifference.between(before: before, after: after) {
            let difference = FieldDifference(path: "/spec" + field.path, from: field.from, to: field.to)
            guard let old = field.from?.integerValue, let new = field.to?.integerValue, new > old,
                sizes.unlisted(among: [difference]).isEmpty || (change.kind == .job && field.path == "/parallelism")
            else { continue }
            let steps: [String] = FieldPath(field.path).steps
            guard !steps.contains(where: { $0.hasPrefix("[") || Int($0) != nil }) else {
                throw Refusal(message: "Interlock cannot restore a size that is in a list")
            }
            ending.add(steps.reversed().reduce(JSONValue.integer(old)) { .object([$1: $0]) })
        }
        guard !ending.patch.isEmpty else { return nil }
        if change.mostReplicas != nil {
            throw Refusal(message: "an autoscaler sets its replicas; put the lease on the autoscaler")
        }
        if after[path: "persistentVolumeClaimRetentionPolicy", "whenScaled"] == "Delete" || hasEphemeralVolume(after) {
            throw deletesVolumes
        }
        return ending
    }

    /// How to stop all of a workload. Nothing but a bare pod is deleted, so a person can resume the work.
    static func stopping(_ change: TargetChange) throws(Refusal) -> WorkloadEnding {
        let spec: JSONValue = change.after ?? [:]
        // Under a grant, an approver accepts that ephemeral volumes go with their pods.
        if spec[path: "persistentVolumeClaimRetentionPolicy", "whenScaled"] == "Delete"
            || (hasEphemeralVolume(spec) && !change.state.isGranted)
        {
            throw deletesVolumes
        }
        var ending = WorkloadEnding()
        ending.isCreated = true
        ending.isNew = change.before == nil ? true : change.isResumption && !change.state.isGranted ? false : nil
        guard let patch = patch(stopping: change.kind) else {
            throw Refusal(message: "Interlock does not know how to stop a \(change.kind.name)")
        }
        ending.patch = patch
        if change.kind.name == "RayJob", spec["shutdownAfterJobFinishes"] != true {
            guard spec["clusterSelector"] == nil, spec["deletionStrategy"] == nil else {
                throw Refusal(message: "KubeRay cannot suspend a RayJob with a clusterSelector or a deletionStrategy")
            }
            // KubeRay suspends only such a job, and otherwise keeps the cluster of a finished one.
            ending.patch["shutdownAfterJobFinishes"] = true
        }
        return ending
    }

    /// For a dependent that has lost its owner; nil if Interlock cannot stop its kind.
    init?(stopping kind: TargetKind) {
        guard let patch = Self.patch(stopping: kind) else { return nil }
        self.init()
        (self.patch, isCreated) = (patch, true)
    }

    static func patch(stopping kind: TargetKind) -> JSONObject? {
        switch kind.rawValue {
        case "Pod": [:]
        case "Job.batch", "CronJob.batch", "JobSet.jobset.x-k8s.io", "RayCluster.ray.io", "RayJob.ray.io",
            "TrainJob.trainer.kubeflow.org":
            ["suspend": true]
        case "PyTorchJob.kubeflow.org", "MPIJob.kubeflow.org": ["runPolicy": ["suspend": true]]
        case "Deployment.apps", "StatefulSet.apps", "ReplicaSet.apps", "ReplicationController", "Rollout.argoproj.io",
            "LeaderWorkerSet.leaderworkerset.x-k8s.io":
            ["replicas": 0]
        default: nil
        }
    }

    static func hasEphemeralVolume(_ value: JSONValue) -> Bool {
        guard value["containers"] == nil else {
            return value["volumes"]?.arrayValue?.contains { $0["ephemeral"] != nil } == true
        }
        return (value.arrayValue ?? value.objectValue?.map(\.value) ?? []).contains(where: hasEphemeralVolume)
    }

    static let keepsGPUs: Refusal = Refusal(
        message: "the change adds GPUs other than by adding replicas, so a lease cannot take them back")
    private static let deletesVolumes: Refusal = Refusal(message: "ending it would delete volumes")

    mutating func add(_ values: JSONValue) { patch = JSONValue.object(patch).merging(patch: values).objectValue ?? [:] }

    /// Takes back both changes. The earlier one knows the original sizes.
    func following(_ earlier: WorkloadEnding) -> WorkloadEnding {
        guard earlier.isCreated != true, isCreated != true else { return earlier.isCreated == true ? earlier : self }
        var both: WorkloadEnding = earlier
        both.patch = patch
        both.add(.object(earlier.patch))
        return both
    }

    /// The part of the patch that a spec does not have yet. A size that is already lower stays as it is.
    func remainder(for spec: JSONValue?) -> JSONValue? {
        func rest(_ wanted: JSONValue, _ live: JSONValue?) -> JSONValue? {
            guard let members = wanted.objectValue else {
                return live == wanted || (live?.integerValue ?? .max) < (wanted.integerValue ?? .min) ? nil : wanted
            }
            let open = members.compactMap { key, value in rest(value, live?[key]).map { (key, $0) } }
            return open.isEmpty ? nil : .object(JSONObject(open))
        }
        return rest(.object(patch), spec)
    }

    /// No autoscaler raises a workload from zero.
    func isUndone(byAutoscaler spec: JSONValue?) -> Bool {
        guard let lasting = patch["replicas"]?.integerValue, lasting > 0 else { return false }
        return spec?["maxReplicas"]?.integerValue ?? .max > lasting
    }

    /// Whether it suspends the workload, which a queue would undo.
    package var suspends: Bool { patch["suspend"] != nil || patch["runPolicy"] != nil }

    /// For a sentence that begins with `Interlock`: `scales it back to 2 replicas`.
    package func words(isPast: Bool = false) -> String {
        let (scales, suspends, deletes, sets) =
            isPast ? ("scaled", "suspended", "deleted", "set") : ("scales", "suspends", "deletes", "sets")
        if patch.isEmpty { return "\(deletes) it" }
        if let replicas = patch["replicas"]?.integerValue, patch.count == 1 {
            return
                "\(scales) it \(isCreated == true ? "" : "back ")to \(replicas) \(replicas == 1 ? "replica" : "replicas")"
        }
        guard isCreated != true else { return "\(suspends) it" }
        let values: [String] = JSONDifference.between(before: nil, after: .object(patch)).map {
            "\(FieldPath($0.path).steps.last ?? "") back to \($0.to?.integerValue ?? 0)"
        }
        return "\(sets) its \(values.inWords)"
    }
}

extension TargetChange {
    /// Whether the target is a workload, or the autoscaler of one.
    func isLeasable(_ kinds: WorkloadKinds) -> Bool {
        through == nil && direct?.verb != .connect && (kinds.mayRunPods(kind) || kind == .horizontalPodAutoscaler)
    }

    /// Whether the workload could be stopped without harm before the change.
    var isStoppable: Bool {
        var unchanged: TargetChange = self
        unchanged.after = before
        do throws(WorkloadEnding.Refusal) { return try WorkloadEnding.stopping(unchanged).isCreated == true } catch {
            return false
        }
    }

    var isResumption: Bool { before.isSuspended && !after.isSuspended }
}

extension JSONValue? {
    /// Of a workload's spec.
    var isSuspended: Bool { (self?["runPolicy"] ?? self)?["suspend"] == true }
}
