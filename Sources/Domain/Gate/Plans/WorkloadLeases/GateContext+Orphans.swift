import InterlockAPI
import JSON
import KubeCore

extension GateContext {
    /// A lease for each object that a change takes out of a leased workload, so that it keeps its end.
    func leases(inheritedThrough change: TargetChange, in namespace: String) -> [WorkloadLease] {
        if change.kind == .horizontalPodAutoscaler { return leases(ofReplicasLeftBy: change, in: namespace) }
        let id = WorkloadID(change.kind, change.target)
        let isReleased: Bool =
            change.state.owner != nil
            && change.direct?.otherFields.contains { field in
                field.from != nil
                    && ["/metadata/labels/", "/metadata/ownerReferences"].contains(where: field.path.hasPrefix)
            } == true
        guard change.isOrphaning || isReleased, let workloads = commitments.existing[namespace]?.workloads else {
            return []
        }
        let running: [WorkloadLease] = commitments.leases.filter {
            $0.namespace == namespace && $0.endedAt == nil && $0.policy == nil
        }
        let owners: [WorkloadID] = workloads.chain(from: id, ownedBy: workloads.owner(of: id)) {
            workloads.owner(of: $0)?.includes(named: $0.name) == false
        }
        guard let parent = running.first(where: { $0.ending.isCreated == true && owners.contains($0.id) }) else {
            return []
        }
        let heirs: [WorkloadID] =
            change.isOrphaning ? workloads.dependents(of: id).filter { id.includes(named: $0.name) } : [id]
        return heirs.compactMap { heir in
            guard !running.contains(where: { $0.id == heir }), let ending = WorkloadEnding(stopping: heir.kind) else {
                return nil
            }
            var lease: WorkloadLease = lease(for: heir, ending, after: parent)
            lease.formerOwner = change.isOrphaning ? change.target : change.state.ownerName
            return lease
        }
    }

    /// A workload keeps its replicas when its autoscaler is deleted or gets another target.
    private func leases(ofReplicasLeftBy change: TargetChange, in namespace: String) -> [WorkloadLease] {
        let running: [WorkloadLease] = commitments.leases.filter { $0.namespace == namespace && $0.endedAt == nil }
        guard let target = change.before?.scaleTarget, target != change.after?.scaleTarget,
            let parent = running.first(where: { $0.isAbout(change, in: namespace) }),
            let most = parent.ending.patch["maxReplicas"], !running.contains(where: { $0.id == target })
        else { return [] }
        var ending = WorkloadEnding()
        ending.patch = ["replicas": most]
        var lease: WorkloadLease = lease(for: target, ending, after: parent)
        lease.formerOwner = parent.name
        return [lease]
    }

    private func lease(for heir: WorkloadID, _ ending: WorkloadEnding, after parent: WorkloadLease) -> WorkloadLease {
        var lease: WorkloadLease = parent
        (lease.kind, lease.name, lease.uid, lease.ending) = (heir.kind, heir.name, nil, ending)
        (lease.apiVersion, lease.nodes, lease.writer) = (apiVersion(ofDependent: heir.kind), nil, nil)
        (lease.size, lease.version, lease.isQueued, lease.isHeld) = (nil, nil, nil, nil)
        lease.hourly = nil
        (lease.from, lease.pendingUntil) = (now.withoutFraction, now + WorkloadList.writeTime)
        return lease
    }

    func apiVersion(ofDependent kind: TargetKind) -> String {
        policies.workloadKinds[kind]?.listedVersion ?? (kind == .pod ? "v1" : "apps/v1")
    }
}

extension JSONValue {
    /// Of the spec of an autoscaler. The defaults are those of KEDA.
    var scaleTarget: WorkloadID? {
        guard let target = self["scaleTargetRef"], let name = target["name"]?.stringValue else { return nil }
        let scaled = ChangeTarget(
            apiVersion: target["apiVersion"]?.stringValue ?? "apps/v1",
            kind: target["kind"]?.stringValue ?? "Deployment",
            name: name)
        return WorkloadID(scaled.kind, name)
    }
}

extension WorkloadLease {
    /// Whether an object that has inherited its end is no orphan after all.
    func hasOwner(_ live: JSONValue) -> Bool {
        ending.isCreated == true && formerOwner != nil && live.owners.first(where: \.isController)?.name == formerOwner
    }

    /// Whether it has inherited its end from a deleted autoscaler.
    var hasLostAutoscaler: Bool { formerOwner != nil && ending.isCreated != true }

    /// Whether objects that have left its workload run without an end of their own.
    ///
    /// An orphan no longer names its owner, so this goes by the names that controllers give. It only decides a report.
    package func hasOrphans(among surroundings: LeaseReading.Surroundings, beside leases: [WorkloadLease]) -> Bool {
        let orphans: [PodView] = (surroundings.pods + surroundings.owners).map(PodView.init).filter { view in
            let object: JSONValue = view.object
            guard object.owners.isEmpty, view.isActive, !object.isFinishedJob,
                object[path: "spec", "replicas"] != 0, object[path: "spec", "suspend"] != true
            else { return false }
            if kind == .cronJob { return id.includes(named: view.name) }
            if kind == .job, let uid, view.labels.values.contains(uid) { return true }
            // The API server cuts a generated name, but not its prefix.
            let prefix: String? = object[path: "metadata", "generateName"]?.stringValue
            let replicaSet: String = "\(name)-\(view.revision ?? "")"
            return [name + "-", replicaSet + "-"].contains(prefix) || view.name == replicaSet
                || (kind.group.contains(".") && view.labels.contains { $0.key.contains("/") && $0.value == name })
        }
        let leased: Set<String> = Set(leases.filter { $0.namespace == namespace && $0.isFollowed }.map(\.name))
        return orphans.contains { !leased.contains($0.name) }
    }

    /// For the lease of an autoscaler: its workload, unless that has an end of its own.
    package func scaledWorkload(in list: WorkloadList) -> WorkloadLease? {
        list.entries.first { entry in
            entry.endedAt == nil && entry.isScaled(by: self)
                && !list.leases.contains { $0.namespace == namespace && $0.id == entry.id && $0.endedAt == nil }
        }.map { WorkloadLease($0) }
    }
}
