import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    /// The garbage collector deletes the objects that name a deleted object as their owner, whoever created them.
    mutating func searchDependents() {
        guard isDeletion, !change.isOrphaning, change.through == nil, change.targetUID != nil else { return }
        var stopped: [String] = []
        for kind in Neighbors.podOwners + [.cronJob, .pod] {
            stopped += workloadDependents(of: kind).map { "\(kind.name) \(Self.name(of: $0))" }
        }
        if !stopped.isEmpty {
            add(.workLost, "also deletes \(Self.list(stopped))\(PlannedEffect.ownership)", reachesOthers: true)
        }
        // The controller can list claims only where a policy opens them.
        guard change.state.neighbors.answers[Neighbors.Query(kind: TargetKind.claim.inVersion1)] != .forbidden else {
            return
        }
        let claims: [String] = dependents(of: .claim).map(Self.name).filter { !isClaimOfPod($0) }
        if !claims.isEmpty {
            let volumes: String = "the volume\(claims.count == 1 ? "" : "s") \(Self.list(claims))"
            add(.dataLost, "also deletes \(volumes)\(PlannedEffect.ownership)")
        }
    }

    /// Without those that are part of the target, and are judged with it.
    private mutating func dependents(of kind: TargetKind) -> [JSONValue] {
        // An operator can make a workload of any kinds, but the built-in controllers only make pods.
        let isBuiltIn: Bool = (Neighbors.podOwners + [.cronJob, .pod]).contains(change.kind)
        let isPart: Bool = change.kind != .pod && kinds.mayRunPods(change.kind) && (kind == .pod || !isBuiltIn)
        return (answer(to: Neighbors.Query(kind: kind.inVersion1)) ?? []).filter { object in
            object.owners.contains { $0.uid == change.targetUID && !(isPart && $0.isController) }
                && object[path: "metadata", "deletionTimestamp"] == nil
        }
    }

    private mutating func workloadDependents(of kind: TargetKind) -> [JSONValue] {
        // A CronJob's Jobs have their own check.
        guard change.kind != .cronJob || kind != .job else { return [] }
        let active: [JSONValue] = dependents(of: kind).filter {
            !$0.isFinishedJob && !PodView($0).isFinished && change.state.grantedUIDs?.contains($0.objectUID) != true
        }
        guard kind == .pod, [.pod, .job].contains(change.kind), !isCleanup, !active.isEmpty else { return active }
        // The pods that a running Job or pod owns, such as Spark's executors, are its work, unless somebody needs them.
        let selectors: [JSONValue?] = (answer(to: .budgets) ?? []).map { $0[path: "spec", "selector"] }
        return active.filter { pod in selectors.contains { $0.selects(PodView(pod).labels) } }
    }

    /// Whether it is an ephemeral volume of the target, or from a template of a StatefulSet, which has its own check.
    private func isClaimOfPod(_ name: String) -> Bool {
        let ephemeral: [JSONValue] = (change.before?["volumes"]?.arrayValue ?? []).filter { $0["ephemeral"] != nil }
        let isChecked: Bool = change.before?[path: "persistentVolumeClaimRetentionPolicy", "whenDeleted"] == "Delete"
        let templates: [JSONValue] = isChecked ? change.before?["volumeClaimTemplates"]?.arrayValue ?? [] : []
        return ephemeral.contains { name == "\(change.target)-\($0["name"]?.stringValue ?? "")" }
            || templates.contains { template in
                let prefix: String = "\(Self.name(of: template))-\(change.target)-"
                let ordinal: Int? = name.hasPrefix(prefix) ? Int(name.dropFirst(prefix.count)) : nil
                return ordinal ?? .max < change.before?["replicas"].podCount ?? 1
            }
    }
}

extension PlannedEffect {
    /// The end of each effect on dependents. A stored plan has only its text to show that.
    static let ownership: String = ", which it owns"
}
