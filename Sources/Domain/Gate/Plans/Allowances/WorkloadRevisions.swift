import InterlockAPI
import JSON
import KubeCore

/// The pod templates that a Deployment, StatefulSet or DaemonSet has had.
package struct WorkloadRevisions: Sendable {
    /// The template before the present one. Nil if there is none, or if the present one was restored: returning to a
    /// template that somebody has rolled back is no undo.
    package let previous: JSONValue?
    /// From the oldest to the newest.
    private let all: [Revision]

    /// The kind that has the revisions of a workload of this kind.
    package static func kind(for workload: String) -> ResourceKind {
        workload == "Deployment"
            ? .replicaSet
            : ResourceKind(group: "apps", version: "v1", kind: "ControllerRevision", plural: "controllerrevisions")
    }

    /// - Parameters:
    ///   - objects: ReplicaSets or ControllerRevisions, of any owner.
    ///   - uid: nil for those without an owner.
    package init(_ objects: [JSONValue], ownedBy uid: String?) {
        let revisions = objects.compactMap { object -> Revision? in
            let annotation = object[path: "metadata", "annotations", "deployment.kubernetes.io/revision"]?.stringValue
            guard PodView(object).controller?.uid == uid,
                let number = object["revision"]?.integerValue ?? annotation.flatMap({ Int64($0) }),
                var template = (object["data"] ?? object)[path: "spec", "template"]
            else { return nil }
            template["$patch"] = nil
            template["metadata"]?["labels"]?["pod-template-hash"] = nil
            template["metadata"]?["creationTimestamp"] = nil
            return Revision(
                name: PodView(object).revision ?? EffectSearch.name(of: object), number: number, template: template,
                created: object[path: "metadata", "creationTimestamp"]?.stringValue ?? "",
                isReused: object[path: "metadata", "annotations", "deployment.kubernetes.io/revision-history"] != nil,
                annotations: object[path: "metadata", "annotations"],
                minReadySeconds: object[path: "spec", "minReadySeconds"].podCount ?? 0,
                replicas: object[path: "spec", "replicas"].podCount ?? 0)
        }
        all = revisions.sorted { $0.number < $1.number }
        let latest = Array(all.suffix(2))
        // Kubernetes restores a template by giving its old revision the next number.
        let isRestored = latest.count == 2 && (latest[1].isReused || latest[1].created < latest[0].created)
        previous = latest.count == 2 && !isRestored ? latest[0].template : nil
    }

    /// Without a list of ControllerRevisions: the status of a StatefulSet names its present one. An outdated status can name the
    /// one before, so then no pod counts as updated.
    init(of workload: JSONValue, replicaSets: [JSONValue]) {
        guard let name = workload[path: "status", "updateRevision"], let spec = workload["spec"] else {
            self.init(replicaSets, ownedBy: workload.objectUID)
            return
        }
        let present: JSONValue = WorkloadState(of: workload).isStatusCurrent ? name : "(unobserved)"
        self.init([["metadata": ["name": present], "revision": 1, "data": ["spec": spec]]], ownedBy: nil)
    }

    private struct Revision {
        /// As in the labels of its pods.
        let name: String
        let number: Int64
        let template: JSONValue
        /// In RFC 3339 and UTC, which sorts as text.
        let created: String
        let isReused: Bool
        /// A ReplicaSet has those that its Deployment had.
        let annotations: JSONValue?
        let minReadySeconds: Int
        let replicas: Int
    }

    /// If a rollout has one earlier ReplicaSet left: the total of which Kubernetes takes both sizes to be shares. Otherwise nil.
    func totalOfPair(with current: Set<String>) -> Int? {
        let active: [Revision] = all.filter { $0.replicas > 0 }
        let totals: [Int] = active.compactMap {
            $0.annotations?["deployment.kubernetes.io/max-replicas"]?.stringValue.flatMap { Int($0) }
        }
        guard active.count(where: { !current.contains($0.name) }) == 1, active.count <= 2, totals.count == active.count
        else { return nil }
        return Set(totals).count == 1 ? totals.first : nil
    }

    var haveMinReadySeconds: Bool { all.contains { $0.minReadySeconds > 0 } }

    /// Whether the latest revision with this template has such a value, or like it has none.
    fileprivate func had(annotation key: String, _ value: JSONValue?, with template: JSONValue?) -> Bool {
        all.last { Self.areAlike($0.template, template) }.map { $0.annotations?[key] == value } ?? false
    }

    var isEmpty: Bool { all.isEmpty }

    /// The revisions whose pods stay as they are under a template.
    func names(with template: JSONValue?) -> Set<String> {
        Set(all.filter { Self.paths(from: $0.template, to: template).isEmpty }.map(\.name))
    }

    /// Whether the pods of one of these revisions request more of a device than those of a spec.
    func needMoreDevices(_ names: Set<String>, than spec: JSONValue?) -> Bool {
        let wanted: [String: Int] = PodDevices(pod: PodView.template(in: spec).spec).resources
        return all.filter { names.contains($0.name) }.contains { revision in
            PodDevices(pod: revision.template["spec"] ?? [:]).resources.contains { $0.value > wanted[$0.key] ?? 0 }
        }
    }

    package func isPrevious(_ template: JSONValue) -> Bool { previous.map { Self.areAlike($0, template) } ?? false }

    /// Whether a template is the last one that was ready, while the present one is not.
    ///
    /// Ready pods settle that. Without any, what the controller has seen counts. Only if it has seen no other revision ready, as
    /// after an installation during the outage, does it go by what Kubernetes' records suggest.
    ///
    /// - Parameters:
    ///   - ready: the revisions of the ready pods.
    ///   - hasReplicas: without any, a missing ready pod says nothing against the present template.
    func isLastReady(after change: TargetChange, ready: Set<String>, hasReplicas: Bool) -> Bool {
        let others: [Revision] = all.filter { !Self.areAlike($0.template, change.before?["template"]) }
        guard ready.isSubset(of: others.map(\.name)) else { return false }
        func isWanted(_ revision: Revision) -> Bool { Self.areAlike(revision.template, change.after?["template"]) }
        func other(named name: String?) -> Revision? { others.last { $0.name == name } }
        if let serving = others.last(where: { ready.contains($0.name) }) { return isWanted(serving) }
        let (seen, status): (SeenRevisions, JSONValue?) = (
            change.state.seenRevisions ?? SeenRevisions(), change.state.status
        )
        if other(named: seen.ready.last).map(isWanted) == true { return true }
        guard hasReplicas else { return false }
        // The last revision that a StatefulSet has rolled out in full. With OnDelete, it never advances.
        if change.before?[path: "updateStrategy", "type"] != "OnDelete",
            let completed = other(named: status?["currentRevision"]?.stringValue)
        {
            return isWanted(completed)
        }
        let observed: [Revision] = [seen.ready, seen.healthy].compactMap { $0.compactMap(other).last }
        let suggested: [Revision] = [others.last, lastBeforeOutage(in: status)].compactMap(\.self)
        return (observed.isEmpty ? suggested : observed).contains { isWanted($0) && !wasRolledBack($0) }
    }

    /// Whether somebody has left it for an older template. Kubernetes gives the revision of that one the next number.
    private func wasRolledBack(_ revision: Revision) -> Bool {
        guard let next = all.first(where: { $0.number > revision.number }) else { return false }
        return next.created < revision.created || (next.isReused && next.created == revision.created)
    }

    /// Nil unless the status of a Deployment says since when it is unavailable.
    private func lastBeforeOutage(in status: JSONValue?) -> Revision? {
        let outage: JSONValue? = status?["conditions"]?.arrayValue?.first {
            $0["type"] == "Available" && $0["status"] == "False"
        }
        guard let since = outage?["lastTransitionTime"]?.stringValue.flatMap(Timestamp.init(parsing:)) else {
            return nil
        }
        // A rolling update creates its revision a moment before it stops a pod.
        return all.last { Timestamp(parsing: $0.created).map { since - $0 > .seconds(1) } == true }
    }

    /// The time of a restart does not count: plans have a placeholder for it.
    private static func areAlike(_ old: JSONValue, _ new: JSONValue?) -> Bool {
        let restart: String = "/metadata/annotations" + JSONPointer([WrittenContent.restartAnnotation]).description
        return paths(from: old, to: new).allSatisfy { $0 == restart }
    }

    private static func paths(from old: JSONValue, to new: JSONValue?) -> [String] {
        JSONDifference.between(before: old, after: new).map(\.path).filter { $0 != "/metadata/creationTimestamp" }
    }
}

extension TargetChange {
    /// The annotations that `kubectl rollout undo` restores together with the template of a Deployment.
    var restoredAnnotations: [FieldDifference] {
        guard kind == .deployment, let query = revisionQuery, case .found(let sets)? = state.neighbors.answers[query]
        else { return [] }
        let revisions: WorkloadRevisions = WorkloadRevisions(sets, ownedBy: targetUID ?? "")
        return (direct?.otherFields ?? []).filter { field in
            let steps: [String] = FieldPath(field.path).steps
            // Interlock's own annotations are about the workload, such as its end, and not about one revision.
            return steps.count == 3 && steps.starts(with: ["metadata", "annotations"])
                && !steps[2].hasPrefix("interlock.dev/")
                && revisions.had(annotation: steps[2], field.to, with: after?["template"])
        }
    }

    /// Finds the revisions of the target; nil for a kind that has none. Its labels also find the pods.
    package var revisionQuery: Neighbors.Query? {
        guard [.deployment, .statefulSet, .daemonSet].contains(kind), let selector = before?["selector"] else {
            return nil
        }
        return Neighbors.Query(kind: WorkloadRevisions.kind(for: kind.name), labels: selector["matchLabels"].texts)
    }
}
