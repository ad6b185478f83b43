import InterlockAPI
import JSON
import KubeCore

/// The pods of a leased workload, and what starts them. It follows the UIDs in owner references, because labels can match the
/// pods of others.
struct LeasedPods {
    /// Those that run, or may still start.
    let pods: [PodView]
    /// Of a CronJob: those that are neither finished nor suspended.
    let runningJobs: [JSONValue]
    /// Its unfinished Workloads in Kueue.
    let queued: [JSONValue]
    let owners: [JSONValue]
    let lease: WorkloadLease
    let live: JSONValue
    let surroundings: LeaseReading.Surroundings

    init(of live: JSONValue, _ lease: WorkloadLease, among surroundings: LeaseReading.Surroundings) {
        (self.live, self.lease, self.surroundings) = (live, lease, surroundings)
        let candidates: [JSONValue] = surroundings.owners.filter { owner in
            lease.kind != .cronJob || !Self.isStarted(owner, outsideOf: lease, surroundings.queued)
        }
        var uids: Set<String> = [live.objectUID]
        func isOwned(_ object: JSONValue) -> Bool { object.controllerUID.map(uids.contains) ?? false }
        for _ in 0..<NamespaceWorkloads.longestChain {
            let found = Set((candidates + surroundings.pods).filter(isOwned).map(\.objectUID))
            if found.isSubset(of: uids) { break }
            uids.formUnion(found)
        }
        owners = candidates.filter(isOwned)
        pods = (lease.kind == .pod ? [live] : surroundings.pods.filter(isOwned)).map(PodView.init).filter {
            !$0.isFinished && ($0.deadline == nil || $0.object[path: "spec", "nodeName"] != nil)
        }
        runningJobs =
            lease.kind != .cronJob ? [] : owners.filter { $0[path: "spec", "suspend"] != true && !$0.isFinishedJob }
        let starters = Set(([live] + owners).map(\.objectUID))
        queued = surroundings.queued.filter {
            starters.contains($0.controllerUID ?? "") && !$0["status"].hasCondition("Finished")
        }
    }

    /// Whether a Job of a CronJob was started by hand, is kept, or is the owner's in a CronJob that the agent only resumed.
    private static func isStarted(_ job: JSONValue, outsideOf lease: WorkloadLease, _ queued: [JSONValue]) -> Bool {
        guard lease.id.includes(job) else { return true }
        // The end that a budget or a halt orders begins later than the agent's resumption.
        let resumed: Timestamp? = lease.duration != nil ? lease.from : lease.ending.resumedAt ?? lease.ending.knownAt
        if lease.ending.isNew == false, let created = PodView(job).createdAt, let resumed,
            created + WorkloadList.writeTime < resumed
        {
            return true
        }
        guard let time = lease.stoppedAt else { return false }
        return FieldWriter.all(of: job).isSetByPerson(["spec", "suspend"], after: time)
            || queued.contains { $0.controllerUID == job.objectUID && $0.isRequeuedByPerson }
    }

    /// For the end of a message about a CronJob: the Jobs that a person has to know about.
    var jobRemarks: String {
        guard lease.kind == .cronJob else { return "" }
        let open: [JSONValue] = surroundings.owners.filter { $0.controllerUID == live.objectUID && !$0.isFinishedJob }
        let spared: [JSONValue] = open.filter { $0[path: "spec", "suspend"] != true && !owners.contains($0) }
        var remarks: String = spared.prefix(3).map { "; Job \($0.objectName) does not end with it" }.joined()
        // Kubernetes counts a suspended Job as active. Deleting it would lose work that can be resumed.
        if live[path: "spec", "concurrencyPolicy"] == "Forbid",
            let job = open.first(where: {
                $0[path: "spec", "suspend"] == true && lease.id.includes(named: $0.objectName)
            })
        {
            remarks += "; it starts no further run until Job \(job.objectName) is resumed or deleted"
        }
        return remarks
    }

    var activeInQueue: [JSONValue] { queued.filter { $0[path: "spec", "active"] != false } }

    /// The terminating pods that were stopped within seconds of their creation, and so have no work to save in their grace period.
    var falseStarts: [PodView] {
        pods.filter { pod in
            let grace: Int = pod.object.number(at: "metadata", "deletionGracePeriodSeconds")
            guard grace > 1, let deadline = pod.deadline, let created = pod.createdAt else { return false }
            return deadline - created <= .seconds(grace + 20)
        }
    }

    var isRequeuedByPerson: Bool { queued.contains(where: \.isRequeuedByPerson) }

    /// An autoscaler changes the replicas at any time, so it is unknown whether a person has raised or lowered them.
    var isAutoscaled: Bool { autoscaler != nil }

    /// An autoscaler that is much older than the workload was kept for an earlier workload with that name.
    var hasKeptAutoscaler: Bool {
        guard let autoscaler, autoscaler.hasKeepAnnotation, let created = PodView(autoscaler).createdAt else {
            return false
        }
        return PodView(live).createdAt.map { $0 <= created + WorkloadList.writeTime } ?? false
    }

