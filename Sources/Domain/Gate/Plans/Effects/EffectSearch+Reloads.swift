import CEL
import InterlockAPI
import JSON
import KubeCore

extension EffectSearch {
    /// With one of these, Reloader or Wave restarts a workload when a ConfigMap or a Secret that it uses changes.
    fileprivate static let automaticReloads: [String] = [
        "reloader.stakater.com/auto", "reloader.stakater.com/search", "wave.pusher.com/update-on-config-change",
    ]

    fileprivate static let reloadedKinds: [TargetKind] = [.deployment, .statefulSet, .daemonSet]

    /// Stands for a reloader's change of a spec.
    static let reload: JSONValue = ["template": ["metadata": ["annotations": ["reloaded": "(now)"]]]]

    /// A new value in a ConfigMap or a Secret gets the verdict of the restarts that it causes.
    mutating func searchReloads() {
        guard change.mayCauseReloads else { return }
        for kind in Self.reloadedKinds { _ = answer(to: .all(kind)) }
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
            state.neighbors.objects(of: kind).filter(isReloaded).map { workload in
                var restart: TargetChange = TargetChange(
                    name: name, kind: kind, target: EffectSearch.name(of: workload),
                    targetUID: workload[path: "metadata", "uid"]?.stringValue, before: workload["spec"],
                    after: workload["spec"]?.merging(patch: EffectSearch.reload))
                (restart.state, restart.labels) = (WorkloadState(of: workload), PodView(workload).labels)
                return restart
            }
        }
    }

    private func isReloaded(_ workload: JSONValue) -> Bool {
        let template: JSONValue? = workload[path: "spec", "template"]
        // Reloader also has annotations for each of the two kinds. With `reload`, the pods need not use the object.
        let prefix: String = "\(kind.name.lowercased()).reloader.stakater.com/"
        func used() -> [String] {
            kind == .secret ? EffectSearch.secrets(in: template) : EffectSearch.configMaps(in: template)
        }
        return [workload, template].contains { object in
            let annotations: [String: String] = (object?[path: "metadata", "annotations"]).texts
            let isAutomatic: Bool = (EffectSearch.automaticReloads + [prefix + "auto"]).contains {
                ["true", "t", "1"].contains(annotations[$0]?.lowercased())
            }
            let listed: [Substring] = annotations[prefix + "reload"]?.split { $0 == "," || $0 == " " } ?? []
            return (isAutomatic && used().contains(target)) || listed.contains(where: isNamed)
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
