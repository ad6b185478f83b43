import InterlockAPI
import JSON
import KubeCore

/// Finds what a change of a workload, a Service or a ConfigMap would destroy or interrupt. docs/reference/impact.md
/// lists the effects.
///
/// It is pure: what it needs from the cluster and does not have, it notes in `unasked`, and assumes to be empty.
struct EffectSearch {
    private(set) var decoded: DecodedChange
    let kinds: WorkloadKinds
    private(set) var found: [FoundEffect] = []
    private(set) var unasked: [Neighbors.Query] = []
    /// Whether the result depends on a status that the change does not have.
    private(set) var lacksStatus: Bool = false
    /// Whether it deletes a pod or a Job that has finished or never started.
    private(set) var isCleanup: Bool = false
    private(set) var repair: Repair?
    /// For a Job with the template of a CronJob: why it may not run now.
    var runObstacle: String?
    /// Whether its pods join a Service that works without them.
    var joinsService: Bool = false
    private(set) var emptiedServices: [EmptiedService] = []
    /// The UIDs of all that an operator has made for the target; empty unless the change stops pods.
    var parts: Set<String> = []
    /// What other changes must know about this one.
    var transition: PodTransition?
    /// The same for the workloads that a reloader restarts because of it.
    private(set) var restarts: [PodTransition] = []
    /// The same for a run of CronJobs that allow no other beside it.
    var runs: [PodTransition] = []

    var change: TargetChange { decoded.change }
    var isDeletion: Bool { change.operation == .delete }
    var hasOutage: Bool { found.contains { $0.effect.isOutage == true } }

    init(_ decoded: DecodedChange, under policies: PolicySet, searchesSelectors: Bool = false) {
        self.decoded = decoded
        kinds = policies.workloadKinds
        if let known = change.state.knownEffects {
            found = known.found
            isCleanup = known.isCleanup
            repair = known.repair
            return
        }
        guard case .object = decoded.content, change.direct?.verb != .connect else { return }
        guard ProtectedKinds.reason(change.kind) == nil else {
            if change.kind == .secret { searchReloads() }
            return
        }
        found = change.state.replacementEffects
        if change.before != nil {
            searchExisting()
        } else {
            searchAdoption()
            searchOverlap()
        }
        if let defaultedPods { _ = answer(to: defaultedPods) }
        // Concurrent writes and syncs become known after the neighbors were read, so nothing answers a query that only they cause.
        if !unasked.isEmpty, !change.state.neighbors.answers.isEmpty, found.isEmpty, meetsOtherWrite {
            add(.unknown, "has unknown effects together with another write that stops pods")
        }
        if policies.allows(.repair, on: change.kind), change.through == nil, !isDeletion { repair = searchRepair() }
        // Without an allowance for them, labels need approval anyway.
        if searchesSelectors || policies.needsLabelEffects || change.state.grantedUIDs != nil, change.through == nil,
            !isDeletion
        {
            searchSelectors()
        }
    }

    private var meetsOtherWrite: Bool {
        !change.state.otherTransitions.isEmpty || change.synced != nil
            || change.reloads.contains { change.state.later.syncs[WorkloadID($0.kind, $0.target)] != nil }
    }

    /// Also knows what the requester has done before, and the GPUs of the pods that exist.
    init(_ own: OwnChanges) {
        self.init(own.decoded, under: own.context.policies)
        if change.state.knownEffects == nil { searchInjectedGPUs(in: own.request.namespace, own.context) }
        guard !emptiedServices.isEmpty, own.hasJoinedService else { return }
        let services: [EmptiedService] = emptiedServices
        emptiedServices = []
        found.removeAll { $0.service != nil }
        for var service in services {
            service.isShared = true
            add(service)
        }
    }

    private mutating func searchExisting() {
        searchClaims(from: change.before)
        searchClaimsInSync()
        // Last, because the other searches wait until nothing is left to read.
        defer { searchDependents() }
        guard !change.isOrphaning || !kinds.mayRunPods(change.kind) || change.kind == .pod else { return }
        guard change.through == nil else { return kinds.mayRunPods(change.kind) ? searchWorkload() : () }
        searchByKind()
        searchLateLease()
    }

    private mutating func searchByKind() {
        switch change.kind {
        case .configMap:
            searchConfigMap()
            searchReloads()
        case .service:
            searchRoutedPorts()
            searchService()
        case .pod: searchPod()
        case .job: searchJob()
        case .cronJob: if isDeletion { searchJobsOfCronJob() } else { searchCronJob() }
        default:
            guard kinds.mayRunPods(change.kind) else { return }
            searchWorkload()
            searchStop()
            searchPorts()
            // They tell whether the workload is still its creator's own.
            if hasOutage || !parts.isEmpty { _ = answer(to: .autoscalers) }
        }
    }