    var isKeptByAutoscaler: Bool { autoscaler.map { lease.ending.isUndone(byAutoscaler: $0["spec"]) } ?? false }

    var runningReplicaSets: [JSONValue] {
        ["Deployment", "Rollout"].contains(lease.kind.name)
            ? owners.filter { $0.number(at: "spec", "replicas") > 0 } : []
    }

    var autoscaler: JSONValue? {
        surroundings.autoscalers.first {
            $0["spec"]?.scaleTarget.map { $0.name == lease.name && $0.kind.name == lease.kind.name } == true
        }
    }

    // MARK: Pods beyond the spec

    var replicas: Int { live.number(at: "spec", lease.kind == .job ? "parallelism" : "replicas") }

    /// The pods that the workload's present spec does not explain.
    var surplus: [PodView] {
        if lease.ending.isCreated == true { return pods }
        if lease.kind == .statefulSet { return pods.filter { position(of: $0) >= replicas } }
        guard ["Deployment", "ReplicaSet", "ReplicationController", "Job"].contains(lease.kind.name) else { return [] }
        let staying: [PodView] = pods.filter { $0.deadline == nil }
        return Array((staying + pods.filter { $0.deadline != nil }).dropFirst(replicas + surge))
    }

    /// For a kind whose pods Interlock cannot tell apart: whether its status reports more replicas than its spec allows.
    var reportsSurplus: Bool {
        if lease.kind == .horizontalPodAutoscaler {
            return live.number(at: "status", "currentReplicas") > live.number(at: "spec", "maxReplicas")
        }
        return lease.ending.isCreated != true && lease.kind.group.contains(".") && lease.ending.patch["replicas"] != nil
            && live.number(at: "status", "replicas") > replicas + surge
    }

    /// The pods that a rollout adds are not the lease's.
    private var surge: Int {
        let sizes: [Int] = owners.map { $0.number(at: "spec", "replicas") }.filter { $0 > 0 }
        return sizes.count > 1 && lease.kind.name != "LeaderWorkerSet" ? max(0, sizes.reduce(0, +) - replicas) : 0
    }

    /// Of a StatefulSet's pod, counted from its first.
    private func position(of pod: PodView) -> Int {
        pod.ordinal - (live["spec"]?.number(at: "ordinals", "start") ?? 0)
    }

    /// The ready pods among the first ones of a StatefulSet.
    func serving(below position: Int) -> Int { pods.count { $0.isServing && self.position(of: $0) < position } }

    /// The surplus pods that Interlock deletes itself, and why it leaves others.
    var removal: (pods: [PodView], obstacle: String?) {
        let running: [PodView] = surplus.filter { $0.deadline == nil }
        let volumes: [JSONValue] = lease.grant == nil ? [] : live[path: "spec", "volumes"]?.arrayValue ?? []
        let accepted: [String] = volumes.filter { $0["ephemeral"] != nil }.map {
            "\(lease.name)-\($0["name"]?.stringValue ?? "")"
        }
        let owned: JSONValue? = surroundings.claims.first { claim in
            !accepted.contains(claim.objectName)
                && claim[path: "metadata", "ownerReferences"]?.arrayValue?.map { $0["uid"] } == [
                    .string(live.objectUID)
                ]
        }
        if let owned, !running.isEmpty {
            return ([], "deleting it would delete PersistentVolumeClaim \(owned.objectName), which it owns")
        }
        guard lease.ending.isCreated != true else { return (running, nil) }
        // Other controllers choose their surplus themselves, and nothing keeps them from deleting it.
        guard lease.kind == .statefulSet else { return ([], nil) }
        let unready: [PodView] = running.filter { !$0.isServing }
        if unready.count == running.count { return (running, nil) }
        if replicas > 0, serving(below: replicas) == 0 { return (unready, Self.lastReady) }
        guard let need = disruptionNeed, serving(below: replicas) < need.pods else { return (running, nil) }
        return (unready, need.text)
    }
}

extension JSONValue {
    var objectUID: String { self[path: "metadata", "uid"]?.stringValue ?? "" }
    var isFinishedJob: Bool { self["status"].hasCondition("Complete") || self["status"].hasCondition("Failed") }

    func number(at part: String, _ field: String) -> Int { Int(Int32(clamping: self[part]?[field]?.integerValue ?? 0)) }

    var objectName: String { self[path: "metadata", "name"]?.stringValue ?? "" }

    fileprivate var controllerUID: String? {
        self[path: "metadata", "ownerReferences"]?.arrayValue?.first { $0["controller"] == true }?["uid"]?.stringValue
    }

    /// Of a Workload of Kueue.
    fileprivate var isRequeuedByPerson: Bool {
        self[path: "metadata", "annotations", InterlockKey.deactivated] != nil && self[path: "spec", "active"] != false
            && FieldWriter.all(of: self).isSetByPerson(["spec", "active"])
    }
}
