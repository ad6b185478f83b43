import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    /// Kubernetes deletes the claims of a StatefulSet's pods if its retention policy says so.
    ///
    /// - Parameter least: for a new StatefulSet, the minimum of its autoscaler.
    mutating func searchClaims(from before: JSONValue?, downTo least: Int? = nil, when condition: String = "") {
        if change.kind == .claim, isDeletion { return add(.dataLost, "deletes the volume \(change.target)") }
        guard change.kind == .statefulSet, let before else { return }
        let policy: JSONValue? = (isDeletion ? before : change.after)?["persistentVolumeClaimRetentionPolicy"]
        guard policy?[isDeletion ? "whenDeleted" : "whenScaled"] == "Delete" else { return }
        func ordinals(_ spec: JSONValue?, replicas: Int?) -> Range<Int> {
            func number(_ value: JSONValue?) -> Int? { value?.integerValue.map { max(0, Int(Int32(clamping: $0))) } }
            let start: Int = number(spec?[path: "ordinals", "start"]) ?? 0
            return start..<start + min(max(0, replicas ?? number(spec?["replicas"]) ?? 1), 10_000)
        }
        // An autoscaler can shrink its target as far as its minimum.
        let isScaled: Bool = change.through != nil && least == nil
        if isScaled, change.state.minReplicasAfter == nil { return }
        let old = ordinals(before, replicas: isScaled ? change.state.minReplicasBefore : nil)
        let new =
            isDeletion ? 0..<0 : ordinals(change.after, replicas: isScaled ? change.state.minReplicasAfter : least)
        let templates: [String] = (before["volumeClaimTemplates"]?.arrayValue ?? []).map(Self.name)
        // A lower maximum removes the pods above it at once.
        let most: Int = ordinals(change.after, replicas: nil).count
        let above: [Int] = isScaled ? Array(ordinals(before, replicas: nil).dropFirst(most)) : []
        let certain: [Int] = Array(above.prefix(max(0, (change.state.replicas ?? 0) - most)))
        var lost: [Int] = old.filter { !new.contains($0) } + certain
        // An approval stays valid while the autoscaler adds pods, so it must name their volumes too.
        if !lost.isEmpty { lost = Set(lost).union(above).sorted() }
        let claims: [String] = lost.flatMap { ordinal in
            templates.map { "\($0)-\(change.target)-\(ordinal)" }
        }
        guard !claims.isEmpty else { return }
        let isPossible: Bool = (isScaled && lost != certain) || least != nil || change.isOrphaning
        let verb: String = isPossible ? "can delete" : "deletes"
        add(.dataLost, "\(verb) the volume\(claims.count == 1 ? "" : "s") \(Self.list(claims))\(condition)")
    }

    /// A key that is gone breaks the next start of its pods. A new value does not, as far as Interlock can know.
    mutating func searchConfigMap() {
        let removed: [String] = change.removedKeys
        guard !removed.isEmpty else { return }
        let pods: [PodView] = pods().filter { !$0.isFinished && Self.mentions(change.target, in: $0.spec) }
        let workloads: [(kind: TargetKind, object: JSONValue)] = workloadsUsingConfigMap()
        let users: [String] =
            pods.map { pod in pod.workload.map { "\($0.kind) \($0.name)" } ?? "pod \(pod.name)" }
            + workloads.map { "\($0.kind.name) \(Self.name(of: $0.object))" }
        let names: String = Self.list(removed.map { $0.contains(" ") ? "?" : $0 })
        let verb: String = !isDeletion && removed.allSatisfy { change.after?[$0] != nil } ? "empties" : "removes"
        let loss: String = "\(verb) the \(removed.count == 1 ? "key" : "keys") \(names)"
        if !users.isEmpty {
            // Whoever has added a key may take it back, until a workload cannot start without it.
            // The rollback of a release deletes its new ConfigMap while the pods of the failed revision still exist.
            let isOwnWork: Bool =
                !workloads.contains { keepsNeed($0.object) }
                && pods.allSatisfy { !change.removesContent(neededBy: $0.spec) || isLeaving($0) }
            // The runs of a schedule come and go, so their CronJob stands for them.
            let schedules: [WorkloadID] = workloads.filter { $0.kind == .cronJob }.map {
                WorkloadID($0.kind, Self.name(of: $0.object))
            }
            let lasting: [String] = users.filter { user in
                !(user.hasPrefix("Job ") && schedules.contains { $0.includes(named: String(user.dropFirst(4))) })
            }
            add(
                .dataLost, "\(loss), in use by \(Self.list(users))", isOwnWork: isOwnWork, users: users,
                affected: lasting,
                readers: workloads.map { RelatedObject($0.object, of: $0.kind) })
        } else if !isDeletion {
            // Programs also read ConfigMaps through the API, which no pod shows.
            add(.dataLost, loss, isOwnWork: true)
        }
    }

    /// Those that can have no pod now, and start one later.
    private mutating func workloadsUsingConfigMap() -> [(kind: TargetKind, object: JSONValue)] {
        // Without a cluster, a verdict names what it assumes, and pods and CronJobs say that well enough.
        let kinds: [TargetKind] = [.cronJob] + (answer(to: .cronJobs) == nil ? [] : [.deployment, .statefulSet])
        return kinds.flatMap { kind in
            (answer(to: .all(kind)) ?? []).filter {
                $0[path: "metadata", "deletionTimestamp"] == nil && Self.mentions(change.target, in: $0["spec"])
            }.map { (kind, $0) }
        }
    }

    /// Helm restores the keys of a ConfigMap before the workloads of its release, but deletes one after it has restored them.
    private func keepsNeed(_ workload: JSONValue) -> Bool {
        change.removesContent(neededBy: workload["spec"]) && !change.state.deletedByCommand.contains(workload.objectUID)
            && (isDeletion || !change.isRolledBack(with: workload))
    }

    /// Whether a pod is on its way out, and no pod that follows it will have the same need.
    private mutating func isLeaving(_ pod: PodView) -> Bool {
        guard let (kindName, name) = pod.workload else { return pod.isBeingDeleted }
        guard let kind = Neighbors.podOwners.first(where: { $0.name == kindName }),
            let listed = answer(to: .all(kind))
        else { return false }
        guard let workload = listed.first(where: { Self.name(of: $0) == name }) else {
            guard kind == .deployment else { return true }
            // A deletion with `--cascade=orphan` leaves the ReplicaSet without an owner.
            let sets: [JSONValue]? = answer(to: Neighbors.Query(kind: WorkloadRevisions.kind(for: kindName)))
            return sets?.contains { $0.objectUID == pod.controller?.uid && $0.owners.isEmpty } == false
        }
        if workload[path: "metadata", "finalizers"]?.arrayValue?.contains("foregroundDeletion") == true { return true }
        if change.state.deletedByCommand.contains(workload.objectUID) { return true }
        let strategy = RolloutStrategy(of: kind, workload["spec"], replicas: 1)
        return strategy.replacesPods && strategy.partition == 0 && !keepsNeed(workload)
    }

    /// Whether a variable or a volume names one of these keys, and is not optional.
    fileprivate static func requires(_ keys: [String], of configMap: String, in value: JSONValue?) -> Bool {
        references(to: "configMap", in: value).contains { reference in
            reference["name"]?.stringValue == configMap && reference["optional"] != true
                && ([reference] + (reference["items"]?.arrayValue ?? [])).contains {
                    $0["key"]?.stringValue.map(keys.contains) == true
                }
        }
    }

    static func mentions(_ configMap: String, in value: JSONValue?) -> Bool {
        configMaps(in: value).contains(configMap)
    }

    static func configMaps(in value: JSONValue?) -> [String] {
        references(to: "configMap", in: value).compactMap { $0["name"]?.stringValue }
    }

    static func secrets(in value: JSONValue?) -> [String] {
        references(to: "secret", in: value).compactMap { ($0["secretName"] ?? $0["name"])?.stringValue }
    }

    /// The volumes, `envFrom` entries and variables that refer to objects of one kind.
    ///
    /// - Parameter field: `configMap` or `secret`.
    static func references(to field: String, in value: JSONValue?) -> [JSONValue] {
        if let elements = value?.arrayValue { return elements.flatMap { references(to: field, in: $0) } }
        return (value?.objectValue ?? [:]).flatMap { key, member -> [JSONValue] in
            [field, field + "Ref", field + "KeyRef"].contains(key) ? [member] : references(to: field, in: member)
        }
    }
}

