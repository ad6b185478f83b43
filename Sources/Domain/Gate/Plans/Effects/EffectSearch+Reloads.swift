import CEL
import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    fileprivate static let reloadedKinds: [TargetKind] = [.deployment, .statefulSet, .daemonSet]

    private static let uncounted: String = "starts GPUs that this plan does not count"

    /// Stands for a reloader's change of a spec.
    static let reload: JSONValue = ["template": ["metadata": ["annotations": ["reloaded": "(now)"]]]]

    /// A new value in a ConfigMap or a Secret gets the verdict of the restarts that it causes.
    mutating func searchReloads() {
        guard change.mayCauseReloads else { return }
        for kind in Self.reloadedKinds { _ = answer(to: .all(kind)) }
        searchReloadedRuns()
        for var restart in change.reloads {
            // They can matter beside a concurrent write, which becomes known only after the neighbors were read.
            _ = answer(to: .budgets)
            let cause: String = "lets a reloader restart \(restart.kind.name) \(Self.list([restart.target]))"
            searchUncountedGPUs(of: restart, causedBy: cause)
            let earlier: Int = found.count
            searchWorkload(in: restart, causedBy: cause)
            // The reloader can act before that write is stored, or after it.
            guard found.count == earlier, let spec = change.state.otherTransitions.pendingSpec(of: restart) else {
                continue
            }
            restart.after = spec.merging(patch: Self.reload)
            searchWorkload(in: restart, causedBy: cause)
        }
    }

    /// Limits count the extra pods of a restart, but neither their claims nor a default that only the new pods get.
    private mutating func searchUncountedGPUs(of restart: TargetChange, causedBy cause: String) {
        if containerDefaults().hasDevices, let query = restart.replaceablePods { _ = answer(to: query) }
        let hasClaims: Bool = !PodDevices(pod: PodView.template(in: restart.after).spec).claims.isEmpty
        if restart.state.containerDefaults.isNew || hasClaims {
            add(.unknown, Self.uncounted, cause: "\(cause), which ")
        }
    }

    /// Reloader deletes a Job and creates it again. It starts a run of a CronJob whatever its concurrency policy, and version 1 also
    /// does so for a suspended one.
    private mutating func searchReloadedRuns() {
        let jobs: [JSONValue] = answer(to: .jobs) ?? []
        let all: [(kind: TargetKind, object: JSONValue)] =
            jobs.filter { $0[path: "spec", "suspend"] != true }.map { (.job, $0) }
            + (answer(to: .cronJobs) ?? []).map { (.cronJob, $0) }
        for (kind, object) in all where change.isReloaded(object, byWave: false) {
            // The runs of a schedule come and go, so their CronJob stands for them.
            let id: WorkloadID = RelatedObject(object, of: kind).id
            let title: String = "\(id.kind.name) \(id.name)"
            let cause: String = "lets a reloader run \(Self.list([title])) again, which "
            let isExclusive: Bool = object[path: "spec", "concurrencyPolicy"] ?? "Allow" != "Allow"
            if kind == .job, !object.isFinishedJob {
                add(.workLost, "stops its unfinished work", cause: cause, reachesOthers: true, affected: [title])
                continue
            }
            if isExclusive, let overlap = overlap(withRunsOf: object, among: jobs) {
                add(.workLost, overlap, cause: cause, reachesOthers: true, affected: [title])
            } else if isExclusive {
                noteRun(of: object, after: jobs)
            }
            let pod: JSONValue = containerDefaults().added(to: PodView.template(in: object["spec"]).spec)
            if !PodDevices(pod: pod).isEmpty { add(.unknown, Self.uncounted, cause: cause) }
        }
    }

    private mutating func containerDefaults() -> ContainerDefaults {
        ContainerDefaults(of: answer(to: .all(ContainerDefaults.source)) ?? [])
    }
}

extension TargetChange {
    /// A file has no running pods.
    fileprivate var mayCauseReloads: Bool {
        kind.isReloadable && targetUID != nil && operation != .delete && before != after
    }

    /// The changes that a reloader makes in response to this one, as far as its neighbors show.
    var reloads: [TargetChange] {
        guard mayCauseReloads else { return [] }
        return EffectSearch.reloadedKinds.flatMap { kind -> [TargetChange] in
            state.neighbors.objects(of: kind).filter { isReloaded($0) }.map { workload in
                var restart: TargetChange = TargetChange(
                    name: name, kind: kind, target: EffectSearch.name(of: workload),
                    targetUID: workload[path: "metadata", "uid"]?.stringValue, before: workload["spec"],
                    after: workload["spec"]?.merging(patch: EffectSearch.reload))
                (restart.state, restart.labels) = (WorkloadState(of: workload), PodView(workload).labels)
                restart.state.containerDefaults = ContainerDefaults(
                    of: state.neighbors.objects(of: ContainerDefaults.source))
                if let query = restart.replaceablePods, case .found(let pods)? = state.neighbors.answers[query] {
                    restart.state.containerDefaults.compare(with: pods.map(PodView.init).filter(\.isActive))
                }
                return restart
            }
        }
    }

    /// - Parameter byWave: false for a kind that only Reloader supports.
    fileprivate func isReloaded(_ workload: JSONValue, byWave: Bool = true) -> Bool {
        let template: JSONValue = PodView.template(in: workload["spec"]).object
        func isUsed() -> Bool {
            (kind == .secret ? EffectSearch.secrets(in: template) : EffectSearch.configMaps(in: template)).contains(
                target)
        }
        let noun: String = kind.name.lowercased()
        let versions: [[String: String]] = [state.annotations, state.annotationsBefore ?? state.annotations]
        return [workload, template].contains { object in
            let annotations: [String: String] = object[path: "metadata", "annotations"].texts
            func isSet(_ key: String) -> Bool { ["true", "t", "1"].contains(annotations[key]?.lowercased()) }
            func entries(_ key: String) -> [Substring] { annotations[key]?.split { $0 == "," || $0 == " " } ?? [] }
            if byWave, isSet("wave.pusher.com/update-on-config-change"),
                isUsed()
                    || entries("wave.pusher.com/extra-\(noun)s").contains(where: {
                        $0.split(separator: "/").last == target[...]
                    })
            {
                return true
            }
            guard !versions.allSatisfy({ $0["reloader.stakater.com/ignore"] == "true" }),
                !entries("\(noun)s.exclude.reloader.stakater.com/reload").contains(target[...])
            else { return false }
            let isMatch: Bool = versions.contains { $0["reloader.stakater.com/match"] != nil }
            let isAutomatic: Bool =
                isSet("reloader.stakater.com/auto") || isSet("\(noun).reloader.stakater.com/auto")
                || (isMatch && isSet("reloader.stakater.com/search"))
            // With `reload`, the pods need not use the object.
            return (isAutomatic && isUsed()) || entries("\(noun).reloader.stakater.com/reload").contains(where: isNamed)
        }
    }

    /// Reloader reads each entry as a regular expression. One that cannot be read here may match.
    private func isNamed(by entry: Substring) -> Bool {
        guard entry.contains(where: { !$0.isLetter && !$0.isNumber && $0 != "-" }) else { return entry == target }
        do { return try RegularExpression("^\(entry)$").matches(target) } catch { return true }
    }
}

extension TargetKind {
    /// Whether a reloader can restart workloads when such an object changes.
    package var isReloadable: Bool { self == .configMap || self == .secret }
}