    /// Adds the effects of a restart, which a reloader makes in response to this change.
    mutating func searchWorkload(in other: TargetChange, causedBy cause: String) {
        var (other, search): (TargetChange, EffectSearch) = (other, self)
        other.state.neighbors = change.state.neighbors
        other.state.later = change.state.later
        // Workloads that share a disruption budget restart at the same time.
        other.state.otherTransitions = (change.state.otherTransitions + restarts).filter { !$0.isAbout(other) }
        (search.decoded, search.found, search.transition, search.emptiedServices) = (DecodedChange(other), [], nil, [])
        search.searchWorkload()
        search.searchDependents()
        unasked = search.unasked
        restarts.append(
            PodTransition(
                kind: other.kind.name, name: other.target, remaining: search.transition?.remaining ?? .max,
                generation: other.state.generation, rollout: search.transition?.rollout,
                restartedTemplate: other.before?["template"]))
        emptiedServices += search.emptiedServices
        let workload: [RelatedObject] = change.state.neighbors.objects(of: other.kind)
            .filter { $0.objectUID == other.targetUID }.map { RelatedObject($0, of: other.kind) }
        for restart in search.found {
            var effect: PlannedEffect = restart.effect
            effect.text = "\(cause), which \(effect.text)"
            if found.contains(where: { $0.effect == effect }) { continue }
            found.append(
                FoundEffect(
                    effect: effect, cause: "\(cause), which ", reachesOthers: restart.reachesOthers,
                    service: restart.service, readers: workload))
        }
    }

    /// What the deletion of the target would do to its pods instead. Only the queries of that search are kept.
    mutating func effectsOfDeletion() -> [FoundEffect] {
        var (deletion, copy): (TargetChange, EffectSearch) = (change.endingEarly, self)
        (deletion.operation, deletion.after, deletion.direct) = (.delete, nil, nil)
        (copy.decoded, copy.found, copy.emptiedServices) = (DecodedChange(deletion), [], [])
        copy.searchByKind()
        unasked = copy.unasked
        return copy.found
    }

    mutating func add(
        _ type: PlannedEffect.Kind, _ text: String, isOwnWork: Bool = false, isOutage: Bool = false,
        otherOutage: PlannedEffect.OtherOutage? = nil, cause: String = "",
        users: [String] = [], reachesOthers: Bool = false, dependents: [String] = [], affected: [String] = [],
        remainingPods: Int? = nil, jobUIDs: [String] = [],
        readers: [RelatedObject] = [], peers: [ServicePeer] = []
    ) {
        var effect = PlannedEffect(type, cause + text)
        effect.isOutage = isOutage ? true : nil
        effect.otherOutage = otherOutage
        effect.dependents = PlannedEffect.entries(for: dependents)
        (effect.affected, effect.remainingPods) = (PlannedEffect.entries(for: affected), remainingPods)
        if !found.contains(where: { $0.effect == effect }) {
            found.append(
                FoundEffect(
                    effect: effect, isOwnWork: isOwnWork, cause: cause, users: users, reachesOthers: reachesOthers,
                    jobUIDs: jobUIDs, readers: readers, peers: peers))
        }
    }

    /// A Service without routes that has depended on a workload from its beginning is a part of that workload's own work.
    mutating func add(_ service: EmptiedService) {
        guard !emptiedServices.contains(service) else { return }
        emptiedServices.append(service)
        let isOwnWork: Bool =
            service.extent == .stop && service.routes.isEmpty
            && !service.hasComeToDepend(since: service.workloadCreatedAt)
        found.append(FoundEffect(effect: service.effect, isOwnWork: isOwnWork, service: service))
    }

    mutating func markAsCleanup() { isCleanup = true }

    /// The status of the target; nil in a file.
    mutating func status() -> JSONValue? {
        if change.state.status == nil, change.targetUID == nil { lacksStatus = true }
        return change.state.status
    }

    /// Nil unless the objects were read. Forbidden is not empty, so it becomes an effect of its own.
    mutating func answer(to query: Neighbors.Query) -> [JSONValue]? {
        switch change.state.neighbors.answers[query] {
        case .found(let objects)?: return objects
        case .forbidden? where change.state.neighbors.areOfPreview: break
        case .forbidden?: add(.unknown, "has unknown effects, because Interlock may not list \(query.kind.plural)")
        case nil: if !unasked.contains(query) { unasked.append(query) }
        }
        return nil
    }

    mutating func pods(labelled labels: [String: String] = [:], withTentativeStops: Bool = false) -> [PodView] {
        let listed: [PodView] = (answer(to: .pods(labels)) ?? []).map(PodView.init)
        return change.state.otherTransitions.filter { !$0.isAbout(change) && (withTentativeStops || !$0.isTentative) }
            .reduce(
                listed
            ) {
                $1.applied(to: $0, sparing: change.targetUID)
            }
    }

