import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    /// The garbage collector deletes the objects that name a deleted object as their owner, whoever created them.
    mutating func searchDependents() {
        guard isDeletion, !change.isOrphaning, change.through == nil, let uid = change.targetUID else { return }
        // What a workload controls is part of that workload, and is judged with it.
        let isWorkload: Bool = change.kind != .pod && kinds.mayRunPods(change.kind)
        func dependents(among objects: [JSONValue]?) -> [JSONValue] {
            (objects ?? []).filter { object in
                object.owners.contains { $0.uid == uid && !(isWorkload && $0.isController) }
                    && object[path: "metadata", "deletionTimestamp"] == nil
            }
        }
        // The pods that a Job or a pod owns, such as Spark's executors, end with its work. A CronJob's Jobs have their own check.
        let skipped: TargetKind? = [.pod, .job].contains(change.kind) ? .pod : change.kind == .cronJob ? .job : nil
        var titles: [String] = []
        for kind in Neighbors.podOwners + [.cronJob, .pod] where kind != skipped {
            titles += dependents(among: answer(to: Neighbors.Query(kind: kind.inVersion1))).filter {
                !$0.isFinishedJob && !PodView($0).isFinished && change.state.grantedUIDs?.contains($0.objectUID) != true
            }.map { "\(kind.name) \(Self.name(of: $0))" }
        }
        if !titles.isEmpty { add(.workLost, "also deletes \(Self.list(titles)), which it owns", reachesOthers: true) }
        // The claims of a StatefulSet have their own check. The controller can list claims only where a policy opens them.
        let query = Neighbors.Query(kind: TargetKind.claim.inVersion1)
        guard change.kind != .statefulSet, change.state.neighbors.answers[query] != .forbidden else { return }
        let ephemeral: [String] = (change.before?["volumes"]?.arrayValue ?? []).filter { $0["ephemeral"] != nil }.map {
            "\(change.target)-\($0["name"]?.stringValue ?? "")"
        }
        let claims: [String] = dependents(among: answer(to: query)).map(Self.name).filter { !ephemeral.contains($0) }
        if !claims.isEmpty {
            add(.dataLost, "also deletes the volume\(claims.count == 1 ? "" : "s") \(Self.list(claims)), which it owns")
        }
    }
}
