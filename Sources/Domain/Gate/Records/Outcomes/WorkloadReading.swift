import InterlockAPI
import JSON
import KubeCore

/// A Deployment, StatefulSet or DaemonSet at one moment.
package struct WorkloadReading: Sendable {
    package static let kinds: [TargetKind] = [.deployment, .statefulSet, .daemonSet]

    package let kind: TargetKind
    let object: JSONValue
    let title: String
    /// Those that its selector matches; nil if they were not read.
    package var selected: [PodView]?
    private(set) var configMapChanges: [String: Timestamp] = [:]
    private(set) var missingConfigMaps: [String] = []
    /// The UIDs among `stalled` whose events show a lasting error, each with that error.
    private(set) var refused: [String: String] = [:]

    package init(_ kind: TargetKind, _ object: JSONValue) {
        self.kind = kind
        self.object = object
        title = "\(kind.name) \(object[path: "metadata", "name"]?.stringValue ?? "")"
    }

    package var name: String { object[path: "metadata", "name"]?.stringValue ?? "" }
    package var uid: String? { object[path: "metadata", "uid"]?.stringValue }
    private var status: JSONValue? { object["status"] }

    /// It can match more pods than the workload has.
    package var labelQuery: String? { Self.query(for: object[path: "spec", "selector", "matchLabels"]) }

    /// Keeps those that `labelQuery` matches.
    package mutating func select(from all: [PodView]) {
        let wanted: [String: String] = object[path: "spec", "selector", "matchLabels"].texts
        selected = all.filter { pod in
            wanted.allSatisfy { pod.object[path: "metadata", "labels", $0.key] == .string($0.value) }
        }
    }

    /// A map of labels as the selector of a list request; nil if it is empty.
    static func query(for selector: JSONValue?) -> String? {
        let labels: [String: String] = selector.texts
        return labels.isEmpty ? nil : labels.map { "\($0.key)=\($0.value)" }.sorted().joined(separator: ",")
    }

    var pods: [PodView] {
        (selected ?? []).filter { $0.workload?.kind == kind.name && $0.workload?.name == name }
    }

    var desired: Int {
        kind == .daemonSet
            ? status?["desiredNumberScheduled"].podCount ?? 0 : object[path: "spec", "replicas"].podCount ?? 1
    }

    var ready: Int { (status?["readyReplicas"] ?? status?["numberReady"]).podCount ?? 0 }

    /// During a rollout, a new pod can fail while the old ones are all ready.
    var unready: Int { max(0, max(desired, status?["replicas"].podCount ?? 0) - ready) }

    /// Whether its controller has seen the spec, and all pods are ready.
    var isSettled: Bool {
        let generation: Int64 = object[path: "metadata", "generation"]?.integerValue ?? 0
        return unready == 0 && status?["observedGeneration"]?.integerValue ?? 0 >= generation
    }

    /// Whether all its pods have the current template, and are ready.
    var isRolledOut: Bool { isSettled && updated >= desired }

    var updated: Int { (status?["updatedReplicas"] ?? status?["updatedNumberScheduled"]).podCount ?? 0 }

    var cannotCreatePods: Bool { status.hasCondition("ReplicaFailure") || refused[uid ?? ""] != nil }

    /// The UIDs of the workload and of a pod, if only their events can tell why they make no progress.
    package var stalled: [String] {
        let lacksPods: Bool =
            kind != .deployment && selected != nil && pods.count < desired && pods.allSatisfy(\.isServing)
        let waiting: PodView? = pods.first { pod in
            pod.isActive && pod.isUnstarted && pod.spec["nodeName"] != nil
        }
        return [lacksPods ? uid : nil, waiting?.uid].compactMap(\.self)
    }

    /// A disk or a network can take minutes, so only the errors that come from the pod spec count.
    package mutating func note(events: [JSONValue], of uid: String) {
        // The kubelet pulls images after it has mounted all volumes.
        guard !events.contains(where: { $0["reason"] == "Pulling" }) else { return }
        for event in events {
            let note: String = event["note"]?.stringValue ?? ""
            switch event["reason"]?.stringValue {
            case "FailedCreate": refused[uid] = "FailedCreate"
            case "FailedMount" where note.contains(#/non-existent \w+ key|(configmap|secret) "\S+" not found/#):
                refused[uid] = "a volume names a missing Secret, ConfigMap or key"
            case "FailedCreatePodSandBox" where note.contains(#/OCI runtime|memory|cgroup/#):
                refused[uid] = "FailedCreatePodSandBox"
            default: break
            }
        }
    }

    /// The pods from before a time that were starting or had restarted then, and are ready now.
    ///
    /// - Parameter countsRestarts: false if earlier restarts can explain the failure.
    func recovered(since start: Timestamp, countsRestarts: Bool) -> Int {
        pods.count { pod in
            pod.isServing && pod.createdAt ?? start < start
                && (pod.crashes.isEmpty
                    ? pod.readinessChangedAt ?? start >= start : countsRestarts && pod.wasRestarting(before: start))
        }
    }

    /// The digests of the pod spec and of the template's metadata, which a restart changes.
    var template: String {
        let pod: PodView = PodView.template(in: object["spec"])
        let metadata: JSONValue = [pod.labels.json, pod.object[path: "metadata", "annotations"] ?? [:]]
        return [pod.spec, metadata].map { ContentDigest.sha256([.string(uid ?? ""), $0]).suffix(12) }.joined(
            separator: "-")
    }

    func hasSpec(of other: String) -> Bool { template.prefix(12) == other.prefix(12) }

    /// Whether it still has an image that the write has set.
    func hasImage(of write: RecordedWrite) -> Bool {
        let images: [JSONValue?] = PodView.template(in: object["spec"]).containerSpecs.map { $0["image"] }
        return write.changes.contains { $0.path.hasSuffix("/image") && images.contains($0.to) }
    }

    /// Whether its pod spec may still have a value of the write. Hidden values cannot be compared.
    func mayHaveValue(of write: RecordedWrite) -> Bool {
        write.changes.contains { field in
            let steps: [String] = ChangedField.steps(of: field.path)
            return steps.starts(with: ["spec", "template", "spec"])
                && ChangedField.value(at: steps, in: object).map { OpenFields.masking($0, at: steps, of: kind) }
                    == field.to
        }
    }

    /// When the first of its ready pods started that has certainly read a ConfigMap of this time.
    func firstReadyStart(after time: Timestamp) -> Timestamp? {
        pods.filter(\.isReady).compactMap(\.runningSince).filter { $0 >= time.withoutFraction }.min()
    }

    var readiness: String { "\(ready) of \(desired) pods ready" }

    /// Whether a write to a ConfigMap or a Service can affect it.
    func isBehind(_ write: RecordedWrite) -> Bool {
        let template: PodView = PodView.template(in: object["spec"])
        if write.kind == .configMap { return EffectSearch.mentions(write.name, in: template.spec) }
        let before: [String: String] = write.observation?.selector ?? [:]
        var after: [String: String] = before
        for field in write.changes where field.path.hasPrefix("/spec/selector/") {
            after[ChangedField.steps(of: field.path).last ?? ""] = field.to?.stringValue
        }
        return [before, after].contains { !$0.isEmpty && LabelSelector(matchLabels: $0).matches(template.labels) }
    }

    /// Whether a Deployment that is unavailable now became so after this time.
    private func wasAvailable(at time: Timestamp) -> Bool {
        let condition: JSONValue? = status?["conditions"]?.arrayValue?.first { $0["type"] == "Available" }
        let change: Timestamp? = PodView.time(condition?["lastTransitionTime"])
        return condition?["status"] == "False" && change.map { $0 >= time } == true
            && PodView(object).createdAt ?? time < time
    }

    /// The names of the ConfigMaps that its pods read.
    package var configMaps: [String] {
        EffectSearch.configMaps(in: PodView.template(in: object["spec"]).spec).withoutRepetition
    }

    /// Notes when one of `configMaps` was last written.
    ///
    /// - Parameter configMap: nil if it does not exist.
    package mutating func note(configMap: JSONValue?, named name: String) {
        guard let configMap else { return missingConfigMaps.append(name) }
        let times: [Timestamp] = (configMap[path: "metadata", "managedFields"]?.arrayValue ?? []).compactMap {
            PodView.time($0["time"])
        }
        // A ConfigMap is usually created together with its workload.
        configMapChanges[name] = times.max().flatMap {
            $0 == PodView(configMap).createdAt ? nil : $0
        }
    }

    /// From its status.
    var baseline: ObservedWorkload {
        var workload = ObservedWorkload()
        workload.kind = kind
        workload.name = name
        workload.ready = ready
        workload.failing = unready
        workload.isRolledOut = isRolledOut && ready > 0 ? true : nil
        workload.template = template
        return workload
    }

    /// The state before a write, from the times in the pods that are older than the write.
    ///
    /// - Parameter known: from the status that the write saw; nil if the write has another target.
    func baseline(before time: Timestamp, refining known: ObservedWorkload?) -> ObservedWorkload {
        let start: Timestamp = time.withoutFraction
        let older: [PodView] = pods.filter { !$0.isFinished && $0.createdAt ?? start < start }
        let failing: Int = older.count { pod in
            !pod.isBeingDeleted
                && (pod.wasRestarting(before: start) || (!pod.isReady && pod.readinessChangedAt ?? start < start))
        }
        var workload: ObservedWorkload = known ?? baseline
        if known == nil {
            // A mounted ConfigMap can have repaired them by now.
            let repaired: Int = older.count {
                $0.timeToReady ?? .zero >= .seconds(10) && $0.readinessChangedAt ?? start >= start
            }
            // A restart can have replaced the older pods by now.
            workload.ready =
                older.isEmpty ? (wasAvailable(at: start) ? desired : ready) : max(0, older.count - failing - repaired)
            workload.failing = cannotCreatePods ? unready : repaired
            if older.count < pods.count { workload.isRolledOut = nil }
        }
        workload.failing = max(workload.failing, failing)
        workload.startSeconds = older.shortestStart ?? workload.startSeconds
        workload.startedAt = older.filter(\.isReady).compactMap(\.runningSince).max()
        // The deletion of a pod does not show its workload.
        if workload.template.isEmpty { workload.template = template }
        return workload
    }
}

extension ObservedWorkload {
    var title: String { "\(kind.name) \(name)" }
}

extension PodView {
    /// Many containers restart once, because something that they need starts after them. One that has run for twice as long
    /// as before its last crash has recovered.
    fileprivate func wasRestarting(before time: Timestamp) -> Bool {
        crashes.contains {
            $0.restarts != 1 && $0.at < time && time - $0.at < .seconds(900)
                && time - (runningSince ?? time) < $0.length * 2 + .seconds(10)
        }
    }
}

extension [PodView] {
    /// In seconds. A pod that lost its readiness once seems to have taken longer than it did.
    var shortestStart: Int? {
        compactMap(\.timeToReady).filter { $0 < WriteObservation.longestTime }.min().map { Int($0.components.seconds) }
    }
}