extension TargetChange {
    /// The keys of a ConfigMap that it removes or empties.
    package var removedKeys: [String] {
        guard kind == .configMap else { return [] }
        let kept: JSONObject = operation == .delete ? [:] : after?.objectValue ?? [:]
        return (before?.objectValue ?? [:]).compactMap { key, value in
            kept[key] == nil || (kept[key] == "" && value != "") ? key : nil
        }
    }

    /// Whether a pod with this spec could not start after this change of a ConfigMap.
    func removesContent(neededBy spec: JSONValue?) -> Bool {
        operation == .delete
            ? EffectSearch.mentions(target, in: spec) : EffectSearch.requires(removedKeys, of: target, in: spec)
    }

    /// The deletion of a ConfigMap, the Job of a task or the change of a workload, with its neighbors as other changes leave them; nil
    /// for any other change.
    package func following(_ others: some Sequence<TargetChange>) -> TargetChange? {
        if Neighbors.podOwners.contains(kind), operation != .run {
            var change: TargetChange = self
            change.state.neighbors.plannedPods = others.compactMap(pods(addedBy:))
            // New labels are compared with the Services as they are, because either write can come first.
            let keepsLabels: Bool = PodView.template(in: before).labels == PodView.template(in: after).labels
            let followsServices: Bool = operation == .delete || after?["replicas"] == 0 || keepsLabels
            return (followsServices ? change.behindServices(of: others) : nil) ?? change
        }
        guard (kind == .configMap && operation == .delete) || (operation == .run && direct == nil) else { return nil }
        var change: TargetChange = self
        for other in others where other.through == nil && !other.isOrphaning {
            guard other.kind == .cronJob || Neighbors.podOwners.contains(other.kind) else { continue }
            let query = Neighbors.Query.all(other.kind)
            guard case .found(var listed)? = change.state.neighbors.answers[query],
                let index = listed.firstIndex(where: { EffectSearch.name(of: $0) == other.target })
            else { continue }
            if other.operation == .delete { listed.remove(at: index) } else { listed[index]["spec"] = other.after }
            change.state.neighbors.answers[query] = .found(listed)
        }
        return change
    }

    private func pods(addedBy other: TargetChange) -> Neighbors.PlannedPods? {
        let count: Int = (other.after?["replicas"].podCount ?? 0) - (other.before?["replicas"].podCount ?? 0)
        guard count > 0, other.through == nil, !other.isOnlyInRollback, (other.kind, other.target) != (kind, target)
        else { return nil }
        return Neighbors.PlannedPods(labels: PodView.template(in: other.after).labels, count: count)
    }

    /// A deleted Service stays among them, because a client can send that deletion last.
    private func behindServices(of others: some Sequence<TargetChange>) -> TargetChange? {
        guard case .found(var services)? = state.neighbors.answers[.services] else { return nil }
        for other in others where other.kind == .service && other.operation == .apply && !other.isOnlyInRollback {
            guard other.before?["selector"] != other.after?["selector"],
                let index = services.firstIndex(where: { $0.objectUID == other.targetUID })
            else { continue }
            services[index]["spec"] = other.after
            // They would show since when it has had its earlier selector.
            services[index]["metadata"]?["managedFields"] = nil
        }
        var change: TargetChange = self
        change.state.neighbors.answers[.services] = .found(services)
        return change
    }
}
