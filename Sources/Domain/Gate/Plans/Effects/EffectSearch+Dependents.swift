import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    /// Users write owner references, and each kind among them takes a request.
    private static let mostOwnerKinds: Int = 16

    /// The garbage collector deletes the objects that name a deleted object as their owner, whoever created them.
    mutating func searchDependents() {
        guard change.targetUID != nil else { return }
        let all: [Dependent] = deletedDependents()
        let stopped: [Dependent] = all.filter { stopsWork($0) }
        add(.workLost, deleting: stopped, as: Self.list(stopped.map(\.title)))
        let claims: [Dependent] = all.filter { $0.kind == .claim && $0.tie == .foreign && !isFromTemplate($0.name) }
        add(
            .dataLost, deleting: claims,
            as: "the volume\(claims.count == 1 ? "" : "s") \(Self.list(claims.map(\.name)))")

        // A ConfigMap or a Service is a loss only to the pods that remain.
        guard all.contains(where: { [.configMap, .service].contains($0.kind) }) else { return }
        let deleted: Set<String?> = Set(all.map(\.object.objectUID) + [change.targetUID])
        let remaining: [PodView] = pods().filter { $0.isActive && !deleted.contains($0.uid) }
        let cronJobs: [JSONValue] = (answer(to: .cronJobs) ?? []).filter { !deleted.contains($0.objectUID) }
        let used: Set<String> = Set((remaining.map(\.spec) + cronJobs.map { $0["spec"] }).flatMap(Self.configMaps))
        let configMaps: [Dependent] = all.filter { $0.kind == .configMap && used.contains($0.name) }
        add(.dataLost, deleting: configMaps, as: Self.list(configMaps.map(\.title)), " and other workloads use")
        let services: [Dependent] = all.filter { service in
            let selector: [String: String] = service.object[path: "spec", "selector"].texts
            return service.kind == .service && !selector.isEmpty
                && remaining.contains { pod in pod.isServing && selector.allSatisfy { pod.label($0.key) == $0.value } }
        }
        add(.workLost, deleting: services, as: Self.list(services.map(\.title)), " and other workloads use")
    }

    /// What controllers have made for the target, through any owners in between.
    mutating func managedDependents() -> [Dependent] {
        Dependent.all(of: change, among: possibleDependents(), kinds).filter { $0.isPart && $0.tie == .managed }
    }

    private mutating func deletedDependents() -> [Dependent] {
        if change.through == nil, isDeletion ? !change.isOrphaning : lowers("ttlSecondsAfterFinished") {
            return Dependent.all(of: change, among: possibleDependents(), kinds)
        }
        guard !isDeletion, kinds.mayRunPods(change.kind), let first = firstStoppedOrdinal, hasPodsWithDependents()
        else { return [] }
        return Dependent.all(of: change, among: possibleDependents(), kinds).filter { dependent in
            dependent.pod.map { first == 0 || PodView(["metadata": ["name": .string($0)]]).ordinal >= first } == true
        }
    }

    /// Nil if an update deletes no pod. It is 0 if it can delete any, as in all cases but the scale-down of a StatefulSet.
    var firstStoppedOrdinal: Int? {
        guard ![.pod, .cronJob].contains(change.kind) else { return nil }
        let isShrunk: Bool = decoded.contentDifferences.contains(where: \.stopsOrShrinks) || change.lowersMinimum
        if (change.kind == .job
            ? isShrunk || hasEarlierDeadline || lowers("parallelism") : change.replaceablePods != nil)
        {
            return 0
        }
        guard isShrunk else { return nil }
        let least: Int? = change.through == nil ? change.after?["replicas"].podCount : change.state.minReplicasAfter
        return change.kind == .statefulSet ? least ?? 0 : 0
    }

    /// Most pods own nothing, so a rollout reads only the metadata of the kinds that have data or pods.
    private mutating func hasPodsWithDependents() -> Bool {
        let objects: [JSONValue] = [TargetKind.pod, .claim, .job, .deployment, .statefulSet].flatMap {
            answer(to: Neighbors.Query(kind: $0.inVersion1, isMetadataOnly: true)) ?? []
        }
        return objects.contains { $0.owners.contains { $0.kind == TargetKind.pod.name } }
    }

    private mutating func add(
        _ type: PlannedEffect.Kind, deleting dependents: [Dependent], as words: String, _ remark: String = ""
    ) {
        guard !dependents.isEmpty else { return }
        add(
            type,
            isDeletion
                ? "also deletes \(words), which it owns\(remark)"
                : "can delete \(words), which it or its pods own\(remark)", reachesOthers: true,
            dependents: dependents.map(\.title))
    }

    /// The objects whose loss matters, and their owners of any kind, through which a deletion can reach them.
    private mutating func possibleDependents() -> [(TargetKind, JSONValue)] {
        let whole: [TargetKind] = Neighbors.podOwners + [.cronJob, .pod, .service]
        var objects: [(TargetKind, JSONValue)] = []
        for kind in whole + [.replicaSet, .claim] {
            let query = Neighbors.Query(kind: kind.inVersion1, isMetadataOnly: !whole.contains(kind))
            objects += (answer(to: query) ?? []).map { (kind, $0) }
        }
        var asked: Set<TargetKind> = Set(whole + [.replicaSet, .claim, .node])
        var further: [(kind: TargetKind, resource: ResourceKind)] = [(.configMap, TargetKind.configMap.inVersion1)]
        further += objects.flatMap { Self.ownerKinds(of: $0.1) }
        let limit: Int = asked.count + Self.mostOwnerKinds
        while !further.isEmpty, asked.count < limit {
            let (kind, resource) = further.removeFirst()
            let query = Neighbors.Query(kind: resource, isMetadataOnly: true)
            // The controller can list these kinds only where a policy opens them.
            guard asked.insert(kind).inserted, change.state.neighbors.answers[query] != .forbidden else { continue }
            let listed: [JSONValue] = answer(to: query) ?? []
            objects += listed.map { (kind, $0) }
            further += listed.flatMap(Self.ownerKinds)
        }
        return objects
    }

    /// The API server does not validate the kind in an owner reference, and it becomes a part of a request path.
    private static func ownerKinds(of object: JSONValue) -> [(kind: TargetKind, resource: ResourceKind)] {
        object.owners.compactMap { owner in
            let parts: [String] = owner.apiVersion.split(separator: "/").map(String.init)
            guard (1...2).contains(parts.count), (parts + [owner.kind]).allSatisfy(\.isPathSegment) else { return nil }
            let kind = TargetKind(group: parts.count == 2 ? parts[0] : "", name: owner.kind)
            let resource = ResourceKind(
                group: kind.group, version: parts[parts.count - 1], kind: kind.name, plural: kind.usualPlural)
            return ProtectedKinds.reason(kind) == nil ? (kind, resource) : nil
        }
    }

    /// Without what is judged with the target, or listed as its owner.
    private mutating func stopsWork(_ dependent: Dependent) -> Bool {
        guard dependent.tie != .managed, kinds.mayRunPods(dependent.kind), !dependent.isFinished,
            change.state.grantedUIDs?.contains(dependent.object.objectUID) != true
        else { return false }
        // A CronJob's Jobs have their own check.
        if change.kind == .cronJob, dependent.kind == .job,
            dependent.object.owners.contains(where: { $0.uid == change.targetUID })
        {
            return false
        }
        guard dependent.tie == .spawned, !isCleanup else { return true }
        // Such pods are the target's own work, unless somebody needs them.
        let labels: [String: String] = PodView(dependent.object).labels
        return (answer(to: .budgets) ?? []).contains { $0[path: "spec", "selector"].selects(labels) }
    }

    /// The claims from the templates of a StatefulSet have their own check.
    private func isFromTemplate(_ claim: String) -> Bool {
        let when: String = isDeletion ? "whenDeleted" : "whenScaled"
        guard change.before?[path: "persistentVolumeClaimRetentionPolicy", when] == "Delete" else {
            return false
        }
        return (change.before?["volumeClaimTemplates"]?.arrayValue ?? []).contains { template in
            let prefix: String = "\(Self.name(of: template))-\(change.target)-"
            let ordinal: Int? = claim.hasPrefix(prefix) ? Int(claim.dropFirst(prefix.count)) : nil
            return ordinal ?? .max < change.before?["replicas"].podCount ?? 1
        }
    }
}

extension String {
    /// Whether it can be a group, a version or a kind in the path of a request.
    package var isPathSegment: Bool {
        !hasPrefix(".") && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-.".contains($0)) }
    }
}

extension PlannedEffect {
    /// A plan has a limited size, so one entry with a digest stands for all but the first twenty.
    static func entries(for dependents: [String]) -> [String] {
        let sorted: [String] = Set(dependents).sorted()
        let rest: [String] = Array(sorted.dropFirst(20))
        return sorted.prefix(20) + (rest.isEmpty ? [] : ["\(rest.count) more, \(ContentDigest.sha256(rest.json))"])
    }
}