    /// `a, b and 3 more`. Agents choose the names, so any that could pass for a part of the sentence is left out.
    static func list(_ names: [String]) -> String {
        let shown: [String] = names.withoutRepetition.filter { $0.split(separator: " ").allSatisfy(\.isPlainName) }
        let rest: Int = Set(names).count - min(shown.count, 3)
        if shown.isEmpty, rest > 0 { return rest == 1 ? "(an unusual name)" : "(\(rest) unusual names)" }
        return (shown.prefix(3) + (rest > 0 ? ["\(rest) more"] : [])).inWords
    }

    static func name(of object: JSONValue) -> String { object[path: "metadata", "name"]?.stringValue ?? "" }

    /// What a verdict without a cluster rests on; nil if it assumes nothing.
    var assumption: String? {
        let kinds: [String] = unasked.map(\.kind.kind).withoutRepetition
        let parts: [String] =
            (lacksStatus ? ["none of its pods is running"] : [])
            + (kinds.isEmpty ? [] : ["no \(kinds.joined(separator: " or ")) depends on it"])
        return parts.isEmpty ? nil : "for \(decoded.title), it is assumed that \(parts.inWords)"
    }
}

extension KnownEffects {
    init(of change: TargetChange, under policies: PolicySet) {
        let search = EffectSearch(DecodedChange(change), under: policies, searchesSelectors: true)
        self.init(
            found: search.found, isCleanup: search.isCleanup, isPartial: !search.unasked.isEmpty, repair: search.repair)
    }
}

extension PolicySet {
    package func deletesVolume(_ change: TargetChange) -> Bool {
        change.kind != .configMap
            && EffectSearch(DecodedChange(change), under: self).found.contains { $0.effect.type == .dataLost }
    }

    package var allowsRunsOfCronJobs: Bool { allows(.repair, on: .job) }

    /// Whether it creates a hook whose predecessor can have pods or data. Other objects are back a moment later.
    package func mayReplaceWork(_ change: TargetChange) -> Bool {
        change.createsHook && (change.kind == .claim || workloadKinds[change.kind]?.isFree == false)
    }

    /// The creation of a hook, with what is lost when the earlier one is deleted.
    package func hook(_ creation: TargetChange, after deletion: TargetChange) -> TargetChange {
        var hook: TargetChange = creation
        hook.state.replacementEffects = EffectSearch(DecodedChange(deletion), under: self).found
        return hook
    }

    /// Whether the change that takes a creation or an update back deletes a volume.
    package func undoingDeletesVolume(_ change: TargetChange) -> Bool {
        guard change.operation == .apply, [.claim, .statefulSet].contains(change.kind) else { return false }
        var undoing: TargetChange = change
        (undoing.before, undoing.after, undoing.direct) = (change.after, change.before, nil)
        if change.before == nil { undoing.operation = .delete }
        if change.through != nil {
            undoing.state.minReplicasBefore = change.state.minReplicasAfter
            undoing.state.minReplicasAfter = change.state.minReplicasBefore
            // By then, the autoscaler can have reached its new maximum.
            undoing.state.replicas = change.after?["replicas"].podCount
        }
        return deletesVolume(undoing)
    }

    /// Whether something is lost or interrupted because somebody has scaled the target beyond the sizes that an approver saw.
    package func harmsAddedReplicas(_ change: TargetChange, beyond approved: [JSONValue?]) -> Bool {
        let size: Int? = (approved + [change.after?["replicas"]]).compactMap(\.podCount).max()
        guard let size, change.operation == .apply, change.before?["replicas"].podCount ?? 0 > size else {
            return false
        }
        var scale: TargetChange = change
        (scale.after, scale.direct) = (change.before?.merging(patch: ["replicas": size.json]), nil)
        scale.state.knownEffects = nil
        let policy: String = "persistentVolumeClaimRetentionPolicy"
        scale.after?[policy] = change.after?[policy]
        return !EffectSearch(DecodedChange(scale), under: self).found.isEmpty
    }

    /// What must still be read before the effects of a change are known. Ask again with the answers until it is empty.
    ///
    /// - Parameter others: of earlier writes, beside which the change can depend on further objects.
    package func openQueries(about change: TargetChange, beside others: [PodTransition] = []) -> [Neighbors.Query] {
        if let query = change.adoptionQuery, change.state.neighbors.answers[query] == nil { return [query] }
        let mayBeRun: Bool = change.kind == .job && change.before == nil
        if mayBeRun, change.state.neighbors.answers[.cronJobs] == nil { return [.cronJobs] }
        if change.kind.isOwn { return [] }
        let queries: [Neighbors.Query] = EffectSearch(DecodedChange(change), under: self).unasked
        guard queries.isEmpty, !others.isEmpty else { return queries }
        var change: TargetChange = change
        change.state.otherTransitions = (change.state.otherTransitions + others).withoutRepetition
        return EffectSearch(DecodedChange(change), under: self).unasked
    }
}
