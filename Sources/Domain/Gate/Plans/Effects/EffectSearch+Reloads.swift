import CEL
import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    fileprivate static let reloadedKinds: [TargetKind] = [.deployment, .statefulSet, .daemonSet]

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

    /// Reloader deletes a Job and creates it again, and it starts a run of a CronJob whatever its concurrency policy.
    private mutating func searchReloadedRuns() {
        for kind in [TargetKind.job, .cronJob] {
            for object in answer(to: .all(kind)) ?? []
            where object[path: "spec", "suspend"] != true && change.isReloaded(object, byWave: false) {
                let title: String = "\(kind.name) \(Self.name(of: object))"
                let cause: String = "lets a reloader run \(Self.list([title])) again, which "
                let isExclusive: Bool = object[path: "spec", "concurrencyPolicy"] ?? "Allow" != "Allow"
                if kind == .job, !object.isFinishedJob {
                    add(.workLost, "stops its unfinished work", cause: cause, reachesOthers: true, affected: [title])
                } else if isExclusive, object[path: "status", "active"]?.arrayValue?.isEmpty == false {
                    add(
                        .workLost, "overlaps with an unfinished run", cause: cause, reachesOthers: true,
                        affected: [title])
                }
                if kind == .cronJob || object.isFinishedJob,
                    !PodDevices(pod: PodView.template(in: object["spec"]).spec).isEmpty
                {
                    add(.unknown, "starts GPUs that this plan does not count", cause: cause)
                }
            }
        }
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
